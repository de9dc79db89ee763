// Typed questions find their hidden requirement, and help is recorded.

import { describe, expect, test } from 'vitest'
import { ask, findDiscovery, findHelp, listRevealed } from '../../../src/ui/features/interview/questions.ts'
import { GUIDED_CHALLENGES } from '../../../src/ui/state/interview/address.ts'
import type { Exchange } from '../../../src/ui/state/interview/schema.ts'
import { briefOf } from '../../sims/load/grade/grading.ts'

const SHARED = {
  server: [
    'What uptime do we need?',
    'what happens if a server dies',
    'Is some downtime OK?',
    'how many nines',
    'Do we need to be fault-tolerant?',
    'Should it keep working when a node goes down?',
    'What’s the SLA?',
    'What failures should I plan for?',
  ],
  failover: [
    'Is data loss acceptable?',
    'what if the DB crashes',
    'How durable must writes be?',
    'Can we ever lose data?',
    'What is our RPO?',
    'what happens when the database server goes down',
    'Do we need replication?',
  ],
  budget: ['Is there a budget?', 'how much can it cost'],
  job: ['What features are in scope?', 'What are the functional requirements?'],
  regions: ['Is this multi-region?'],
}
const CACHE = [
  'Can I use Redis?',
  'what if the cache goes down',
  'Is the cache durable?',
  'Can the cache server crash and lose data?',
]
const BROKER = ['Can Kafka lose messages?', 'is the queue reliable', 'What if a broker node fails?']
const CLAIMS = {
  retry: [
    'Do clients retry?',
    'What if the user double-clicks?',
    'can requests time out',
    'Do we need idempotency?',
    'What if the response never gets back to the client?',
    'are mobile connections flaky',
  ],
  repeat: [
    'What about partial failures?',
    'What if we crash between two steps?',
    'does it need to be atomic',
    'What if the notification fails after the write?',
  ],
  broker: BROKER,
  cache: CACHE,
}

const PHRASINGS: Record<string, Record<string, readonly string[]>> = {
  'load/flash-sale': {
    ...CLAIMS,
    race: [
      'Is overselling OK?',
      'How much inventory is there?',
      'can two people buy the last item',
      'Do we need strong consistency?',
      'What does peak traffic look like?',
      'Can we sell more than we have?',
      'HOW MANY ITEMS?',
      'Does the count have to be exact?',
    ],
    failover: ['Is it OK to lose an order?'],
    load: ['How many users?', 'what QPS should I expect', 'How many buyers are there?'],
    latency: ['What is the latency target?', 'How fast must checkout be?'],
  },
  'load/dispatch': {
    ...CLAIMS,
    race: [
      'Can a driver be double-booked?',
      'what if two riders pick the same car',
      'Is the map up to date?',
      'Are there surges?',
      'Can a driver get more than one ride?',
    ],
    failover: ['Can we lose a ride?'],
    load: ['How many rides per day?', 'how many drivers do we have'],
  },
  'load/short-codes': {
    unique: [
      'Do codes have to be unique?',
      'How long is a short code?',
      'what about hash collisions',
      'Can two URLs get the same key?',
      'Are there traffic spikes?',
    ],
    clock: ['Is there clock skew?', 'can I use timestamps for ids', 'Are the machines’ clocks in sync?'],
    cache: CACHE,
    failover: ['Is it OK if a link disappears?'],
    load: ['What is the read/write ratio?', 'How many URLs per day?', 'is it read heavy'],
  },
  'load/messaging': {
    order: [
      'Do messages need to arrive in order?',
      'Is ordering important?',
      'can messages be delivered out of order',
      'Can I sort by timestamp?',
    ],
    presence: [
      'How quickly should online status update?',
      'do we show last seen',
      'How do we know that a user went offline?',
    ],
    push: [
      'At least once or at most once?',
      'How fast must a message be delivered?',
      'what if the recipient is offline',
      'Are duplicates OK?',
      'Can push notifications fail?',
    ],
    failover: ['Do we keep chat history?', 'Can we lose messages?'],
    broker: BROKER,
    cache: CACHE,
  },
  'load/timelines': {
    celebrity: [
      'Are there celebrities?',
      'How many followers does a user have?',
      'How fresh must the feed be?',
      'is eventual consistency fine',
      'How soon should a post show up?',
    ],
    reads: [
      'Is it read-heavy?',
      'How many people does a user follow?',
      'how often do users refresh',
      'What is the peak QPS?',
    ],
    failover: ['Can posts be lost?'],
  },
  'load/charges': {
    once: [
      'Can we charge twice?',
      'Does the PSP support idempotency keys?',
      'do we need exactly-once',
      'What if the provider times out?',
      'How reliable is the provider?',
    ],
    provider: [
      'What if Stripe is down?',
      'Can payments be asynchronous?',
      'Does the customer wait for the charge?',
      'does the gateway have outages',
    ],
    late: ['Can a request still succeed after a timeout?', 'How slow can the provider be?'],
    record: [
      'Do we need a ledger?',
      'Any compliance requirements?',
      'must we record every payment',
      'Is there reconciliation?',
    ],
    broker: BROKER,
  },
}

/** The same questions without the technical terms. */
const PLAIN_PHRASINGS: typeof PHRASINGS = {
  'load/flash-sale': {
    race: [
      'Is it a problem if we confirm more orders than we can fulfil?',
      'how many of each product do we have',
      'what if everyone hits buy together',
      'Is there a limited supply?',
    ],
    retry: [
      'what if the client sends the same request again',
      'Could a buyer refresh and resubmit?',
      'what if the user never hears back',
    ],
    server: [
      'Can the site go down during the sale?',
      'do I need a load balancer and multiple instances',
      'How reliable does it have to be?',
    ],
    failover: [
      'Once we say "purchased", is that final?',
      'do orders need to survive a crash',
      'Should writes be synchronously replicated?',
    ],
    repeat: ['what if stock is decremented but the order fails', 'can an operation be interrupted'],
  },
  'load/dispatch': {
    race: ['Can we assign one driver to two trips?', 'what if the driver is already taken'],
    retry: ['riders on bad mobile signal?'],
  },
  'load/short-codes': {
    unique: ['can a short link ever point to the wrong page', 'How many characters in the code?'],
    failover: ['Do links have to last forever?'],
    extra: ['do links expire', 'Custom aliases?', 'Do we need analytics?', 'Should codes be guessable?'],
    clock: ['Can time go backwards?'],
  },
  'load/messaging': {
    order: ['must everyone see the same sequence', 'can a reply show up before the question'],
    presence: ['How often do clients ping?', 'do we need to show who is active'],
    push: ['is it guaranteed that the other person gets it', 'Can a message be dropped in transit?'],
    failover: ['Are messages stored permanently?'],
  },
  'load/timelines': {
    celebrity: [
      'what about users with millions of followers',
      'How long until my friends see my post?',
      'Does the feed need to be up to date?',
    ],
    reads: ['How many feed loads per second?', 'how many accounts does a feed merge'],
  },
  'load/charges': {
    once: ['What if the customer hits pay two times?', 'is double billing acceptable'],
    provider: ['Do we have to charge right away?', 'can the payment processor be unavailable'],
    late: ['What if the response comes very late?'],
    record: ['does finance need to see all transactions', 'Do we store payment history?'],
  },
}

describe.each(GUIDED_CHALLENGES)('%s', async (challenge) => {
  const guide = (await briefOf(challenge)).guide!
  const match = (text: string) => ask(guide, [], text).id

  test('common phrasings get their reply', () => {
    const expected = [SHARED, PHRASINGS[challenge]!, PLAIN_PHRASINGS[challenge]!].flatMap((each) =>
      Object.entries(each),
    )
    const wrong = expected.flatMap(([id, texts]) =>
      texts.filter((text) => match(text) !== id).map((text) => `${text} is ${match(text)}, not ${id}`),
    )
    expect(wrong).toEqual([])
  })

  test('the guide’s own questions and topics find their requirement', () => {
    for (const { id, question, topic } of guide.clarifications)
      for (const text of [question, `What about ${topic}?`]) expect.soft(match(text), text).toBe(id)
  })

  test('a vague or unrelated question uncovers nothing, and a list of buzzwords only one thing', () => {
    for (const text of [
      'Tell me everything',
      'Anything else?',
      'Which language do we use?',
      'Do users log in?',
      '???',
    ])
      expect.soft(match(text), text).toBeNull()
    const buzzwords = guide.clarifications.map(({ topic }) => topic).join(' ')
    expect(listRevealed(guide, [ask(guide, [], buzzwords)])).toHaveLength(1)
  })
})

test('help suggests a topic before it gives the answer away, and both are recorded', async () => {
  const guide = (await briefOf('load/flash-sale')).guide!
  const exchanges: Exchange[] = [ask(guide, [], 'Can we oversell?')]
  const getHelp = () => exchanges.push(findHelp(guide, exchanges)!)
  getHelp()
  expect(listRevealed(guide, exchanges)).toEqual(['race'])
  exchanges.push(ask(guide, exchanges, 'Do clients retry?'))
  getHelp()
  getHelp()
  exchanges.push(ask(guide, exchanges, 'What uptime do we need?'))
  getHelp()
  const found = ['race', 'retry', 'server', 'failover'].map((id) => findDiscovery(exchanges, id))
  expect(found).toEqual(['asked', 'prompted', 'told', 'missed'])
  expect(listRevealed(guide, exchanges)).toEqual(['race', 'retry', 'server'])
  while (findHelp(guide, exchanges)) getHelp()
  expect(listRevealed(guide, exchanges)).toHaveLength(guide.clarifications.length)
})

test('the answer on latency names the graded target', async () => {
  const { guide, requirements } = await briefOf('load/short-codes')
  const { id } = ask(guide, [], 'How fast does a redirect need to be?')
  expect(JSON.stringify(requirements)).toContain('200 ms')
  expect(guide.background.find((each) => each.id === id).answer).toContain('200 ms')
})
