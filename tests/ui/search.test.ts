// What interview candidates type, and what the search answers.

import { expect, test } from 'vitest'
import { SIMS } from '../../src/app/registry.ts'
import { CORE_LESSONS } from '../../src/catalog/course.ts'
import { currentLessonId, TERMS } from '../../src/catalog/index.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'
import { action } from '../../src/ui/actions/action.ts'
import { findCommandsAlone } from '../../src/ui/features/search/commands.ts'
import { findPaletteResults } from '../../src/ui/features/search/paletteResults.ts'
import { findPlaces } from '../../src/ui/features/search/places.ts'
import { search } from '../../src/ui/features/search/search.ts'

const catalogue = await createLocalLab(SIMS).gallery()
const commands = ['Crash n1', 'Turn on: check quorum', 'Escape'].map((title) =>
  action({ id: title, title, group: 'Break', run: () => {} }),
)
const findIds = (query: string) => search(catalogue, query).flatMap(({ cards }) => cards.map(({ id }) => id))
const inPalette = (query: string, isInRun = false) =>
  findPaletteResults({ catalogue, commands, isInRun }, query)

test.each([
  ['Raft', 'raft/intro'],
  ['how does raft work', 'raft/intro'],
  ['saga', 'transactions/2pc-vs-saga'],
  ['load balancer', 'load/slow-one'],
  ['lost update', 'isolation/lost-update'],
  ['CAP', 'quorum/cap-intro'],
  ['explain the CAP theorem', 'quorum/cap-intro'],
  ['consistant hashing', 'hashing/intro-2'],
  ['vnodes', 'hashing/uneven-ring'],
  ['what is a hot key?', 'hashing/celebrity'],
  ['quorum', 'quorum/fast-or-consistent'],
  ['Kafka ISR', 'kafka/acks'],
  ['unclean leader election', 'kafka/acks'],
  ['split brian', 'raft/two-leaders'],
  ['2PC', 'transactions/one-says-no'],
  ['2PL', 'transactions/deadlock'],
  ['outbox pattern', 'transactions/no-conductor'],
  ['exactly-once', 'events/exactly-once'],
  ['thundering herd', 'load/stampede'],
  ['token bucket', 'load/edge-of-window'],
  ['backpressure', 'load/longer-queue'],
  ['health check', 'load/slow-one'],
  ['lease', 'leases/two-holders'],
  ['fencing tokens', 'leases/fencing-token'],
  ['Paxos', 'paxos/intro'],
  ['multi-region', 'multileader/intro'],
  ['gossip', 'gossip/intro-2'],
  ['SWIM', 'gossip/intro-2'],
  ['service discovery', 'gossip/stale-registry'],
  ['failure detector', 'gossip/slow-or-dead'],
  ['cache-aside', 'load/write-policies'],
  ['write-through', 'load/write-policies'],
  ['write-back', 'load/write-policies'],
  ['monolith', 'load/monolith-vs-services'],
  ['microservices', 'load/hanging-friend'],
  ['leader election vs load balancing', 'load/leader-vs-balancer'],
  ['MVCC', 'isolation/lost-update'],
  ['WAL', 'isolation/crash-recovery'],
  ['write skew', 'isolation/write-skew'],
  ['CRDT', 'multileader/cart'],
  ['vector clock', 'multileader/concurrent'],
  ['Lamport clock', 'multileader/intro'],
  ['CDN', 'load/video'],
  ['S3', 'load/photos'],
  ['URL shortener', 'load/short-codes'],
  ['TinyURL', 'load/short-codes'],
  ['design Twitter', 'load/timelines'],
  ['news feed', 'load/timelines'],
  ['design Uber', 'load/dispatch'],
  ['WhatsApp', 'load/messaging'],
  ['typeahead', 'load/autocomplete'],
  ['design a rate limiter', 'load/rate-limiter'],
  ['notification system', 'load/notifications'],
  ['API gateway', 'load/api-gateway'],
  ['GitHub', 'replication/outage-github-2018'],
  ['Cloudflare outage', 'raft/outage-cloudflare-2020'],
  ['Slack outage', 'load/outage-slack-2022'],
  ['GitLab postmortem', 'load/outage-gitlab-2017'],
  ['DynamoDB outage', 'load/outage-dynamodb-2015'],
  ['outages', 'replication/outage-github-2018'],
  ['real-world outages', 'replication/outage-github-2018'],
  ['famous outages', 'replication/outage-github-2018'],
  ['Jepsen', 'kafka/outage-jepsen-2013'],
  ['keepsLease', 'raft/trap-keeps-lease'],
  ['raft/figure-8', 'raft/figure-8'],
])('"%s" leads to %s first, on the page and in the palette', (query, id) => {
  expect(findIds(query)[0]).toBe(currentLessonId(id))
  const opened = inPalette(query)
    .map((entry) => entry.id)
    .filter((each) => each.startsWith('open.'))
  expect(opened).toEqual(findIds(query).map((each) => `open.${each}`))
})

test.each([
  ['leader election', 'load/leader-vs-balancer'],
  ['load balancing', 'load/leader-vs-balancer'],
  ['tail latency', 'load/monolith-vs-services'],
  ['health check', 'load/checks-too-eager'],
  ['microservices', 'load/monolith-vs-services'],
  ['MVCC', 'isolation/read-skew'],
  ['seats LAST', 'transactions/seat-reserved'],
  ['transac', 'transactions/deadlock'],
  ['raft traps', 'raft/trap-keeps-lease'],
])('"%s" also finds %s', (query, id) => {
  expect(findIds(query)).toContain(currentLessonId(id))
})

test.each([
  ['Snowflake ID', 'snowflake-id'],
  ['TrueTime', 'truetime'],
  ['LSM', 'lsm-tree'],
  ['B-tree', 'b-tree'],
  ['btree vs lsm', 'b-tree'],
  ['Bloom filter', 'bloom-filter'],
  ['what are bloom filters', 'bloom-filter'],
  ['blom filter', 'bloom-filter'],
  ['BFT', 'byzantine-fault-tolerance'],
  ['byzantine', 'byzantine-fault-tolerance'],
  ['geohash', 'geohash'],
  ['SQL vs NoSQL', 'sql-vs-nosql'],
  ['nosql or sql', 'sql-vs-nosql'],
  ['WebSocket', 'websocket'],
  ['web sockets', 'websocket'],
  ['long polling', 'long-polling'],
  ['REST', 'rest'],
  ['REST vs gRPC', 'rest'],
  ['DNS', 'dns'],
  ['JWT', 'jwt'],
  ['Elasticsearch', 'inverted-index'],
  ['vector database', 'vector-database'],
  ['map reduce', 'mapreduce'],
  ['Kafka Streams', 'windowing'],
  ['design Google Docs', 'operational-transformation'],
  ['design a web crawler', 'web-crawler'],
  ['trie', 'trie'],
  ['Kubernetes', 'container-orchestration'],
  ['CDC', 'change-data-capture'],
])('"%s" gets the definition %s, and no lesson', (query, id) => {
  expect(inPalette(query)[0]).toMatchObject({
    id: `term.${id}`,
    scope: expect.stringMatching(/^Not simulated/),
  })
  expect(findIds(query)).toEqual([])
})

test.each(['zzz', 'rite', 'git merge', 'event loop', 'CSRF token', '((('])('"%s" finds nothing', (query) => {
  expect(search(catalogue, query)).toEqual([])
})

test('a term that matches only by keyword is marked as related', () => {
  const queries = ['Raft', 'split brian', '2PC', 'Redlock', 'write skew', 'version vector', 'multi-leader']
  expect(queries.filter((query) => search(catalogue, query)[0]!.isRelated)).toEqual(['Redlock'])
})

test('commands come last outside a run, and first in a run if the query names them', () => {
  expect(inPalette('quorum').at(-1)).toBe(commands[1])
  expect(inPalette('').slice(-commands.length)).toEqual(commands)
  expect(inPalette('')[0]?.id).toBe(`open.${currentLessonId('raft/intro')}`)
  expect(inPalette('crash').at(-1)).toBe(commands[0])
  expect(inPalette('crash', true)[0]).toBe(commands[0])
  expect(inPalette('CAP', true).at(-1)).toBe(commands[2])
})

test.each([
  ['partition by timestamp', 'term.range-sharding'],
  ['adding a node moves all the keys', 'term.rebalancing'],
  ['resharding without downtime', 'term.rebalancing'],
  ['user doesn’t see their own update', 'term.read-your-writes'],
  ['two primaries at the same time', 'term.split-brain'],
  ['consumer is falling behind', 'term.consumer-lag'],
  ['p99 is high', 'term.tail-latency'],
  ['eventual consistency vs strong consistency', 'term.eventual-consistency'],
  ['cache is out of date', 'open.load/late-fill'],
  ['cache expires and database gets hammered', 'open.load/stampede'],
  ['how to make retries safe', 'open.transactions/unknown-payment'],
])('"%s" has %s among its first three results', (query, id) => {
  expect(
    inPalette(query)
      .slice(0, 3)
      .map((entry) => entry.id),
  ).toContain(id)
})

test('a product is not simulated, and leads to the lessons of the concepts that it uses', () => {
  expect(inPalette('CockroachDB')[0]?.scope).toMatch(/^Not simulated/)
  expect(findIds('CockroachDB')).toEqual(expect.arrayContaining(['raft/intro', 'hashing/latest-posts']))
  const ids = TERMS.map(({ id }) => id)
  expect(ids).toEqual(expect.arrayContaining(TERMS.flatMap(({ uses }) => uses)))
})

const FAULTS = [
  'Cut: Leader alone (n1)',
  'Cut n3 off',
  'Crash n1',
  'Heal all',
  'Skew the clock of n1…',
  'Duplicate messages everywhere…',
  'Leave out a rule: Ignores idempotency keys',
].map((title) =>
  action({ id: title, title, group: 'Break', scope: 'A partition, by timestamps', run: () => {} }),
)
const amongFaults = (query: string) =>
  findPaletteResults({ catalogue, commands: FAULTS, isInRun: true }, query)

test.each(['partition by timestamp', 'partition', 'leader', 'clock skew', 'idempotency keys', 'lea'])(
  'in a run, Enter after "%s" opens a topic and injects no fault',
  (query) => {
    expect(amongFaults(query)[0]?.id).toMatch(/^(open|term)\./)
  },
)

test.each([
  ['crash n1', 'Crash n1'],
  ['heal', 'Heal all'],
  ['cut n3 off', 'Cut n3 off'],
  ['cut leader', 'Cut: Leader alone (n1)'],
  ['skew the clock', 'Skew the clock of n1…'],
])('in a run, Enter after "%s" runs "%s", also before the topics have loaded', (query, id) => {
  expect(amongFaults(query)[0]?.id).toBe(id)
  expect(findCommandsAlone(FAULTS, query)[0]?.id).toBe(id)
})

test('a fault that only mentions the query stays in sight, but is not offered before the topics have loaded', () => {
  expect(amongFaults('leader').slice(0, 5)).toContain(FAULTS[0])
  expect(findCommandsAlone(FAULTS, 'leader')).toEqual([])
})

test('the palette accepts the verb that its entries start with', () => {
  expect(inPalette('open two leaders', true)[0]?.id).toBe(`open.${currentLessonId('raft/two-leaders')}`)
  expect(inPalette('Look up: trie')[0]?.id).toBe('term.trie')
})

test.each([
  ['CP vs AP', /^#\/\w+\/versus/],
  ['ring or mod N', /^#\/hashing\/versus/],
  ['puzzles', /^#\/practice\/puzzles$/],
  ['study plan', /^#\/practice$/],
  ['prepare for an interview', /^#\/practice$/],
  ['questions', /^#\/practice\/questions$/],
  ['quiz me', /^#\/practice\/questions$/],
  ['code', /^#\/practice\/code$/],
  ['kafka puzzle', /^#\/kafka.*practice=/],
  ['incidents', /^#\/diagnose$/],
  ['diagnose raft', /^#\/diagnose\/raft$/],
  ['embedding', /see=share:embed/],
  ['mock interview', /^#\/practice\/design$/],
  ['news feed interview', /^#\/interview\/timelines$/],
  ['iframe', /see=share:embed/],
  ['raft sandbox', /^#\/raft\/sandbox/],
  ['code exercise echo', /^#\/code\/echo/],
])('"%s" leads to its place first, on the page and in the palette', (query, link) => {
  expect(findPlaces(query).named[0].link).toMatch(link)
  expect(inPalette(query)[0].id).toMatch(link)
})

test('a term lists its lessons in the course before the others', () => {
  for (const { title } of TERMS) {
    const inCourse =
      search(catalogue, title)
        .find(({ term }) => term)
        ?.cards.map(({ id }) => CORE_LESSONS.includes(id)) ?? []
    expect(inCourse, title).toEqual(inCourse.toSorted().reverse())
  }
})
