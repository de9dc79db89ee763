// One of six caches fails and is removed. With hash mod N, nearly every key then maps to a different cache and misses.
// With a ring, only the failed cache's keys miss. All misses go to the database.

import { crash, isWaiting, MS, percent, share } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { cacheTopology, momentWithValues, orderDirectory } from './cluster.ts'
import { keysMoved, routingEntries } from './tradeoffs.ts'

const GONE_MS = 800
const SEEN_MS = GONE_MS + 200

/** The cache miss rate in the 200 ms after the cache is removed. */
export function missShare(story: Story): number {
  const since = ({ atUs }: { readonly atUs: number }) => atUs > GONE_MS * MS && atUs <= SEEN_MS * MS
  const misses = story.count('miss', since)
  return misses / (misses + story.count('hit', since))
}

export const cacheDies: Scenario = {
  id: 'hashing/cache-dies',
  sim: 'hashing',
  title: 'What happens to the hit rate when a cache node fails?',
  blurb: 'Six caches in front of one database. One crashes, and suddenly most reads miss the cache.',
  question: 'If one of six caches fails, how much more work does the database get?',
  learnt:
    'With hash mod N, losing one cache remaps most keys, and they all miss. Consistent hashing remaps only the lost node’s keys.',
  minutes: 3,
  seed: '1',
  topology: cacheTopology({ nodes: 6, clients: 4 }),
  settings: {
    scheme: 'modulo',
    posts: 40,
    databaseUs: 2 * MS,
    workloadEveryUs: 8 * MS,
    workloadReads: 1,
  },
  rules: [],
  interventions: [
    crash('crash', GONE_MS - 5, 'n3'),
    orderDirectory('remove', GONE_MS, 'remove', { node: 'n3' }),
  ],
  durationUs: 1_100 * MS,
  opensAt: (story) => story.at(760 * MS),
  press: { label: 'Crash n3', does: 'next' },
  beats: [
    {
      at: (story) => {
        const now = ({ atUs }: StoryNote) => atUs > 560 * MS && atUs <= 760 * MS
        const hits = story.count('hit', now)
        return momentWithValues(story, 760, hits, hits + story.count('miss', now))
      },
      say: 'Six caches sit in front of one database. {0} of the last {1} reads were cache hits.',
      about: ['ring/keys', 'db'],
    },
    {
      at: (story) => story.intervention('crash'),
      say: 'n3 crashes, and its cached values are lost.',
      about: 'n3: crashed',
    },
    {
      at: (story) => (story.settings.scheme === 'modulo' ? story.intervention('remove') : null),
      say: 'With n3 removed, clients use hash mod 5 instead of hash mod 6.',
      about: 'ring/rule: mod 5',
      hidesOtherMessages: true,
      why: 'A new divisor changes the node for about five keys in six. Their values are still cached, but not where clients now look.',
    },
    {
      at: (story) =>
        story.settings.scheme === 'modulo'
          ? story.first(
              'miss',
              ({ row, fields }) =>
                story.history.some((one) => one.client === fields.client && isWaiting(one, row)),
              (GONE_MS + 20) * MS,
            )
          : null,
      say: '{client} looks for {key} on {node}. It is a cache miss, so the read goes to the database.',
      about: ['{client}>{node}: {key}', '{node}>db: {key}'],
      hidesOtherMessages: true,
    },
    {
      at: (story) => momentWithValues(story, SEEN_MS, percent(missShare(story))),
      say: 'In the first 200 ms without n3, {0}% of reads missed the cache.',
      about: ['db/requests', 'ring/title'],
      why: 'Every remapped key misses once on its new node. The database takes all those reads at about the same time.',
    },
  ],
  contrast: {
    say: 'The same crash, with consistent hashing',
    change: { settings: { scheme: 'ring' } },
    claims: [
      {
        text: 'Only n3’s keys are remapped, so most reads still hit the cache',
        about: 'ring/title',
        holds: (story) => missShare(story) < 0.3,
        isUsual: true,
      },
    ],
    tradeoff: {
      title: 'Hash mod N remaps most of the cache. A ring remaps one node’s share.',
      sides: [
        { name: 'Hash mod N', chooseWhen: 'Caches rarely change, and the database can absorb a cold cache.' },
        {
          name: 'Consistent hashing',
          chooseWhen: 'Caches come and go, and the database relies on a high hit rate.',
        },
      ],
      rows: [(story) => share('Miss rate after the crash', missShare(story)), keysMoved, routingEntries],
    },
  },
}
