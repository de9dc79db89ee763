// Normalizes an element's children so that no text node has siblings. Adjacent texts are merged, and text next to an
// element is wrapped in an element that does not affect layout.

import { createElement, Fragment, type ReactNode } from 'react'

/** SVG text elements are exempt: browser translators skip them, and they cannot contain an HTML wrapper. */
const SVG_TEXT_ELEMENTS: ReadonlySet<unknown> = new Set(['text', 'tspan'])

/** Non-text children keep their index in the list, because React identifies them by position. */
export function isolateText(type: unknown, children: readonly ReactNode[]): ReactNode {
  if (!children.some(isText) || SVG_TEXT_ELEMENTS.has(type)) return children
  const joined = join(children)
  const shown = joined.filter((child) => !isNothing(child))
  // A fragment's only child may still have siblings outside the fragment, so it must be wrapped.
  if (shown.length === 1 && type !== Fragment) return shown[0]
  return joined.map((child) => (isText(child) ? createElement('own-text', null, child) : child))
}

function join(children: readonly ReactNode[]): readonly ReactNode[] {
  const joined: ReactNode[] = []
  let textAt: number | null = null
  for (const child of children) {
    if (isText(child) && textAt !== null) joined[textAt] = `${joined[textAt]}${child}`
    if (isText(child)) {
      const length = joined.push(textAt === null ? `${child}` : null)
      textAt ??= length - 1
    } else {
      joined.push(child)
      if (!isNothing(child)) textAt = null
    }
  }
  return joined
}

function isText(child: ReactNode): child is string | number {
  return typeof child === 'string' || typeof child === 'number'
}

function isNothing(child: ReactNode): boolean {
  return child === null || child === undefined || typeof child === 'boolean'
}
