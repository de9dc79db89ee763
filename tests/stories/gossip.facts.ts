// What each sentence of the gossip lessons asserts about its run, read from the members' lists and the messages.

import * as brokenLink from '../../sims/gossip/scenarios/brokenLink.ts'
import { firstFalsePositive } from '../../sims/gossip/scenarios/common.ts'
import * as introLesson from '../../sims/gossip/scenarios/intro.ts'
import * as staleRegistry from '../../sims/gossip/scenarios/staleRegistry.ts'
import { MS } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, type LessonFacts, type Moment, required } from './facts.ts'

const members = (m: Moment) => m.story.nodes.filter(({ process }) => process === 'member').map(({ id }) => id)
const entry = (m: Moment, observer: string, member: string) => m.node(observer).memory?.members[member]
const listing = (m: Moment, member: string, status: string) =>
  members(m).filter((id) => entry(m, id, member)?.status === status)
const allUp = (m: Moment) =>
  members(m).every((id) => m.node(id).up && listing(m, id, 'alive').length === members(m).length)
const awaits = (m: Moment, member: string) => m.node('n1').memory.awaited.includes(member)
const received = (m: Moment) => m.trace.messageAt(m.trace.message(m.row))
const messages = (m: Moment) => Array.from({ length: m.trace.messages }, (_, id) => m.trace.messageAt(id))
const sentNow = (m: Moment, type: string) =>
  [
    ...new Set(
      messages(m).flatMap(({ sentRow, message, to }) =>
        sentRow === m.row && message.type === type ? to : [],
      ),
    ),
  ].sort()
const isAfterCrash = (m: Moment) =>
  m.atUs - m.trace.atUs(m.story.intervention('crash')!) === m.told.fields?.afterUs
const allKnow = (m: Moment, member: string) =>
  listing(m, member, 'dead').length === members(m).length - 1 && isAfterCrash(m)
const cached = (m: Moment) => m.node('c1').memory.instances.join()
const timedOutAtN3 = (m: Moment) =>
  !m.node('n3').up && m.operations.at(-1)?.outcome === 'unknown' && m.node('c1').memory.target === 'n3'
const isFalselyDead = (m: Moment) => m.node('n4').up && entry(m, 'n1', 'n4').status === 'dead'
const hasRefuted = (m: Moment) => !m.node('n4').paused && entry(m, 'n4', 'n4').incarnation === 1
const usesOnlyProbes = (m: Moment) =>
  messages(m).every(({ message, sentRow }) => sentRow > m.row || !message.type.startsWith('Sync'))

const intro: LessonFacts = {
  steps: [
    (m) => members(m).length === 6 && allUp(m),
    (m) =>
      m.story.settings.probing !== 'all' &&
      received(m).from === m.told.fields?.member &&
      received(m).message.type === 'Ack',
    (m) => !m.node('n6').up && awaits(m, 'n6'),
    (m) => !m.node('n6').up && listing(m, 'n6', 'dead').join() === 'n1',
    (m) =>
      listing(m, 'n6', 'dead').join() === `n1,${m.told.node}` &&
      received(m).from === 'n1' &&
      ['Ping', 'Ack'].includes(received(m).message.type),
    (m) => allKnow(m, 'n6') && usesOnlyProbes(m),
    (m) => sentNow(m, 'Ping').length === 5,
  ],
  question: (m) => !m.node('n6').up && listing(m, 'n6', 'dead').length === 0,
  feedback: [always, always, (m) => m.story.settings.retransmitFactor !== 0],
  followUp: [
    (m) => allUp(m),
    (m) => m.node('n6').up && entry(m, 'n1', 'n6').status === 'dead',
    (m) =>
      members(m).every(
        (id) => m.node(id).up && listing(m, id, 'dead').join() === (id < 'n4' ? 'n4,n5,n6' : 'n1,n2,n3'),
      ),
  ],
  atEnd: {
    guaranteesHold,
    'n1 detects the crash, and all learn of it': ({ story }) =>
      introLesson.knownBy(story, introLesson.SIZE - 1) !== null,
    'A member sends at most two messages per period': ({ story: { truth } }) =>
      truth.messages <= 2 * truth.periods,
  },
}

export const facts: Facts = {
  'gossip/intro': { steps: intro.steps, atEnd: intro.atEnd },
  'gossip/intro-2': intro,
  'gossip/broken-link': {
    steps: [
      (m) => members(m).length === 4 && allUp(m),
      (m) =>
        messages(m).some(
          ({ from, to, sentRow, fate }) =>
            from === 'n1' && to === 'n4' && sentRow <= m.row && fate !== 'delivered',
        ),
      (m) => sentNow(m, 'PingReq').join() === 'n2,n3' && awaits(m, 'n4'),
      (m) => received(m).from === 'n4' && received(m).message.type === 'Ack',
      (m) => received(m).from !== 'n4' && !awaits(m, 'n4') && entry(m, 'n1', 'n4').status === 'alive',
      (m) => isFalselyDead(m) && messages(m).every(({ message }) => message.type !== 'PingReq'),
      (m) => m.told.node !== 'n1' && listing(m, 'n4', 'dead').includes(m.told.node!),
      hasRefuted,
    ],
    question: (m) =>
      m.story.count('acked', ({ node, fields }) => node === 'n1' && fields.member === 'n4') === 0,
    feedback: [(m) => m.story.settings.indirectProbes !== 0, (m) => m.story.follows('acksForTarget')],
    atEnd: {
      guaranteesHold,
      'Nobody is declared dead': ({ story }) =>
        brokenLink.confirmed(story) !== null && firstFalsePositive(story) === null,
    },
  },
  'gossip/slow-or-dead': {
    steps: [
      allUp,
      (m) => m.node('n4').paused && awaits(m, 'n4') && sentNow(m, 'PingReq').length > 0,
      (m) => entry(m, 'n1', 'n4').status === 'suspect',
      hasRefuted,
      required(
        (m) =>
          entry(m, 'n1', 'n4').status === 'alive' &&
          entry(m, 'n1', 'n4').incarnation === 1 &&
          listing(m, 'n4', 'dead').length === 0,
      ),
      (m) => !m.node('n4').up && entry(m, m.told.node!, 'n4').status === 'suspect',
      (m) => listing(m, 'n4', 'dead').length === 1 && isAfterCrash(m),
      (m) => m.node('n4').paused && isFalselyDead(m),
      hasRefuted,
      (m) => !m.node('n4').up && listing(m, 'n4', 'dead').length > 0 && isAfterCrash(m),
    ],
    question: (m) => m.node('n4').paused,
    feedback: [always, (m) => entry(m, 'n1', 'n4').status === 'suspect', always],
    followUp: [
      (m) => m.node('n4').paused && entry(m, 'n1', 'n4').status === 'suspect',
      (m) => m.node('n4').paused && listing(m, 'n4', 'dead').length === 3,
      (m) =>
        !m.node('n4').paused &&
        entry(m, 'n4', 'n4').incarnation === 0 &&
        listing(m, 'n4', 'dead').length === 3,
      (m) => allUp(m) && hasRefuted(m),
    ],
    atEnd: {
      guaranteesHold,
      'Detecting the crash takes over a second': ({ story: { truth } }) =>
        (truth.latestCrash?.detectedAfterUs ?? 0) > 1_000 * MS,
    },
  },
  'gossip/stale-registry': {
    steps: [
      allUp,
      (m) => received(m).from === 'n1' && cached(m) === 'n1,n2,n3' && m.story.settings.cacheTtlUs !== 0,
      (m) => m.operations.at(-1)?.result === 'n3',
      (m) => timedOutAtN3(m) && listing(m, 'n3', 'dead').length === 0,
      (m) => allKnow(m, 'n3'),
      (m) => timedOutAtN3(m) && cached(m) === 'n1,n2,n3' && listing(m, 'n3', 'dead').length === 2,
      (m) => cached(m) === 'n1,n2' && isAfterCrash(m),
      (m) => m.story.settings.cacheTtlUs === 0,
      (m) => cached(m) === 'n1,n2' && isAfterCrash(m),
    ],
    question: (m) => entry(m, 'n1', 'n3').status === 'dead',
    feedback: [always, (m) => cached(m).includes('n3')],
    atEnd: {
      guaranteesHold,
      'More than five requests go to n3, some after all members know': ({ story }) =>
        story.truth.misrouted.count > 5 && staleRegistry.failsAfterDetection(story) !== null,
    },
  },
}
