// The ending of the failure detection lesson: vary the suspicion timeout, then pause a member for longer than that.

import * as kit from '../../../src/kit/index.ts'
import { findNote, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { crashDelayRow } from './common.ts'

export const RESUME_MS = 330

/** Pictures the end of the pause, when n4 has either been declared dead or still has time left. */
function describeVerdict(story: Story) {
  const row = story.at((RESUME_MS - 1) * MS)
  const { status } = story.node('n1', row, 'member').memory!.members.n4!
  const verdict = status === 'dead' ? 'wrongly declared dead' : 'only suspected'
  const detectedMs = kit.formatThousands(Math.round(story.truth.latestCrash!.detectedAfterUs! / MS))
  return {
    row,
    say: `The paused n4 is ${verdict}. Its real crash later takes ${detectedMs} ms to detect.`,
    about: [`n1/peers: n4 ${status}`, 'n1/suspicion'],
  }
}

export const slowOrDeadEnding: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Suspicion timeout',
    prompt: 'Find the shortest timeout that does not declare n4 dead during its 290 ms pause.',
    options: [0, 50, 250, 500, 1_000, 1_500].map((ms) => ({
      label: ms < 1_000 ? `${ms} ms` : `${ms / 1_000} s`,
      value: ms,
      change: { settings: { suspicionUs: ms * MS } },
    })),
    measure: crashDelayRow('Time to detect the real crash', 'detectedAfterUs'),
    result: describeVerdict,
  },
  question: 'How do you know that a node is dead, and how do you choose the timeout?',
  answer: [
    'You never know, because a crash, a pause and a network fault all look like silence.',
    'I would probe over several paths, suspect first, and set the timeout above the pauses that we measure, accepting that real crashes take that much longer to detect.',
    'It will still be wrong sometimes, so acting on a false verdict has to be safe.',
  ],
  followUp: {
    question: 'What if a pause lasts longer than your timeout?',
    change: { without: ['resume', 'crash'], add: [kit.heal('late-resume', 2_040, 'pause')] },
    steps: [
      {
        at: (story) => findNote(story, 'suspects', { node: 'n1' }),
        say: 'This time n4 pauses for two seconds. n1 suspects it, and allows it one second.',
        about: ['n1/peers: n4 suspect', 'n1/suspicion'],
        hidesOtherMessages: true,
        why: 'A timeout is chosen from the pauses that you have seen. Nothing stops the next one from being longer.',
      },
      {
        at: (story) => story.at(1_800 * MS),
        say: 'The timeout expires, and all three peers list n4 as dead. It is a false positive.',
        about: ['n1/peers: n4 dead', 'n2/peers: n4 dead', 'n3/peers: n4 dead'],
        hidesOtherMessages: true,
        why: 'Agreement does not make the verdict true, because all three heard the same silence. A real cluster would now give n4’s work to another member.',
      },
      {
        at: (story) => story.intervention('late-resume'),
        say: 'n4 resumes, unaware that it was removed. Its own list says that nothing has changed.',
        about: ['n4/peers', 'n1/peers: n4 dead'],
        hidesOtherMessages: true,
        why: 'Declaring a process dead does not stop it. Until n4 reads its messages, it could finish a write for work that now belongs to someone else.',
      },
      {
        at: (story) => story.at(story.endUs),
        say: 'n4 hears the rumor and rejoins as incarnation #1. Every list recovers.',
        about: ['n4/incarnation: #1', 'n1/peers: n4 #1'],
        hidesOtherMessages: true,
        why: 'Here, as in HashiCorp’s memberlist, a higher incarnation overrides even “dead”. That repairs the lists, but not anything that n4 did in the meantime.',
      },
    ],
    answer:
      'A live node is declared dead, and later comes back. No timeout rules that out, so protect its work with fencing tokens and let it rejoin.',
  },
}
