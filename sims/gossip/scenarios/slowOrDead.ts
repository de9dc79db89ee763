// A lesson on failure suspicion: the same member first pauses and later crashes. Other members cannot tell a pause from
// a crash.

import * as kit from '../../../src/kit/index.ts'
import { findNote, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import {
  crashDelayRow,
  falsePositivesRow,
  firstFalsePositive,
  LESSON,
  probe,
  staggerPeriods,
  TIMING,
} from './common.ts'
import { RESUME_MS, slowOrDeadEnding } from './slowOrDeadEnding.ts'

const CRASH_MS = 1_600

function duringPause<Moment extends { readonly atUs: number }>(
  story: Story,
  moment: Moment | null,
): Moment | null {
  return story.intervention('pause') !== null && moment !== null && moment.atUs < RESUME_MS * MS
    ? moment
    : null
}

const suspected = (story: Story) =>
  duringPause(story, findNote(story, 'suspects', { node: 'n1', member: 'n4' }))
const declaredDead = (story: Story) =>
  duringPause(story, findNote(story, 'declaresDead', { node: 'n1', member: 'n4' }))

const refuted = (story: Story) =>
  firstFalsePositive(story) === null
    ? suspected(story) && findNote(story, 'refutes', { node: 'n4', incarnation: 1 })
    : null

const cleared = (story: Story) =>
  refuted(story) && findNote(story, 'hears', { node: 'n1', member: 'n4', status: 'alive', incarnation: 1 })

const crashed = (story: Story) =>
  story.intervention('crash') !== null && story.truth.latestCrash?.member === 'n4'
const suspectedAgain = (story: Story) =>
  crashed(story)
    ? cleared(story) && story.first('suspects', ({ fields }) => fields.member === 'n4', CRASH_MS * MS)
    : null

/** The first verdict on the real crash, with the member that reached it. */
function detected(story: Story): kit.NarratedMoment | null {
  const spread = crashed(story) ? story.first('spreads') : null
  return spread && { ...spread, node: story.notes.find(({ row }) => row === spread.row)!.node }
}

export const slowOrDead: Scenario = {
  ...LESSON,
  id: 'gossip/slow-or-dead',
  after: 'gossip/intro-2',
  title: 'Is the node slow or dead?',
  blurb: 'A member pauses, and later crashes. The failure detector sees the same silence both times.',
  question: 'How long should a failure detector wait?',
  learnt:
    'A failure detector cannot tell slow from dead. A suspicion timeout trades detection speed for fewer false positives.',
  topology: kit.numberedNodes('n', 4, 'member'),
  unusedParts: ['probing', 'updates to send'],
  settings: TIMING,
  interventions: [
    ...staggerPeriods(4, 160),
    { id: 'pause', atUs: 40 * MS, do: { kind: 'pause', node: 'n4' } },
    probe(50, 'n4'),
    kit.heal('resume', RESUME_MS, 'pause'),
    kit.crash('crash', CRASH_MS, 'n4'),
  ],
  durationUs: 3_600 * MS,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'A failure detector decides who is dead, and a mistake evicts a healthy server. n4 is about to freeze in a garbage collection pause.',
      about: 'n4',
      why: 'Healthy processes stall: for garbage collection, swapping or a virtual machine migration. Evicting one shifts its traffic and data to the others, which can make them stall too.',
    },
    {
      at: (story) => duringPause(story, findNote(story, 'asksHelpers', { node: 'n1', member: 'n4' })),
      say: 'n4 is paused and does not ack. n1 asks other members to ping it too (ping-req), in case only the link is bad.',
      about: ['n4', 'n1>n2: ping-req', 'n1>n3: ping-req'],
      why: 'One missing ack could be a lost packet or a broken link. These indirect probes try other paths, and any ack is relayed to n1.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §3',
    },
    {
      at: suspected,
      say: 'No ack arrives in the whole period. n1 only marks n4 as suspect, and starts a timer.',
      about: ['n1/peers: n4 suspect', 'n1/suspicion'],
      hidesOtherMessages: true,
      why: 'A suspect stays in the cluster, so nothing expensive happens yet. It is declared dead only if this timer, the suspicion timeout, expires.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §4.2',
    },
    {
      at: refuted,
      showsAnswer: true,
      say: 'n4 resumes and hears the suspicion. It refutes it by raising its incarnation number, a version number for its status, to #1.',
      about: ['n4/incarnation: #1', 'n4>n1: n4 alive'],
      hidesOtherMessages: true,
      why: 'Gossip arrives in any order, so members need a way to tell whether “alive” or “suspect” is newer. Only n4 may raise its number, so a higher one proves that it ran after being suspected.',
      source: 'Das, Gupta and Motivala, “SWIM” (2002), §4.2',
    },
    {
      at: cleared,
      say: '“Alive at #1” overrides “suspect at #0”, so n1 cancels its timer. n4 was never removed.',
      about: ['n1/peers: n4 #1', 'n1/suspicion: none'],
      hidesOtherMessages: true,
      why: 'The pause ended before the timeout did. Old rumors about #0 may still circulate, but anyone who has seen #1 ignores them.',
    },
    {
      at: suspectedAgain,
      say: 'Later n4 really crashes. {node} sees the same silence, and suspects it.',
      about: ['n4: crashed', '{node}/peers: n4 suspect'],
      hidesOtherMessages: true,
      why: '{node} has exactly the evidence that n1 had during the pause: no ack. It therefore has to wait just as patiently.',
    },
    {
      at: (story) => (suspectedAgain(story) && story.first('confirmsDead') ? detected(story) : null),
      say: 'This time no refutation comes. n4 is declared dead {afterUs:ms} after its crash.',
      about: '{node}/peers: n4 dead',
      hidesOtherMessages: true,
      why: 'The wait that protected the paused member now delays a correct verdict. For all that time, n4 stayed on the lists and could be sent work.',
    },
    ...kit.forChangedRuns([
      {
        at: declaredDead,
        say: 'n1 declares n4 dead although it is only paused. This is a false positive.',
        about: ['n1/peers: n4 dead', 'n4'],
        hidesOtherMessages: true,
        why: 'n4 had no chance to object. A real cluster would now start to reassign the work and data of a healthy server.',
      },
      {
        at: (story: Story) =>
          declaredDead(story) && findNote(story, 'refutes', { node: 'n4', incarnation: 1 }),
        say: 'n4 resumes, learns that it was removed, and has to rejoin with a higher incarnation number.',
        about: ['n4/incarnation: #1', 'n1>n4: n4 dead'],
        hidesOtherMessages: true,
        why: 'Only a newer incarnation overrides the report of its death. Whatever the cluster did about that report now has to be undone.',
      },
      {
        at: (story: Story) => declaredDead(story) && detected(story),
        say: 'Later n4 really crashes, and is declared dead after only {afterUs:ms}.',
        about: '{node}/peers: n4 dead',
        hidesOtherMessages: true,
        why: 'Detection now takes only until someone pings n4 and that period ends. The same haste caused the false positive.',
      },
    ]),
  ],
  predict: {
    at: suspected,
    question: 'Can n1 tell whether n4 is paused or has crashed?',
    options: [
      {
        text: 'Yes, by asking the others',
        feedback: 'The others hear the same silence. They can only rule out a bad link.',
      },
      {
        text: 'No, it can only wait',
        feedback: 'Both look like silence, so n1 can only give n4 time to speak up.',
      },
      {
        text: 'Yes, a paused node reports its pause',
        feedback: 'A paused process runs no code, so it cannot send anything.',
      },
    ],
    answer: (story) => (cleared(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now without suspicion: one period without an ack declares a member dead',
    about: 'n1/suspicion: off',
    why: 'The pause and the crash happen at the same times as before. Only the suspicion timeout changes, from one second to zero.',
    change: { settings: { suspicionUs: 0 } },
    claims: [
      {
        text: 'Skipping the wait saves a second',
        about: 'n4: crashed',
        why: 'Detection now takes only until someone pings n4 and that period ends. The same haste caused the false positive, so you cannot have one without risking the other.',
        holds: (story) =>
          declaredDead(story) !== null && (story.truth.latestCrash?.detectedAfterUs ?? Infinity) < 1_000 * MS,
      },
    ],
    tradeoff: {
      title: 'Waiting avoids false positives, but delays detecting a real crash.',
      sides: [
        {
          name: 'Suspect for 1 s first',
          chooseWhen: 'Removing a member is expensive, for example because data has to move.',
          systems: 'Consul, Serf',
        },
        { name: 'No suspicion', chooseWhen: 'Removing a member is cheap and easy to undo.' },
      ],
      rows: [falsePositivesRow, crashDelayRow('Time to detect the real crash', 'detectedAfterUs')],
      pictureAt: (story) => (suspected(story) ?? declaredDead(story))?.row ?? null,
    },
  },
  ending: slowOrDeadEnding,
}
