// What browsers of a given age lack of the built page, by MDN's tables: methods it calls, classes it makes objects of,
// and in its stylesheets properties, values, selectors and rules.

import bcd, { type CompatStatement, type Identifier } from '@mdn/browser-compat-data/forLegacyNode'

/** Versions by MDN's names of the browsers. */
export type Oldest = Readonly<Record<string, number>>

/** What the page uses, with everything of that name: it is there if one of them is. */
type Uses = Map<string, readonly CompatStatement[]>

/** The name of each, with the browsers that came to know it later: `toSorted` and `chrome 110, safari 16`. */
export function tooNew(script: string, styles: string, oldest: Oldest): ReadonlyMap<string, string> {
  const uses: Uses = new Map([
    ...calls(script),
    ...constructors(script),
    ...lines(styles),
    ...selectors(styles),
  ])
  const found = new Map<string, string>()
  for (const [name, same] of uses) {
    // Where a property is too new, so are its values.
    if (found.has(name.split(':')[0]!)) continue
    const late = same.map((compat) => laterThan(oldest, compat))
    if (late.length > 0 && late.every((browsers) => browsers !== '')) found.set(name, late[0]!)
  }
  return found
}

function laterThan(oldest: Oldest, { support }: CompatStatement): string {
  return Object.entries(oldest)
    .map(([browser, version]) => ({ browser, version, since: since(support, browser) }))
    .filter(({ version, since }) => since > version)
    .map(({ browser, since }) => (since === Infinity ? `not in ${browser}` : `${browser} ${since}`))
    .join(', ')
}

/** The version that has it under its own name, without a flag. */
function since(support: CompatStatement['support'], browser: string): number {
  const ways = [support[browser as keyof typeof support] ?? []].flat()
  const plain = ways.find((way) => !way.flags && !way.prefix && !way.alternative_name)
  const version = Number.parseFloat(String(plain?.version_added).replace('≤', ''))
  return Number.isNaN(version) ? Infinity : version
}

/** Nobody can tell from the text whose method is called; a name that the page gives to something is its own. */
function calls(script: string): Uses {
  const own = new Set([
    ...namesIn(script, /(?:[{,;}]|\bas )(\w+)[(:},]/g),
    ...namesIn(script, /\.(\w+)=(?!=)/g),
  ])
  const known = new Map<string, readonly CompatStatement[]>()
  for (const [name, compat] of [...features(bcd.javascript.builtins!), ...features(bcd.api)])
    known.set(name, [...(known.get(name) ?? []), compat])
  return usesOf(namesIn(script, /\.(\w{4,})\(/g), (name) => (own.has(name) ? undefined : known.get(name)))
}

/** Every feature in a part of the tables, by its last name. */
function* features(part: Identifier): Generator<readonly [string, CompatStatement]> {
  for (const [key, feature] of Object.entries(part) as [string, Identifier][]) {
    if (key === '__compat') continue
    if (feature.__compat !== undefined) yield [key.replace(/_static$/, ''), feature.__compat]
    yield* features(feature)
  }
}

/** The minifier can give a class the name of a browser API, such as `ML`, so the script's own names are skipped. */
function constructors(script: string): Uses {
  const classes: Identifier = { ...bcd.api, ...bcd.javascript.builtins }
  const declared = new Set([
    ...namesIn(script, /\b(?:class|function) ([A-Z]\w+)[ ({]/g),
    ...namesIn(script, /(?<![.\w$])([A-Z]\w+)=(?![=>])/g),
    ...namesIn(script, /\bas ([A-Z]\w+)[,}]/g),
  ])
  return usesOf(namesIn(script, /\bnew ([A-Z]\w+)/g), (name) =>
    declared.has(name) ? undefined : itself(classes[name]),
  )
}

/** `property` and `property: word`. What the build wrote with a prefix too is there for who needs it. */
function lines(styles: string): Uses {
  const uses: Uses = new Map()
  for (const [, property = '', value = ''] of styles.matchAll(/[;{]([a-z-]+):([^;}]+)/g)) {
    const known = bcd.css.properties?.[property]
    if (known === undefined || styles.includes(`-webkit-${property}:`)) continue
    uses.set(property, itself(known))
    for (const [word] of value.matchAll(/[a-z][a-z-]+/g))
      uses.set(`${property}: ${word}`, itself(known[word]))
  }
  return uses
}

function selectors(styles: string): Uses {
  return new Map([
    ...usesOf(namesIn(styles, /::?([a-z-]+)(?=[\s,{(.:[>)])/g), (name) => itself(bcd.css.selectors?.[name])),
    ...usesOf(namesIn(styles, /@([a-z-]+)/g), (name) => itself(bcd.css['at-rules']?.[name])),
  ])
}

function namesIn(text: string, pattern: RegExp): ReadonlySet<string> {
  return new Set([...text.matchAll(pattern)].map(([, name = '']) => name))
}

function usesOf(
  names: ReadonlySet<string>,
  find: (name: string) => readonly CompatStatement[] | undefined,
): Uses {
  return new Map([...names].map((name) => [name, find(name) ?? []]))
}

function itself(feature: Identifier | undefined): readonly CompatStatement[] {
  return feature?.__compat === undefined ? [] : [feature.__compat]
}
