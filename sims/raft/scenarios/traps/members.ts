// Implementation pitfalls in membership changes.

import { MS } from '../../../../src/kit/index.ts'
import { withSpares } from '../cluster.ts'
import { adminRequest, at, crash, cut, during, tell, timeout, write } from './schedule.ts'
import { onIntervention, onNote, type Trap } from './trap.ts'

/** A cluster of two voters promotes a learner, and the leader crashes as soon as the promotion is committed. */
const PROMOTION = {
  topology: withSpares(2, 1, 1),
  // A short timeout keeps the run short: the liveness check allows 20 maximum election timeouts without a leader.
  settings: { electionMaxUs: 200 * MS },
  schedule: [
    at(175, adminRequest('learner', 'n3')),
    at(270, adminRequest('promote', 'n3')),
    at(305, crash('n1')),
    at(430, timeout('n2')),
  ],
  durationMs: 4_500,
  before: [
    onNote(
      'n1',
      'configurationProposed',
      { index: 3 },
      'n1 and n2 are the voters. n1 appends entry 3, which promotes the learner n3.',
    ),
    onNote(
      'n1',
      'committed',
      { index: 3 },
      'n1 commits the promotion. Nobody else knows yet that it is committed.',
    ),
    onIntervention('crash-305', 'n1 crashes.', 'n1: crashed'),
  ],
}
const N2_WINS = onNote('n2', 'elected', {}, 'n2 is elected by two of the three voters.')

export const memberTraps: readonly Trap[] = [
  {
    rule: 'changesOverlap',
    title: 'Can two membership changes run at once?',
    learnt:
      'Majorities are only guaranteed to overlap if configurations differ by one server, so each change waits for the previous one to commit.',
    topology: withSpares(3, 2, 2),
    schedule: [
      at(175, adminRequest('learner', 'n4')),
      at(220, adminRequest('learner', 'n5')),
      at(340, cut(['n1', 'n4', 'n5'], ['n2', 'n3'])),
      at(345, adminRequest('promote', 'n4')),
      at(385, adminRequest('promote', 'n5', 'c2')),
      at(425, write(1)),
      at(460, timeout('n2')),
    ],
    durationMs: 900,
    before: [
      onIntervention(
        'cut-340',
        'A partition separates n1 and the learners n4 and n5 from the voters n2 and n3.',
        'partition',
      ),
      onNote(
        'n1',
        'configurationProposed',
        { index: 4 },
        'n1 promotes n4. That entry needs three of the four voters.',
      ),
    ],
    right: [
      onNote(
        'n1',
        'operatorAnswered',
        { client: 'c2', status: 'BUSY' },
        'c2 asks to promote n5 too. n1 refuses: the first change is not committed.',
      ),
      onNote('n1', 'proposed', {}, 'n1 appends {key}={value}.'),
      onNote('n2', 'elected', {}, 'n2 is elected by two of the three old voters.'),
      onNote(
        'c1',
        'completed',
        { status: 'writeDone', key: 'x', value: 1, server: 'n2' },
        'n1 never answered. c1 has retried, and n2 acknowledges x=1.',
      ),
    ],
    wrong: [
      onNote(
        'n1',
        'configurationProposed',
        { index: 5 },
        'n1 promotes n5 without waiting. Now n1, n4 and n5 are three of five voters.',
      ),
      onNote(
        'c1',
        'completed',
        { status: 'writeDone', key: 'x', value: 1, server: 'n1' },
        'They commit x=1, and c1 gets an OK.',
      ),
      onNote('n2', 'elected', {}, 'n2 is elected by two of the three old voters, without x=1.'),
    ],
    conclusion: 'Overlapping membership changes can create two disjoint majorities.',
    why: 'n2 and n3 are two of the three old voters. After two promotions, the other side is three of five, so both have a majority.',
    harm: 'c1/status: lost',
  },
  {
    ...PROMOTION,
    rule: 'adoptsAtCommit',
    title: 'When does a new configuration take effect?',
    learnt:
      'A server uses the latest configuration in its log, committed or not. It may never learn of the commit.',
    right: [
      onNote('n2', 'candidate', {}, 'n2 starts an election. It has stored the promotion, so it asks n3 too.'),
      N2_WINS,
    ],
    wrong: [
      onNote(
        'n2',
        'candidate',
        {},
        'n2 starts an election. It still counts two voters, so it needs n1’s vote.',
      ),
    ],
    conclusion: 'Waiting for a configuration to commit can leave the cluster leaderless.',
    why: 'Only a leader can announce a commit. If electing one depends on that announcement, the cluster is stuck.',
    harm: ['n2/status: needs 2', 'n3: learner'],
  },
  {
    ...PROMOTION,
    rule: 'learnersRefuse',
    title: 'Should a learner vote when it is asked?',
    learnt:
      'A server votes without checking its own configuration. It may have been promoted without knowing.',
    schedule: [...PROMOTION.schedule, during(275, 310, cut(['n1'], ['n3']))],
    before: [onIntervention('cut-275', 'The link between n1 and n3 fails.', 'n1~n3'), ...PROMOTION.before],
    right: [
      onNote(
        'n3',
        'voteGranted',
        { candidate: 'n2' },
        'n3 has missed its promotion. It votes for n2 anyway.',
      ),
      N2_WINS,
    ],
    wrong: [
      onNote(
        'n3',
        'voteRefused',
        { candidate: 'n2', why: 'believesLearner' },
        'n3 has missed its promotion, and refuses the vote that n2 needs.',
      ),
    ],
    conclusion: 'A learner that refuses to vote can block every election.',
    why: 'The promotion committed without n3. Only a new leader can tell n3 about it, and electing one takes n3’s vote.',
    harm: ['n2/status: needs 2', 'n3: learner'],
  },
  {
    rule: 'removedCountsItself',
    title: 'Does a leader that removes itself still count?',
    learnt:
      'A leader that removes itself leads until the change is committed, but does not count its own copy.',
    topology: withSpares(2, 0, 1),
    schedule: [during(245, 340, cut(['n1'], ['n2'])), at(250, adminRequest('remove', 'n1'))],
    durationMs: 900,
    before: [
      onIntervention('cut-245', 'The link between n1 and n2 fails.', 'partition'),
      onNote(
        'n1',
        'configurationProposed',
        { index: 2 },
        'n1 appends its own removal. That leaves n2 as the only voter.',
      ),
    ],
    right: [
      onIntervention('heal-340', 'The link is restored.', 'n1~n2'),
      onNote('n2', 'appended', { index: 2 }, 'n2 stores the entry.'),
      onNote('n1', 'steppedDown', { why: 'removed' }, 'Only now is it committed, and n1 steps down.'),
      onNote('n2', 'elected', {}, 'n2 elects itself.'),
    ],
    wrong: [
      onNote(
        'n1',
        'steppedDown',
        { why: 'removed' },
        'n1 commits the entry with its own copy alone, and steps down.',
      ),
      onNote(
        'n1',
        'voteRefused',
        { candidate: 'n2', why: 'logShorter' },
        'n2 lacks the entry, so it still needs n1’s vote. n1 refuses: its own log is longer.',
      ),
    ],
    conclusion: 'A removed leader that counts itself commits without a majority.',
    why: 'Future leaders are elected by the remaining voters. A copy on a server that is leaving protects nothing.',
    harm: ['n1/log: config', 'n2/log'],
  },
  {
    rule: 'staysJoint',
    title: 'Who finishes a joint change after a crash?',
    learnt: 'A leader that finds a joint configuration in its log finishes the change, whoever began it.',
    topology: withSpares(3, 2, 1),
    schedule: [
      at(250, tell('c1', { name: 'change', voters: 'n1, n4, n5' })),
      at(320, crash('n1')),
      at(460, timeout('n4')),
    ],
    durationMs: 800,
    before: [
      onIntervention('change-250', 'c1 asks to replace n2 and n3 with n4 and n5.', 'c1>n1: change voters'),
      onNote(
        'n1',
        'configurationProposed',
        { index: 3, why: 'entersJoint' },
        'n1 appends the joint configuration. Decisions now need majorities of both the old and new voters.',
      ),
      onIntervention('crash-320', 'n1 crashes.', 'n1: crashed'),
      onNote('n4', 'noop', { index: 4 }, 'n4 is elected by both majorities.'),
    ],
    right: [
      onNote(
        'n4',
        'configurationProposed',
        { index: 5, why: 'leavesJoint' },
        'n4 commits an entry of its own term, and appends the new configuration.',
      ),
      onNote('n4', 'committed', { index: 5 }, 'That is committed. n2 and n3 are no longer needed.'),
    ],
    wrong: [
      onNote(
        'n4',
        'committed',
        { index: 4 },
        'n4 commits an entry of its own term, but leaves the joint configuration in effect.',
      ),
    ],
    conclusion: 'Unless the next leader finishes it, a joint change never ends.',
    why: 'The leader that began the change is gone. Until someone appends the final configuration, the old servers cannot be switched off.',
    harm: 'n4/status: and 2 of',
  },
]
