// Video streaming: caches near the viewers, and an origin that cannot handle the traffic if one of those caches fails.

import { designText } from '../../compile/builtIn.ts'
import type { Challenge } from '../challenge.ts'

const EU = 'eu-viewers: users in eu [rate=25000/s, writes=0%, keys=60]'
const US = 'us-viewers: users in us [rate=25000/s, writes=0%, keys=60]'
const DISTANCE = 'distance eu us 40ms'
const STORAGE = 'storage: database in us [workers=1600, service-time=50ms, queue-size=40000]'
const SAMPLE = 400

const oneCdn = (cdn: string) =>
  designText(`
    sample 1:${SAMPLE}
    ${EU}
    cdn: cdn * 2 ${cdn}
    ${STORAGE}
    ${US}
    ${DISTANCE}
    eu-viewers -> cdn -> storage
    us-viewers -> cdn`)

export const challenge: Challenge = {
  task: '200,000 viewers in Europe and the US each fetch a video chunk every 4 s, which is 50,000 req/s. The object store, in the US, handles only 32,000 req/s. Most chunks must come from nearby, and the store must survive a premiere and the loss of a cache.',
  workload: `${EU}\n${US}\n${DISTANCE}`,
  homeRegion: 'us',
  sample: SAMPLE,
  givens: [
    { declaration: STORAGE, text: 'The object store. It is free, and cannot be scaled', isExternal: true },
  ],
  job: {
    text: 'Every chunk comes from storage, or from a cache in front of it.',
    anyOf: [[{ through: [{ name: 'storage' }] }]],
  },
  requirements: [
    {
      id: 'nearby',
      title: 'Prime time',
      goal: 'Serve three times the usual traffic from nearby',
      drill: {
        text: 'Traffic triples for 2 s.',
        warmupS: 3,
        seconds: 2,
        faults: [{ kind: 'traffic', factor: 3 }],
      },
      limits: [
        { metric: 'p50Ms', users: 'eu-viewers', max: 30 },
        { metric: 'p50Ms', users: 'us-viewers', max: 30 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'premiere',
      title: 'Premiere',
      goal: 'Protect the store when everybody starts the same new video',
      drill: {
        text: 'While every cache is empty, five times the usual traffic asks for one chunk.',
        warmupS: 0,
        seconds: 1,
        faults: [{ kind: 'traffic', factor: 5, isOneKey: true }],
      },
      limits: [
        { metric: 'requestRate', component: 'storage', max: 4_000 },
        { metric: 'errorRate', max: 0.01 },
      ],
    },
    {
      id: 'cache',
      title: 'Cache loss',
      goal: 'Protect the store when a cache server is lost',
      drill: {
        text: 'The busiest server of a CDN or cache crashes and stays down.',
        warmupS: 4,
        seconds: 4,
        faults: [{ kind: 'crash', target: 'cache' }],
      },
      limits: [
        { metric: 'requestRate', component: 'storage', max: 10_000, afterS: 1 },
        { metric: 'errorRate', max: 0.01, afterS: 1 },
      ],
    },
  ],
  budget: 40,
  hints: [
    'A round trip between the regions takes 80 ms, so each region needs a cache of its own.',
    'Every miss for a chunk that is still being fetched fetches it again, unless the cache coalesces requests.',
    'While a CDN is down, its viewers go to whatever is behind it.',
    'Give them somewhere else to go: another server of the same CDN, or a second cache tier (an origin shield).',
  ],
  notSimulated: [
    'Bandwidth, chunk sizes and adaptive bitrates',
    'Uploads and transcoding',
    `Small loads on the store: even a coalesced or first fetch of a chunk counts as ${SAMPLE} requests`,
    'The long tail: every chunk fits in one cache',
  ],
  answers: [
    {
      title: 'Regional edges and an origin shield',
      line: designText(`
        sample 1:${SAMPLE}
    ${EU}
        eu-edge: cdn in eu [coalescing]
        shield: cache in us
        ${STORAGE}
        ${US}
        us-edge: cdn in us [coalescing]
        ${DISTANCE}
        eu-viewers -> eu-edge -> shield -> storage
        us-viewers -> us-edge -> shield`),
      why: 'The shield has seen the misses of both edges, so it is warm when one of them fails. It also fetches each chunk only once for both regions.',
    },
    {
      title: 'One CDN that fails over between regions',
      line: oneCdn('in eu, us [coalescing]'),
      why: 'Viewers whose location is down use the other one, which holds the same popular chunks. It is cheaper, but each location fetches every chunk itself.',
    },
  ],
  mistakes: [
    {
      title: 'No request coalescing',
      line: oneCdn('in eu, us'),
      why: 'Until the first response arrives, every request for the new chunk goes to the store: a cache stampede.',
      fails: ['premiere'],
      metric: 'requestRate',
    },
    {
      title: 'Independent regional caches',
      line: designText(`
        sample 1:${SAMPLE}
    ${EU}
        eu-edge: cdn in eu [coalescing]
        ${STORAGE}
        ${US}
        us-edge: cdn in us [coalescing]
        ${DISTANCE}
        eu-viewers -> eu-edge -> storage
        us-viewers -> us-edge -> storage`),
      why: 'When an edge fails, the store receives all of that region’s traffic.',
      fails: ['cache'],
      metric: 'requestRate',
    },
    {
      title: 'Caching only next to the store',
      line: oneCdn('in us [coalescing]'),
      why: 'The store is protected, but every European request still crosses the Atlantic.',
      fails: ['nearby'],
      metric: 'p50Ms',
    },
  ],
}
