// Which of two updates survives a power failure, given how each was committed and when the log was flushed.

import { crash, type Family, type Intervention, MS, restart, tell } from '../../../src/kit/index.ts'
import { crashRecovery } from '../scenarios/crashRecovery.ts'
import { finalValue, replaceScript } from '../scenarios/script.ts'
import type { System } from '../system.ts'
import { BEGIN, type Client, COMMIT, NAMES } from './turns.ts'

interface Commit {
  readonly client: Client
  readonly atMs: number
  readonly isSync: boolean
}

export interface Variables {
  /** In time order. A client that is not listed leaves its transaction open. */
  readonly commits: readonly Commit[]
  readonly flushDelayMs: number
  readonly crashMs: number
}

const CLIENTS: readonly Client[] = ['alice', 'bob']
const ANSWERS = { both: 'Both', alice: 'Only Alice’s', bob: 'Only Bob’s', neither: 'Neither' }

const UPDATES = replaceScript(
  crashRecovery.interventions,
  ['alice', BEGIN.order, { name: 'update', key: 'savings', value: 600 }],
  ['bob', BEGIN.order, { name: 'update', key: 'travel', value: 450 }],
)

/** As in PostgreSQL, each transaction chooses its own commit mode. */
function sendCommit({ client, atMs, isSync }: Commit): Intervention[] {
  return [
    { id: `${client}-mode`, atUs: atMs * MS, do: { kind: 'set', key: 'synchronousCommit', value: isSync } },
    tell(`${client}-commit`, atMs, client, COMMIT.order),
  ]
}

function describeCommit({ client, atMs, isSync }: Commit): string {
  return `At ${atMs} ms, ${NAMES[client]} commits ${isSync ? 'synchronously' : 'asynchronously'} and gets an OK.`
}

function describeCrash({ commits, crashMs }: Variables): string {
  const open = CLIENTS.find((client) => commits.every((each) => each.client !== client))
  return `At ${crashMs} ms, the database loses power${open ? `, before ${NAMES[open]} has committed` : ''}.`
}

function explainFate(client: Client, { commits, flushDelayMs, crashMs }: Variables): string {
  const commit = commits.find((each) => each.client === client)
  if (commit === undefined) return `${NAMES[client]} has no commit record.`
  if (commit.isSync) return `${NAMES[client]}’s synchronous commit flushes the log before its OK.`
  const flushesMs = commits.map(({ atMs, isSync }) => (isSync ? atMs : atMs + flushDelayMs))
  const flushMs = Math.min(...flushesMs.filter((ms) => ms > commit.atMs))
  return flushMs < crashMs
    ? `The flush at ${flushMs} ms includes ${NAMES[client]}’s record.`
    : `${NAMES[client]}’s record is still in memory, awaiting the flush at ${flushMs} ms.`
}

export const durability: Family<Variables, System> = {
  id: 'isolation/durability',
  version: 1,
  draw(random) {
    const [first, second] = random.pick([CLIENTS, CLIENTS.toReversed()])
    const secondMs = random.pick([200, 400])
    const syncClient = random.pick([first, second, null, null])
    const commits = [
      { client: first!, atMs: 100, isSync: first === syncClient },
      { client: second!, atMs: secondMs, isSync: second === syncClient },
    ]
    return {
      commits: commits.slice(0, random.pick([1, 2, 2, 2])),
      flushDelayMs: random.pick([200, 200, 1_000]),
      // Every flush falls on a multiple of 100 ms, so the crash is at least 50 ms away from one.
      crashMs: secondMs + random.pick([50, 50, 150, 250]),
    }
  },
  build(variables) {
    const { commits, flushDelayMs, crashMs } = variables
    const outage = [crash('outage', crashMs, 'db'), restart('recovery', crashMs + 50, 'db')]
    return {
      scenario: crashRecovery.id,
      change: {
        settings: { walWriterDelayUs: flushDelayMs * MS },
        without: UPDATES.without,
        add: [...UPDATES.add, ...commits.flatMap(sendCommit), ...outage],
      },
      askMs: 75,
      endMs: crashMs + 60,
      given: `Alice and Bob have each updated a row in an open transaction. They share one write-ahead log (WAL). A background flush runs ${flushDelayMs} ms after an asynchronous commit.`,
      script: [...commits.map(describeCommit), describeCrash(variables)],
      question: 'Whose updates survive the crash?',
      options: Object.values(ANSWERS),
      reason: [
        'A transaction survives only if its commit record is on disk. A flush writes the whole log.',
        ...CLIENTS.map((client) => explainFate(client, variables)),
      ].join(' '),
    }
  },
  premise: (story, { commits }) =>
    story.first('recovered') !== null &&
    story.history.filter(({ f, outcome }) => f === 'commit' && outcome === 'ok').length === commits.length,
  measure(story) {
    const [savings, travel] = [finalValue(story, 'savings'), finalValue(story, 'travel')]
    const [hasAlice, hasBob] = [savings === 600, travel === 450]
    const fate = (hasSurvived: boolean) => (hasSurvived ? 'survived' : 'is gone')
    return {
      answer: hasAlice ? (hasBob ? ANSWERS.both : ANSWERS.alice) : hasBob ? ANSWERS.bob : ANSWERS.neither,
      says: `After recovery, Alice’s update ${fate(hasAlice)} (savings = ${savings}), and Bob’s ${fate(hasBob)} (travel = ${travel}).`,
    }
  },
}
