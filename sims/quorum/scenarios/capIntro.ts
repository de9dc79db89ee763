// The first CAP lesson: a partitioned replica either serves a stale read (AP) or returns an error (CP).

import {
  by,
  clientRows,
  cut,
  guaranteesHold,
  heal,
  MS,
  operation,
  read,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import { ALICE_CUT_OFF, AVAILABLE, CONSISTENT } from '../cluster.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { CUT_MS, ending } from './capIntroEnding.ts'
import { countCopies, firstNoteAt, isTwoOfThree, topology, valueAtRow } from './store.ts'

const START_US = 90 * MS

export const partitionedRead = (story: Story) => operation(story, 'Alice', 1)

function confirmedWrite(story: Story, value: number, copies: number): StoryNote<'writeDone'> | null {
  const isMeant = ({ row, fields }: StoryNote<'writeDone'>) =>
    fields.value === String(value) && countCopies(story, row, 'x', value) === copies
  return firstNoteAt(story, 'writeDone', 'Bob', 0, isMeant)
}

/** The acknowledgement of Bob's second write, if only n1 has missed that write. */
function missedWrite(story: Story): StoryNote<'writeDone'> | null {
  const done = story.intervention('cut') === null ? null : confirmedWrite(story, 2, 2)
  return done !== null && valueAtRow(story, 'n1', done.row, 'x') === 1 ? done : null
}

function readOfStaleReplica(story: Story): StoryNote<'coordinatesGet'> | null {
  const missed = missedWrite(story)
  const isMeant = ({ row }: StoryNote) => valueAtRow(story, 'n1', row, 'x') === 1
  return missed && isTwoOfThree(story)
    ? firstNoteAt(story, 'coordinatesGet', 'n1', missed.atUs, isMeant)
    : null
}

function staleAnswer(story: Story): StoryNote<'readDone'> | null {
  const asked = readOfStaleReplica(story)
  return asked && firstNoteAt(story, 'readDone', 'Alice', asked.atUs, ({ fields }) => fields.value === '1')
}

export const capIntro: Scenario = {
  id: 'quorum/cap-intro',
  sim: 'quorum',
  title: 'CAP theorem: consistency or availability?',
  blurb:
    'A network partition isolates one replica. It can return old data or an error, but not the latest value.',
  question: 'What should a replica do when it cannot reach the others?',
  learnt:
    'During a partition, an AP system keeps serving both reads and writes. Reads can be stale, as here, and writes can conflict.',
  minutes: 3,
  seed: '1',
  topology: [...topology(3, 0), ...['Alice', 'Bob'].map((id) => ({ id, process: 'client' }))],
  unusedParts: ['replies', 'timeout'],
  settings: { ...STEADY_LATENCY, whenCutOff: 'answer', hints: false, exchangeEveryUs: 0 },
  rules: [],
  interventions: [
    write('x1', 100, 'Bob', 'x', 1),
    read('before', 280, 'Alice', 'x'),
    cut('cut', CUT_MS, ALICE_CUT_OFF),
    write('x2', 420, 'Bob', 'x', 2),
    read('read', 700, 'Alice', 'x'),
    heal('heal', 1_300),
  ],
  durationUs: 1_700 * MS,
  opensAt: (story) => story.at(START_US),
  press: { label: 'Write x=1', does: 'next' },
  beats: [
    {
      at: (story) => (isTwoOfThree(story) ? story.at(START_US) : null),
      say: 'Alice and Bob share a database that is copied across three servers, its replicas.',
      about: ['n1', 'n2', 'n3'],
      why: 'Copies let the data outlive a server. Any replica can take a request, and it normally answers once a majority, two of the three, has responded.',
    },
    {
      at: (story) => confirmedWrite(story, 1, 3),
      say: 'Bob writes x=1, and all three replicas store it.',
      about: ['n1/data: x=1', 'n2/data: x=1', 'n3/data: x=1'],
      hidesOtherMessages: true,
      why: 'n2 takes the write and sends it to the others. The version number, v1, lets a replica tell newer values from older ones.',
    },
    {
      at: (story) =>
        firstNoteAt(
          story,
          'readDone',
          'Alice',
          0,
          ({ row, fields }) => fields.value === '1' && countCopies(story, row, 'x', 2) === 0,
        ),
      say: 'Alice gets a response (availability), and it is the latest value (consistency).',
      about: 'n1>Alice: x=1',
      hidesOtherMessages: true,
      why: 'While messages get through, a database can offer both properties. The CAP theorem only limits what it can do when they do not.',
      source: 'Gilbert and Lynch, 2002',
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'A network partition cuts Alice and n1 off from everyone else.',
      about: 'partition',
      why: 'A failed switch or a bad firewall rule can split a network while every server keeps running. n1 sees only silence, so it cannot tell whether the others are still accepting writes.',
    },
    {
      at: missedWrite,
      say: 'Bob writes x=2 and gets an OK, but the update cannot reach n1.',
      about: ['n2/data: x=2', 'n1/data: x=1', 'n2>n1: x=2'],
      hidesOtherMessages: true,
      why: 'n2 and n3 are a majority, which is enough to confirm a write. Waiting for n1 too would let one unreachable server stop all writes.',
    },
    {
      at: readOfStaleReplica,
      say: 'Alice reads x from n1, the only server she can reach. n1 cannot check its copy with the others.',
      about: ['Alice>n1: read x', 'n1/status: 1 of 3 replies'],
      hidesOtherMessages: true,
      why: 'n1 asks the other replicas, but the partition drops its messages. Waiting for the network is no way out, because a partition can last for hours.',
    },
    {
      at: staleAnswer,
      say: 'n1 answers anyway, so Alice reads a stale value. This is AP: available (A) during a partition (P), but not consistent.',
      about: ['n1>Alice: x=1', 'n2/data: x=2'],
      hidesOtherMessages: true,
      why: 'A read is stale if it misses a write that was already confirmed. n1 can catch up only after the partition heals, which is called eventual consistency.',
    },
  ],
  predict: {
    at: readOfStaleReplica,
    question: 'n1 is configured to always answer. What does Alice read?',
    options: [
      { text: 'x=1, the old value', feedback: 'n1 can only return what it has, and it missed Bob’s write.' },
      {
        text: 'x=2, the latest value',
        feedback: 'No message crosses the partition, so n1 cannot know about x=2.',
      },
    ],
    answer: (story) => (story.settings.whenCutOff === 'answer' && staleAnswer(story) !== null ? 0 : null),
  },
  contrast: {
    say: 'The same partition, but now a replica answers only after it has heard from a majority',
    about: 'n1/status: needs 2',
    why: 'n1 cannot get the latest value, whatever it does. Its only other option is not to answer.',
    change: { settings: { whenCutOff: 'refuse' } },
    claims: [
      guaranteesHold,
      {
        text: 'n1 reaches only itself, one replica of three, so it rejects Alice’s read',
        about: 'n1>Alice: no quorum',
        why: 'Any two majorities share a replica, so a majority, or quorum, always includes the latest write. Alone, n1 cannot tell whether its copy is current. It would reject a write too.',
        holds: (story) => story.count('refuses', by('n1')) === 1,
      },
      {
        text: 'Alice gets an error instead of stale data. This is CP: consistent, but not available',
        about: 'Alice/status: refused',
        why: 'CP stands for consistent during a partition. Only the isolated side pays for it: Bob can still read and write.',
        holds: (story) => partitionedRead(story)?.outcome === 'fail' && story.truth.wrong.length === 0,
      },
    ],
    tradeoff: {
      title: 'In a partition, AP risks stale reads and conflicting writes. CP returns errors.',
      sides: [AVAILABLE, CONSISTENT],
      rows: [clientRows.staleReads, clientRows.failures],
      pictureAt: (story) => partitionedRead(story)?.completedRow ?? null,
    },
  },
  ending,
}
