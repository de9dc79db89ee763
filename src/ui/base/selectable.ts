// The items that the user can select on the stage: nodes, links and messages.

export type StageItem =
  /** With `servers`, `id` names a component that has several. */
  (
    | { readonly kind: 'node'; readonly id: string; readonly servers?: readonly string[] }
    | StageLink
    | { readonly kind: 'message'; readonly id: number }
  ) & {
    /** Set if the user picked it on the second side of a comparison, where it can be in another state. */
    readonly isCompared?: true
  }

export interface StageLink {
  readonly kind: 'link'
  readonly a: string
  readonly b: string
  /**
   * Set if one drawn line represents several links. Lists the servers at each end; `a` and `b` may then be component
   * names.
   */
  readonly ends?: readonly [readonly string[], readonly string[]]
}

export function isGroup(item: StageItem): item is StageItem & { readonly servers: readonly string[] } {
  return 'servers' in item
}

/** Lists every link that a drawn line represents, in each direction. */
export function listLinks({ a, b, ends: [from, to] = [[a], [b]] }: StageLink) {
  const forth = from.flatMap((one) => to.map((other) => [one, other] as const))
  const back = forth.map(([one, other]) => [other, one] as const)
  return { forth, back, both: [...forth, ...back] }
}

/** The position at which a menu opens, in CSS pixels relative to the window. */
export interface MenuPlace {
  readonly x: number
  readonly y: number
}

export function stageItemKey(thing: StageItem): string {
  if (thing.kind === 'link') return `link ${[thing.a, thing.b].sort().join(' ')}`
  return `${thing.kind} ${thing.id}`
}

export function isSameStageItem(a: StageItem | null, b: StageItem | null): boolean {
  return a !== null && b !== null && stageItemKey(a) === stageItemKey(b)
}
