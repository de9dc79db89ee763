// A lesson on failure suspicion: the same member first pauses and later crashes. Other members cannot tell a pause from
// a crash.

import * as kit from '../../../src/kit/index.ts'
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

const { findNote, MS } = kit
const [RESUME_MS, CRASH_MS] = [330, 1_600]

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
const detected = (story: Story) => (crashed(story) ? story.first('spreads') : null)

export const slowOrDead: Scenario = {
  ...LESSON,
  id: 'gossip/slow-or-dead',
  after: 'gossip/intro',
  title: 'Is the node slow or dead?',
  blurb: 'A member pauses, and later crashes. The failure detector sees the same silence both times.',
  question: 'How long should a failure detector wait?',
  learnt:
    'A failure detector cannot tell slow from dead. A suspicion timeout trades detection speed for fewer false positives.',
  topology: kit.numberedNodes('n', 4, 'member'),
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
      say: 'Four members are up, but n4 is about to stall in a long garbage collection pause.',
    },
    {
      at: (story) => duringPause(story, findNote(story, 'asksHelpers', { node: 'n1', member: 'n4' })),
      say: 'n4 is paused and does not ack n1’s ping, so n1 tries indirect probes.',
    },
    {
      at: suspected,
      say: 'No ack arrives in the whole period. n1 only marks n4 as suspect, and starts a timer.',
    },
    {
      at: refuted,
      say: 'n4 resumes and hears that it is suspected. It refutes that by raising its incarnation number to 1.',
    },
    {
      at: cleared,
      showsAnswer: true,
      say: '“Alive at 1” overrides “suspect at 0”, so n1 cancels its timer. n4 was never removed.',
    },
    { at: suspectedAgain, say: 'Later n4 really crashes. {node} sees the same silence, and suspects it.' },
    {
      at: (story) => (suspectedAgain(story) && story.first('confirmsDead') ? detected(story) : null),
      say: 'This time no refutation comes. n4 is declared dead {afterUs:ms} after its crash.',
    },
    ...kit.forChangedRuns([
      { at: declaredDead, say: 'n1 declares n4 dead although it is only paused. This is a false positive.' },
      {
        at: (story: Story) =>
          declaredDead(story) && findNote(story, 'refutes', { node: 'n4', incarnation: 1 }),
        say: 'n4 resumes, learns that it was removed, and has to rejoin with a higher incarnation number.',
      },
      {
        at: (story: Story) => declaredDead(story) && detected(story),
        say: 'Later n4 really crashes, and is declared dead after only {afterUs:ms}.',
      },
    ]),
  ],
  predict: {
    at: suspected,
    question: 'n4 is about to resume. What will clear the suspicion?',
    options: [
      {
        text: 'Any ack from n4',
        feedback:
          'An ack reaches one member, but the suspicion spreads to all. It takes newer gossip to override it.',
      },
      {
        text: 'n4 announcing a higher incarnation number',
        feedback: 'Only n4 can raise its number, and a higher number overrides older gossip everywhere.',
      },
      {
        text: 'Nothing, it is too late',
        feedback: 'A suspect stays in the cluster until the suspicion timeout expires.',
      },
    ],
    answer: (story) => (cleared(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now without suspicion: one failed probe declares a member dead',
    change: { settings: { suspicionUs: 0 } },
    claims: [
      {
        text: 'That is faster than the suspicion timeout alone',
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
  claims: [
    kit.guaranteesHold,
    { text: 'The paused member refutes in time', holds: (story) => cleared(story) !== null },
    {
      text: 'Detecting the crash takes over a second',
      holds: ({ truth }) => (truth.latestCrash?.detectedAfterUs ?? 0) > 1_000 * MS,
    },
  ],
}
