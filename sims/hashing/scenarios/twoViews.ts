// A node joins, and one client misses the new cluster map. The two clients route the same key to different nodes. Both
// get replies, because a node forwards requests for keys it does not own.

import { isolate } from '../../../src/kit/chaos/partitions.ts'
import { MS } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { join, topology } from './cluster.ts'

const CUT = isolate('dir', ['dir', 'c2'])

export const twoViews: Scenario = {
  id: 'hashing/two-views',
  sim: 'hashing',
  title: 'Stale routing: what if a client has an old cluster map?',
  blurb: 'A node joins, and one client is cut off from the directory that publishes the cluster map.',
  question: 'If c2 does not know that n5 has joined, what happens to its requests?',
  learnt: 'Versioned cluster maps let a client detect stale routing and fetch the current map from any node.',
  minutes: 3,
  after: 'hashing/node-joins',
  seed: '1',
  topology: topology({ nodes: 4, spares: 1, clients: 2 }),
  settings: { workloadEveryUs: 25 * MS, workloadReads: 0.5, bytesPerSecond: 100_000_000 },
  rules: [],
  interventions: [{ id: 'cut', atUs: 150 * MS, do: { kind: 'cut', ...CUT } }, join('join', 200, 'n5')],
  durationUs: 700 * MS,
  opensAt: (story) => story.at(140 * MS),
  press: { label: 'Cut c2 off from the directory', does: 'next' },
  beats: [
    {
      at: (story) =>
        story.count('learnsView', ({ atUs }) => atUs <= 140 * MS) >= 2 ? story.at(140 * MS) : null,
      say: 'Both clients have a cluster map, which tells them which node has a key.',
      about: ['c1', 'c2'],
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'c2 can no longer reach the directory. It does not notice.',
      about: 'c2~dir',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('announces', undefined, 200 * MS),
      say: 'n5 joins, and the directory publishes cluster map {epoch}, which c2 misses. Another version follows once the keys have moved.',
      about: ['dir/map: {epoch}', 'c2/status: old map'],
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('viewIsOld', ({ node }) => node === 'c2'),
      say: '{from}’s reply carries map version {epoch}. {node} has version {oldEpoch}, so it requests the new map.',
      about: ['{from}>{node}', '{node}/status: old map {oldEpoch}'],
      hidesOtherMessages: true,
      why: 'The old owner forwarded the request, so the outdated map cost only an extra hop. The version on the reply tells the client that it is behind.',
    },
    {
      at: (story) => story.first('learnsView', ({ node }) => node === 'c2', 200 * MS),
      say: '{node} has cluster map {epoch} now, although it still cannot reach the directory.',
      about: 'n5>{node}: map {epoch}',
      hidesOtherMessages: true,
      why: 'Maps are numbered, so it does not matter who delivers one. Any node with a newer map can pass it on.',
    },
  ],
}
