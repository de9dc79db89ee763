// The ending of the first lesson: choose the node that leaves, then crash a node of a replicated ring.

import * as kit from '../../../src/kit/index.ts'
import { MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { leave, newOwners, set } from './cluster.ts'

export const LEAVE_MS = 1_100

const movedKeys = (story: Story) => newOwners(story, LEAVE_MS)!.fields

export const introEnding: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Node that leaves',
    prompt: 'Choose the node that leaves, and watch which keys move. They are underlined.',
    options: ['A', 'B', 'C', 'D'].map((node) => ({
      label: node,
      change: { without: ['leave'], add: [leave('chosen-leave', LEAVE_MS, node)] },
    })),
    measure: (story) => kit.count('Keys moved', movedKeys(story).moved, movedKeys(story).total),
    result(story) {
      const { member } = story.last('letsGo')!.fields
      const { moved, total } = movedKeys(story)
      const held = Object.keys(story.node(member, story.at((LEAVE_MS - 1) * MS), 'store').disk.data).length
      return {
        row: story.at(story.endUs),
        say: `${member} held ${held} keys, and ${moved} move. The other ${total - moved} stay where they were.`,
        about: `ring/title: ${moved} of ${total}`,
      }
    },
    replayFrom: (story) => story.at((LEAVE_MS - 1) * MS),
  },
  question: 'How would you shard data so that you can add and remove nodes cheaply?',
  answer: [
    'I would avoid hash mod N, because changing N moves almost every key.',
    'With consistent hashing, keys and nodes hash onto a ring and a key belongs to the next node clockwise, so a change moves only about 1/N of the keys.',
    'I would give each node many virtual nodes, which evens out the shares and spreads the copying over the cluster.',
  ],
  followUp: {
    question: 'What if a node crashes, with no time to hand over its keys?',
    change: {
      without: ['leave'],
      add: [
        set('replicate', 990, 'copies', 3),
        kit.crash('crash', LEAVE_MS, 'D'),
        kit.read('read-after-crash', LEAVE_MS + 10, 'c1', 'mango'),
      ],
    },
    steps: [
      {
        at: (story) => story.at((LEAVE_MS - 1) * MS),
        say: 'Prepare by keeping three replicas of each key: on its owner, and on the next two distinct nodes clockwise.',
        about: 'ring/mango',
        why: 'The ring says where a key lives, but does not protect it. The walk skips further positions of the same node, because two copies on one machine would fail together.',
        source: 'DeCandia et al., “Dynamo” (2007), §4.3',
      },
      {
        at: (story) => story.at((LEAVE_MS + 20) * MS),
        say: 'D, the owner of mango, crashes. Alice’s read gets no reply.',
        about: ['D: crashed', 'c1>D'],
        why: 'A crashed node cannot announce that it is gone. D is still on Alice’s ring, so she tries it first.',
      },
      {
        at: (story) => story.first('isTold', undefined, LEAVE_MS * MS),
        say: 'Alice times out and tries the next node clockwise, {from}. The read is delayed, but succeeds.',
        about: ['{from}>c1', 'c1>{from}'],
        why: 'Alice computes the list of replicas from the same ring. Two of the three are still up, which is the majority that a read needs here.',
      },
    ],
    answer:
      'Replicate each key on the next distinct nodes clockwise. The node that would inherit a crashed node’s arc then already has its data.',
  },
  seedNote:
    'These twelve keys were chosen to move in average proportions. Another small set could move a few more or fewer.',
}
