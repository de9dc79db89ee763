// A read of a key that is being moved. The new owner can fetch the key from the old owner, wait for the key to arrive,
// or wrongly report the key as missing.

import { count, isWaiting, MS, type Row } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { join, topology } from './cluster.ts'

export const JOIN_MS = 300
const NEW: ReadonlySet<string> = new Set(['n4', 'n5'])

function isAsking({ history }: Story, client: unknown, row: Row): boolean {
  return history.some((one) => one.client === client && isWaiting(one, row))
}

/** The number of reads that returned "not found". All are wrong, because every post exists from the start. */
function missed({ history }: Story): number {
  return history.filter(({ f, outcome, result }) => f === 'read' && outcome === 'ok' && result === null)
    .length
}

export const onItsWay: Scenario = {
  id: 'hashing/on-its-way',
  sim: 'hashing',
  title: 'Rebalancing: who serves a key while it is moving?',
  blurb: 'Two nodes join over a slow network while clients keep reading.',
  question: 'What does a read return if the key has not reached its new owner yet?',
  learnt:
    'During rebalancing, the new owner falls back to the old one for keys that have not arrived, so reads keep working.',
  minutes: 3,
  after: 'hashing/node-joins',
  seed: '2',
  seedOfDice1: '1',
  topology: topology({ nodes: 3, spares: 2, clients: 4 }),
  settings: {
    workloadEveryUs: 20 * MS,
    workloadReads: 1,
    bytesPerSecond: 1_500_000,
    clientTimeoutUs: 1_000 * MS,
  },
  rules: [],
  interventions: [join('join-n4', JOIN_MS, 'n4'), join('join-n5', JOIN_MS, 'n5')],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at((JOIN_MS - 10) * MS),
  press: { label: 'Let n4 and n5 join', does: 'next' },
  beats: [
    {
      at: (story) => story.at((JOIN_MS - 10) * MS),
      say: 'Three nodes store all the keys.',
      about: 'ring/keys',
    },
    {
      at: (story) => story.intervention('join-n5'),
      say: 'n4 and n5 ask to join.',
      about: ['n4/status: join', 'n5/status: join'],
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('sendsKeys', ({ fields }) => NEW.has(fields.to), JOIN_MS * MS),
      say: '{node} streams {count:keys} to {to}, but clients are already sending their reads to {to}.',
      about: ['{node}>{to}', 'ring/keys/{to}'],
      hidesOtherMessages: true,
      why: 'The cluster map is small and arrives at once, while the data takes time. In between, a node owns keys that it does not have.',
    },
    {
      at: (story) =>
        story.first(
          'found',
          ({ node, row, fields }) =>
            NEW.has(node) &&
            isAsking(story, fields.client, row) &&
            !(fields.key in story.node(node, row - 1, 'store').disk.data),
          JOIN_MS * MS,
        ),
      say: '{client} reads {key} before it reaches {node}, so {node} fetches it from the old owner.',
      about: '{node}>{client}: {key}',
      hidesOtherMessages: true,
      why: 'During a move, a missing key may simply not have arrived. The old owner keeps its copy until the move ends, so it can still answer.',
    },
    {
      at: (story) => (missed(story) === 0 ? story.last('settles') : null),
      say: 'Rebalancing is done, and every read found its key.',
      about: 'ring/keys',
      hidesOtherMessages: true,
    },
  ],
  contrast: {
    say: 'The same joins, but new owners serve reads only from local data',
    change: { settings: { meanwhile: 'miss' } },
    claims: [
      {
        text: 'A read returns “not found” for a key that exists but has not arrived yet',
        about: 'n4>c3: not found',
        hidesOtherMessages: true,
        holds: (story) => missed(story) > 0,
        isUsual: true,
      },
    ],
    tradeoff: {
      title: 'Without a fallback to the old owner, existing keys appear to be missing.',
      sides: [{ name: 'Ask the old owner' }, { name: 'Local data only' }],
      rows: [(story) => count('False “not found” responses', missed(story))],
    },
  },
}
