// Practice tasks based on the lessons about operating a cluster.

import { crash, holdsUntilGoal, MS, violationGoal } from '../../../../src/kit/index.ts'
import { invariants } from '../../guarantees.ts'
import type { GoalPart, Practice } from '../../system.ts'
import { findConfigurationCommit, findWriteAck, momentIf } from '../moments.ts'
import { freshFromN3 } from './followerReads.ts'
import { stopsAsFollower } from './handOver.ts'
import { caughtUp } from './installSnapshot.ts'
import { isUndisturbed } from './removedServer.ts'
import { findReplacementCommit } from './replaceServer.ts'

function writeAckGoal(value: number): GoalPart {
  return {
    missing: `x=${value} is not acknowledged yet.`,
    at: (story) => findWriteAck(story, value),
    say: `{node} gets an OK for x=${value}.`,
  }
}

export const operationPractice: readonly Practice[] = [
  {
    id: 'make-room',
    scenario: 'raft/disk-full',
    task: 'Two of three disks are full. Get c1’s write x=5 acknowledged.',
    allowed: {},
    start: { without: ['compact'] },
    fromMs: 700,
    goal: [writeAckGoal(5)],
    hints: [
      'The leader has room. It needs one follower that can store the entry.',
      'Let n2 take a snapshot.',
    ],
  },
  {
    id: 'catch-up-quickly',
    scenario: 'raft/install-snapshot',
    task: 'n3 restarts at 300 ms, and lacks 500 entries. Make it catch up before 700 ms.',
    allowed: {},
    start: { without: ['compact'] },
    fromMs: 190,
    goal: [
      {
        missing: 'n3 has not caught up before 700 ms.',
        at: (story) => momentIf(caughtUp(story), ({ atUs }) => atUs < 700 * MS),
        say: 'n3 has caught up in time.',
      },
    ],
    hints: [
      'A leader sends entries as long as it has them, 16 in each round trip.',
      'Let the leader n1 take a snapshot.',
    ],
  },
  {
    id: 'restart-unnoticed',
    scenario: 'raft/hand-over',
    task: 'The leader n2 shuts down at 850 ms. Make another server lead by then, without a fault.',
    allowed: {},
    fromMs: 700,
    goal: [
      {
        missing: 'n2 has not shut down while another server leads.',
        at: (story) => stopsAsFollower(story, 'crash', 'n2'),
        say: 'n2 shuts down, and {node} already leads.',
      },
    ],
    hints: [
      'An election takes one round trip, if nobody has to wait for a timeout.',
      'Hand leadership over to one of the followers.',
    ],
  },
  {
    id: 'fresh-from-follower',
    scenario: 'raft/follower-reads',
    task: 'c2 reads x at 385 ms. Change one setting so that n3 itself answers, with the latest value.',
    allowed: { settings: 1 },
    start: { settings: { reads: 'local' } },
    fromMs: 290,
    goal: [
      {
        missing: 'n3 has not answered that read with x=2.',
        at: freshFromN3,
        say: 'c2 gets x=2 from the follower n3.',
      },
    ],
    hints: [
      'n3 misses the write. Only the leader can tell it that it is behind.',
      'Look at the choices of “Reads”: two of them send the client to the leader.',
    ],
  },
  {
    id: 'survive-two',
    scenario: 'raft/three-become-five',
    task: 'n2 and n3 crash at 1,900 ms. Change the membership so that writes are still committed after 2,000 ms.',
    allowed: {},
    start: {
      without: ['add-n4', 'add-n5', 'crash'],
      add: [crash('n2-fails', 1_900, 'n2'), crash('n3-fails', 1_900, 'n3')],
    },
    fromMs: 590,
    goal: [
      {
        missing: 'Nothing is committed after 2,000 ms with n2 and n3 down.',
        at: (story) =>
          momentIf(
            story.first('committed', undefined, 2_000 * MS),
            ({ row }) => !story.node('n2', row).up && !story.node('n3', row).up,
          ),
        say: '{node} commits entry {index}, although n2 and n3 are down.',
      },
    ],
    hints: [
      'Four voters tolerate one crash, no more than three do.',
      'Add both n4 and n5, and do it early: each needs half a second to catch up.',
    ],
  },
  {
    id: 'join-safely',
    scenario: 'raft/wrong-address',
    task: 'Make the unreachable n2 a member, and still get the write x=2 acknowledged.',
    allowed: {},
    start: { without: ['add', 'remove'] },
    fromMs: 590,
    goal: [
      {
        missing: 'No configuration with n2 is committed yet.',
        at: (story) =>
          story.first(
            'operatorDone',
            ({ fields }) => fields.op !== 'remove' && fields.servers.includes('n2'),
          ),
        say: 'n2 is a member.',
      },
      writeAckGoal(2),
    ],
    hints: ['Not every member counts toward the majority.', 'Add n2 as a learner.'],
  },
  {
    id: 'replace-in-order',
    scenario: 'raft/replace-server',
    task: 'Replace n3 with n4 while n2 is down.',
    allowed: {},
    start: { without: ['remove', 'add'] },
    fromMs: 560,
    goal: [
      {
        missing: 'No configuration with n4 and without n3 is committed yet.',
        at: findReplacementCommit,
        say: '{node} commits a configuration in which n4 votes, and n3 does not.',
      },
    ],
    hints: ['Every intermediate configuration needs a running majority.', 'Add n4 first, then remove n3.'],
  },
  {
    id: 'silence-the-removed',
    scenario: 'raft/removed-server',
    task: 'These servers answer every candidate, and the removed n4 returns at 800 ms. Keep n1 the leader, with one fault.',
    allowed: { faults: 1 },
    start: { rules: ['removedDisturbs'] },
    fromMs: 700,
    goal: [
      holdsUntilGoal(
        2_200,
        'The run is not over, or n1 has been deposed.',
        'n1 has remained the leader throughout.',
        isUndisturbed,
      ),
    ],
    hints: [
      'One request from n4 is enough: its term is higher than that of n1.',
      'A removed server should be shut down. Crash n4 before the partition heals.',
    ],
  },
  {
    id: 'third-copy',
    scenario: 'raft/new-disk',
    task: 'n1 is down, and n2 has lost its disk. Make n4 a voter, without losing x=1.',
    allowed: {},
    start: { without: ['back', 'replace'] },
    fromMs: 900,
    goal: [
      {
        missing: 'n4 is not yet a voter that has x=1.',
        at: (story) =>
          momentIf(
            findConfigurationCommit(story, (voters) => voters.includes('n4')),
            ({ row }) => story.node('n4', row, 'server').memory?.machine.values.x === 1,
          ),
        say: 'n4 is a voter, and has x=1.',
      },
    ],
    hints: [
      'A membership change needs a leader, and n2 does not vote.',
      'Restart n1, wait until it is elected, and add n4.',
    ],
  },
  {
    id: 'as-first-published',
    scenario: 'raft/published-bug',
    task: 'Make the cluster lose an acknowledged write: disable one rule, and start one election.',
    allowed: { rules: 1 },
    start: { without: ['n1-again'] },
    fromMs: 490,
    goal: [violationGoal(invariants, 'noLostWrite', 'No acknowledged write is lost yet.')],
    hints: [
      'n2 must commit x=1 with n3 alone. Then a server without x=1 must win.',
      'Switch on “Single-server changes as first published” before n2 is asked to remove n1.',
      'Trigger n1’s election timeout at about 1,000 ms, when n5 has had no heartbeats for a while.',
    ],
  },
]
