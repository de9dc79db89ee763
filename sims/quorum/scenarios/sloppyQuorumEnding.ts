// The control and interview questions of quorum/sloppy-quorum.

import { between, clientRows, crash, cut, heal, MS, operation } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'

export const ending: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Home replicas on Alice’s side',
    prompt: 'Move the partition. Can Bob still miss Alice’s write when she reaches more home replicas?',
    options: [['n1', 'n2'], ['n1'], []].map((far) => ({
      label: far.length === 0 ? 'All (no partition)' : `${3 - far.length} of 3`,
      change: {
        without: ['cut'],
        add:
          far.length === 0
            ? []
            : [
                cut('moved', 200, {
                  name: 'Network partition',
                  links: between(
                    [...far, 'c2'],
                    ['n2', 'n3', 'n4', 'n5', 'c1'].filter((id) => !far.includes(id)),
                  ),
                }),
              ],
      },
    })),
    measure: clientRows.staleReads,
    result(story) {
      const { completedRow, result } = operation(story, 'c2')!
      const describe = (sloppyReplies: number) => (sloppyReplies > 0 ? 'sloppy' : 'full')
      return {
        row: completedRow!,
        say: `Alice’s write had a ${describe(story.count('takesSloppily'))} quorum, and Bob’s read had a ${describe(story.count('answersSloppily', ({ fields }) => fields.client === 'c2'))} one. He gets x=${result}.`,
        about: `n1>c2: x=${result}`,
      }
    },
  },
  question: 'How does a Dynamo-style store accept writes when replicas are unreachable?',
  answer: [
    'It uses a sloppy quorum: other nodes store the write as a hint, and count toward W.',
    'They hand it off when the home replicas return, and until then reads can be stale even with R + W > N.',
    'I would accept that for a shopping cart, but use a strict quorum where reads must be current.',
  ],
  followUp: {
    question: 'What if the fallback nodes crash before they deliver their hints?',
    change: {
      without: ['fresh', 'heal'],
      settings: { exchangeEveryUs: 300 * MS },
      add: [crash('crash4', 800, 'n4'), crash('crash5', 801, 'n5'), heal('repair', 1_000, 'cut')],
    },
    steps: [
      {
        at: (story) => story.intervention('crash5'),
        say: 'Both fallback nodes crash. n3 is the only running node with x=2.',
        about: ['n4: crashed', 'n5: crashed', 'n3/data: x=2'],
        why: 'A hint is only as available as the node that holds it. n1 and n2 do not know that these hints exist.',
      },
      {
        at: (story) => story.intervention('repair'),
        say: 'The partition heals, but no hints arrive.',
        about: ['n1/data: x=1', 'n2/data: x=1'],
        why: 'n3 finished the request long ago, and does not resend it. Something else has to find the difference.',
      },
      {
        at: (story) => story.last('stored', ({ fields }) => fields.why === 'exchange'),
        say: 'The replicas compare their data in the background, and copy x=2. This is anti-entropy.',
        about: ['n1/data: x=2', 'n2/data: x=2'],
        why: 'Replicas periodically exchange hashes of their key ranges, arranged in a Merkle tree. They transfer only the ranges that differ.',
        source: 'Dynamo paper, §4.7',
      },
    ],
    answer:
      'Hints are only a shortcut. Anti-entropy makes the replicas converge, as long as one of them has the write.',
  },
}
