// The catalog reaches every lesson, and its search says when a result is only related.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { LESSON_TOPICS } from '../../src/catalog/index.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { searchGallery, withoutSandboxes } from '../../src/ui/features/gallery/galleryFilter.ts'
import { groupByTopic } from '../../src/ui/features/gallery/topics.ts'
import { lookUp } from '../../src/ui/features/glossary/lookUp.ts'

const catalogue = withoutSandboxes(await createLocalLab(SIMS).gallery())
const ids = catalogue.flatMap(({ scenarios }) => scenarios.map(({ id }) => id))

test('every lesson is listed exactly once', () => {
  const listed = groupByTopic(catalogue).flatMap(({ core, more }) => [...core, ...more].map(({ id }) => id))
  expect(listed.sort()).toEqual([...ids].sort())
})

test.each(LESSON_TOPICS)('$title has four to six core lessons that exist', ({ core }) => {
  expect(core.filter((id) => !ids.includes(id))).toEqual([])
  expect([4, 5, 6]).toContain(core.length)
})

test.each([
  ['Raft', false],
  ['split brian', false],
  ['2PC', false],
  ['Paxos', false],
  ['Redlock', true],
  ['Kafka ISR', true],
  ['write skew', false],
  ['CRDT', false],
  ['vector clock', false],
  ['version vector', false],
  ['Lamport clock', false],
  ['multi-leader', false],
])('the first result for "%s" is only related: %s', (query, expected) => {
  const { isRelated } = searchGallery(catalogue, query).answers[0]!
  expect(isRelated).toBe(expected)
})

test.each([
  ['Paxos', 'paxos/intro'],
  ['multi-region', 'multileader/intro'],
  ['gossip', 'gossip/intro'],
  ['SWIM', 'gossip/intro'],
  ['service discovery', 'gossip/stale-registry'],
  ['failure detector', 'gossip/slow-or-dead'],
  ['cache-aside', 'load/write-policies'],
  ['write-through', 'load/write-policies'],
  ['write-back', 'load/write-policies'],
  ['monolith', 'load/monolith-vs-services'],
  ['microservices', 'load/monolith-vs-services'],
  ['leader election vs load balancing', 'load/leader-vs-balancer'],
])('a search for "%s" leads to %s first', (query, id) => {
  expect(searchGallery(catalogue, query).answers[0]?.stories[0]?.id).toBe(id)
})

test.each([
  ['leader election', 'load/leader-vs-balancer'],
  ['load balancing', 'load/leader-vs-balancer'],
  ['tail latency', 'load/monolith-vs-services'],
  ['MVCC', 'isolation/read-skew'],
  ['WAL', 'isolation/crash-recovery'],
  ['write skew', 'isolation/write-skew'],
  ['snapshot isolation', 'isolation/read-skew'],
  ['CRDT', 'multileader/cart'],
  ['vector clock', 'multileader/concurrent'],
  ['Lamport clock', 'multileader/intro'],
  ['Paxos', 'paxos/intro'],
  ['gossip', 'gossip/intro'],
  ['SWIM', 'gossip/intro'],
  ['service discovery', 'gossip/stale-registry'],
])('"%s" is a glossary term, and its search result includes %s', (query, id) => {
  expect(lookUp(query).terms[0]?.names).toContain(query)
  const { isRelated, stories } = searchGallery(catalogue, query).answers[0]!
  expect(isRelated).toBe(false)
  expect(stories.map((story) => story.id)).toContain(id)
})
