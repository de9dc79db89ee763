// Service discovery has two sources of delay: the members must detect a crash, and then the client's cached list must
// expire.

import * as kit from '../../../src/kit/index.ts'
import { findNote, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { firstFalsePositive, LESSON, TIMING } from './common.ts'

const CRASH_MS = 600

const isCaching = ({ settings }: Story) => Number(settings.cacheTtlUs) > 0
const allKnow = (story: Story) =>
  firstFalsePositive(story) === null ? findNote(story, 'spreads', { member: 'n3', count: 2 }) : null

/**
 * Returns the timeout note for the first request that was sent to n3 after `fromUs`, while n3 was down. Returns null if
 * there is none.
 */
function timesOut(story: Story, fromUs: number): kit.StoryNote | null {
  const sent = story.first('misrouted', ({ fields }) => fields.member === 'n3', fromUs)
  return sent && story.first('givesUp', ({ fields }) => fields.member === 'n3', sent.atUs)
}

function failsBeforeDetection(story: Story): kit.NarratedMoment | null {
  const failed = timesOut(story, CRASH_MS * MS)
  return failed && failed.row < (story.first('spreads')?.row ?? -1) && allKnow(story) ? failed : null
}

export function failsAfterDetection(story: Story): kit.NarratedMoment | null {
  const known = allKnow(story)
  return known && isCaching(story) ? timesOut(story, known.atUs) : null
}

function refreshed(story: Story): kit.NarratedMoment | null {
  const note = allKnow(story) && findNote(story, 'discovers', { count: 2 })
  return note && kit.withFields(note, { afterUs: note.atUs - CRASH_MS * MS })
}

export const staleRegistry: Scenario = {
  ...LESSON,
  id: 'gossip/stale-registry',
  after: 'gossip/intro-2',
  title: 'Why does a dead instance get traffic?',
  blurb: 'A client finds instances through service discovery and caches the list. Then one of them crashes.',
  question: 'How long does a crashed instance keep getting traffic?',
  learnt:
    'Service discovery lags by the detection time plus the cache TTL. Clients still need timeouts, and retries at another instance.',
  topology: [...kit.numberedNodes('n', 3, 'member'), { id: 'c1', process: 'client', label: 'Alice' }],
  settings: {
    ...TIMING,
    indirectProbes: 0,
    retransmitFactor: 1,
    suspicionUs: 400 * MS,
    cacheTtlUs: 3_000 * MS,
    clientTimeoutUs: 50 * MS,
    clientRetries: 0,
    workloadEveryUs: 100 * MS,
  },
  interventions: [kit.crash('crash', CRASH_MS, 'n3')],
  durationUs: 3_800 * MS,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'A service runs on three instances, which gossip about who is up. Alice wants to call it.',
      about: 'c1',
    },
    {
      at: (story) => (isCaching(story) ? findNote(story, 'discovers', { from: 'n1', count: 3 }) : null),
      say: 'Alice uses n1 as her service registry. It lists all three instances, and she caches that list.',
      about: 'c1/cached: n1 n2 n3',
    },
    {
      at: (story) =>
        story.first('served', ({ fields, atUs }) => fields.from === 'n3' && atUs < CRASH_MS * MS),
      say: 'She sends her requests round robin. This one goes to n3.',
      about: ['c1>n3', 'n3>c1: OK'],
    },
    {
      at: failsBeforeDetection,
      say: 'n3 crashes. Nobody has declared it dead yet, so Alice’s next request to it times out.',
      about: ['c1>n3', 'n3: crashed'],
      why: 'The registry knows only what its failure detector has concluded. A suspect stays listed, because it might just be slow.',
    },
    {
      at: allKnow,
      say: '{afterUs:ms} after the crash, both other members list n3 as dead.',
      about: ['n1/peers: n3 dead', 'n2/peers: n3 dead'],
    },
    {
      at: failsAfterDetection,
      showsAnswer: true,
      say: 'Alice still uses her cached list, so every third request keeps failing.',
      about: ['c1/cached: n3', 'c1/cache TTL'],
      why: 'The registry answers lookups, but pushes no changes. Alice does not ask again until her TTL expires.',
    },
    {
      at: (story) => failsAfterDetection(story) && refreshed(story),
      say: 'Her cache expires, and she finally drops n3, {afterUs:ms} after the crash.',
      about: 'c1/cached: n1 n2',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => (isCaching(story) ? null : story.first('discovers')),
        say: 'Alice asks the registry before every request, which adds a round trip.',
        about: 'n1>c1',
      },
      {
        at: (story: Story) => (isCaching(story) ? null : refreshed(story)),
        say: 'Her next lookup leaves out n3, {afterUs:ms} after the crash.',
        about: 'c1/cached: n1 n2',
      },
    ]),
  ],
  predict: {
    at: allKnow,
    question: 'The registry now knows that n3 is dead. Do Alice’s errors stop?',
    options: [
      {
        text: 'Yes, right away',
        feedback: 'The registry does not push changes. Alice only sees them at her next lookup.',
      },
      {
        text: 'Not until her cache expires',
        feedback: 'She keeps using her copy of the list until its TTL is over.',
      },
    ],
    answer: (story) => (failsAfterDetection(story) && refreshed(story) ? 1 : null),
  },
  contrast: {
    say: 'Now without a cache: Alice looks up the instances before every request',
    change: { settings: { cacheTtlUs: 0 } },
    claims: [
      {
        text: 'Only the detection time remains',
        about: 'n1/peers: n3 dead',
        holds: (story) =>
          refreshed(story) !== null && story.truth.misrouted.count > 0 && story.truth.misrouted.count <= 5,
      },
    ],
    tradeoff: {
      title: 'A cache saves lookups, but keeps sending traffic to a dead instance.',
      sides: [
        {
          name: 'Cache for 3 s',
          chooseWhen: 'Lookups are costly, and clients retry at another instance.',
          systems: 'Eureka clients (30 s)',
        },
        {
          name: 'No cache',
          chooseWhen: 'The registry is close by, and can take one lookup per request.',
          systems: 'Consul DNS (TTL 0)',
        },
      ],
      rows: [
        kit.clientRows.failures,
        ({ truth }) => kit.count('Registry lookups', truth.lookups),
        (_, { p50Ms }) =>
          kit.duration('Latency of successful requests (p50)', p50Ms === null ? null : p50Ms * MS),
      ],
      pictureAt: (story) => (failsAfterDetection(story) ?? refreshed(story))?.row ?? null,
    },
  },
}
