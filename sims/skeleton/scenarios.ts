// SKELETON: a lesson. A step is shown only if its `at` function finds a matching event in the run. Its facts file in
// tests/stories checks what each step says.

import * as kit from '../../src/kit/index.ts'
import type { System } from './system.ts'

const stored = (story: kit.Story<System>) => story.first('stored', ({ fields }) => fields.value === 7)
const answered = (story: kit.Story<System>) => story.first('answered', kit.by('c1'))

export const powerCut: kit.Scenario<System> = {
  id: 'skeleton/power-cut',
  sim: 'skeleton',
  title: 'Is a write safe once the server has it?',
  blurb: 'One server, one value, and a power cut at the worst moment.',
  question: 'The power fails between writing and syncing. What may the client believe?',
  learnt: 'A write is durable only after the disk sync, so the acknowledgment must wait for it.',
  minutes: 2,
  seed: '1',
  topology: [...kit.numberedNodes('n', 1, 'register'), ...kit.numberedNodes('c', 2, 'client')],
  settings: {},
  rules: [],
  interventions: [
    kit.tell('write', 20, 'c1', { name: 'write', value: 7 }),
    kit.crash('power-cut', 28, 'n1'),
    kit.restart('power-back', 60, 'n1'),
  ],
  durationUs: 200 * kit.MS,
  opensAt: (story) => story.first('writes')?.row ?? null,
  press: { label: 'Let c1 write 7', does: 'next' },
  beats: [
    { at: (story) => story.first('writes', kit.by('c1')), say: 'c1 asks to write {value}.' },
    { at: stored, say: 'n1 has written it, but not to the disk itself yet.' },
    { at: (story) => story.intervention('power-cut'), say: 'The power fails. What was not synced is gone.' },
    { at: (story) => story.first('restarted'), say: 'n1 restarts with x={value}.' },
    { at: (story) => story.first('retries', kit.by('c1')), say: 'c1 has no answer, so it retries.' },
    { at: answered, say: 'c1 receives its acknowledgment.' },
  ],
  predict: {
    at: (story) => story.intervention('power-cut'),
    question: 'Was c1 told that its write succeeded?',
    options: [
      { text: 'Yes', feedback: 'Then it would believe a write that no longer exists.' },
      { text: 'No', feedback: 'The answer waits for the disk, so it died with the server.' },
    ],
    answer: (story) =>
      (answered(story)?.atUs ?? 0) > 60 * kit.MS && story.follows('answersBeforeSync') ? 1 : null,
  },
  contrast: {
    say: 'The same run, but n1 answers before its disk has the write',
    tradeoff: { title: 'An early reply can lose a write.', sides: [{ name: 'Sync' }, { name: 'No sync' }] },
    change: { rules: ['answersBeforeSync'] },
    claims: [kit.breaks('noLostWrite', 'the acknowledged write is lost')],
  },
}
