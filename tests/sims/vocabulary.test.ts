// The lab speaks the language of the field: a reader should be able to look up every word elsewhere. These are words
// that it once used for things that have a name. None of them may come back into a text of a system or of its stories.

import { expect, test } from 'vitest'
import { EVERY_SIM } from './everySim.ts'

/** The house word, and what the field says. */
const HOUSE_WORDS: readonly (readonly [RegExp, string])[] = [
  [/\bstands? (?:for election|in term|together|at once)\b/, 'becomes a candidate'],
  [/\bpatience\b/, 'election timeout, or timeout'],
  [/\basks first\b/, 'PreVote'],
  [/\bthe truth\b/, 'the latest value'],
  [/\btwo truths\b/, 'split brain, or conflict'],
  [/\bwalls?\b(?![ -]clock)/, 'network partition'],
  [/\bmasters?\b/, 'failover manager, or primary'],
  [/\bis in charge\b(?!,| of)/, 'primary'],
  [/\b(?:no|one|any|all|the|enough|its|\d) backups? (?:has|have|must|needs?)\b/, 'replica'],
  [/\bthose that keep\b/, 'home replicas'],
  [/\bgone without a word\b/, 'lost without an error'],
  [/\b(?:comes?|came) apart\b/, 'conflict'],
  [/\bmends?\b/, 'repairs'],
  [/\b(?:brings?|comes?) home\b/, 'hinted handoff'],
  [/\bthe later clock wins\b/, 'last write wins'],
  [/\blids?\b/, 'load limit'],
  [/\bcelebrit(?:y|ies)\b(?![ -]post)/, 'hot key'],
  [/\bthe crowd\b/, 'traffic, or hot key'],
  [/\b(?:by|at|knows?|earlier|later|latest) (?:no |the )?views?\b/, 'cluster map'],
  [/\bwhat fails together\b/, 'failure domain'],
  [/\b(?:lets?|letting) go\b/, 'releases'],
  [/\b(?:runs?|ran|running) out\b/, 'expires'],
  [/\bgiven the lock\b/, 'acquires the lock'],
  [/\bstands? still\b|\bstood still\b/, 'is paused'],
  [/\bserial numbers?\b|\b(?:with|under) the same (?:number|name)\b/, 'idempotency key'],
  [/\bcircles? of waits\b|\bin a circle\b/, 'deadlock'],
  [/\blooks? again\b/, 'checks, or validates'],
  [/\bconduct(?:s|or|ors|ed)?\b/, 'orchestrator, or runs the saga'],
  [/\b(?:makes?|making) up for\b/, 'compensates'],
  [/\bby halves\b/, 'half done'],
  [/\bputs? down\b/, 'writes to its log, or saves'],
  [/\banew\b/, 'again; of a read model: rebuilt'],
  [/\bstock run\b/, 'original run'],
  [/\b(?:every|no|a) promise (?:that|breaks?|broke|held|holds?)\b/, 'guarantee'],
]

/** Titles of papers are as they are, and the names of planned faults count in fingerprints. */
const KEPT: ReadonlySet<string> = new Set(['paper', 'interventions'])

/** Every text in the definition of a system, with the path to it. */
function* textsIn(value: unknown, path: string): Generator<readonly [string, string]> {
  if (typeof value === 'string' && !isCode(value)) yield [path, value]
  if (typeof value !== 'object' || value === null) return
  for (const [name, part] of Object.entries(value))
    if (!KEPT.has(name)) yield* textsIn(part, `${path}.${name}`)
}

/** Names in code, such as "lastWriter" or "raft/leader-dies", stay as they were released. */
function isCode(text: string): boolean {
  return /^[a-z][\w/-]*$/.test(text)
}

test.each(EVERY_SIM.map((sim) => [sim.id, sim] as const))(
  '%s speaks the language of the field',
  async (id, sim) => {
    const tasks = (await sim.practice?.()) ?? []
    const found = [...textsIn(sim, id), ...textsIn(tasks, `${id}.practice`)].flatMap(([path, text]) =>
      HOUSE_WORDS.flatMap(([word, instead]) => {
        const match = text.match(new RegExp(word, 'i'))
        return match === null ? [] : [`${path}: “${match[0]}” in “${text}”. Say: ${instead}.`]
      }),
    )
    expect(found).toEqual([])
  },
)
