// Lesson: a client posts a comment on the primary, reloads the page from a lagging replica, and does not see the
// comment. Reading from the primary fixes this, at the cost of more load on it.

import { count, guaranteesHold, MS, operation, read, withFields, write } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { appliedValueAt, completionWithValue, hasLoggedWrite, labeledTopology, requestOf } from './cluster.ts'
import { ending } from './readYourWritesEnding.ts'

const LAG_US = 800 * MS

export const reload = (story: Story) => operation(story, 'c1', 1)

export const readYourWrites: Scenario = {
  id: 'replication/read-your-writes',
  sim: 'replication',
  title: 'Where did my comment go?',
  blurb:
    'You post a comment, reload, and it is not there. The write worked, but the read went to a lagging replica.',
  question: 'Alice posts a comment and reloads. Why is it not there?',
  learnt: 'A read replica lags behind the primary. Users who read from it may not see their own writes.',
  minutes: 3,
  seed: '2',
  topology: labeledTopology(3, 1),
  unusedNodes: ['m'],
  unusedParts: ['epoch', 'lease'],
  settings: { acks: 'one', reads: 'anywhere', applyDelayUs: LAG_US },
  rules: [],
  interventions: [
    write('post', 200, 'c1', 'comment', 'hello'),
    read('reload', 300, 'c1', 'comment'),
    read('later', 1_500, 'c1', 'comment'),
  ],
  durationUs: 1_700 * MS,
  opensAt: (story) => story.at(190 * MS),
  press: { label: 'Post a comment', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.reads === 'anywhere' ? story.at(190 * MS) : null),
      say: 'A busy forum sends writes to its primary, and spreads reads over read replicas.',
      about: ['n1: primary', 'n2: replica', 'n3: replica'],
      why: 'Most sites serve far more reads than writes. The replicas have the data anyway, so they can take that load off the primary.',
    },
    {
      at: (story) => requestOf(story, 'post'),
      say: '{node} posts a comment at {server}.',
      about: 'c1>n1: hello',
      why: 'Only the primary accepts writes, so that they have a single order. Adding replicas therefore scales reads, but not writes.',
    },
    {
      at: (story) => {
        const done = completionWithValue(story, 'c1', 'hello')
        const delayUs = Number(story.settings.applyDelayUs)
        return done === null || delayUs === 0 ? null : withFields(done, { delayUs })
      },
      say: '{server} acknowledges the write. The replicas apply it {delayUs:ms} later, which is called replication lag.',
      about: ['n1/applied: hello', 'n2/log', 'n1>c1: OK'],
      why: 'The OK means that the write is safe in a replica’s log. Applying it to the data is a separate job, which falls behind on a busy replica.',
    },
    {
      at: (story) => requestOf(story, 'reload'),
      say: '{node} reloads the page. This read goes to {server}.',
      about: 'c1>{server}: read',
      why: 'A reload is a new request. It is routed like any other read, regardless of what Alice did before.',
    },
    {
      at: (story) =>
        story.first(
          'readHere',
          ({ node, row }) =>
            hasLoggedWrite(story, node, row, 'comment', 'hello') &&
            appliedValueAt(story, node, row, 'comment') === null,
        ),
      say: '{node} answers from its local copy. The comment is safe in its log, but has not been applied yet.',
      about: ['{node}/log: hello', '{node}/applied: no comment'],
      why: 'Reads see only applied data, so the comment will appear once the replica catches up. This makes the bug hard to reproduce: it is gone by the time someone looks.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (operation(story, 'c1', 0)?.outcome === 'ok' ? story.first('foundNothing') : null),
      say: 'Alice’s own comment is missing. This store does not guarantee read-your-writes consistency.',
      about: ['{server}>c1: not found', '{server}/applied: no comment', 'n1/applied: hello'],
      why: 'Read-your-writes consistency means that a user always sees their own changes. Nobody else would notice this delay, but Alice assumes that her post failed, and may post it again.',
      source: 'Terry et al., “Session Guarantees for Weakly Consistent Replicated Data”, 1994',
    },
  ],
  predict: {
    at: (story) => (operation(story, 'c1', 0)?.outcome === 'ok' ? requestOf(story, 'reload') : null),
    question: 'The comment was acknowledged. What does Alice see when she reads from {server}?',
    options: [
      {
        text: 'The comment',
        feedback: '{server} may have the comment in its log, but has not applied it yet.',
      },
      {
        text: 'Nothing',
        feedback: '{server} is lagging and returns only what it has applied.',
      },
      {
        text: 'It waits for the comment',
        feedback: 'Nothing in the request tells the replica that there is a write to wait for.',
      },
    ],
    answer: (story) => (reload(story)?.result === null && reload(story)?.outcome === 'ok' ? 1 : null),
  },
  contrast: {
    say: 'The same lag, but Alice reads from the primary',
    about: 'n1/applied',
    why: 'The comment was missing only on the replicas. The simplest fix is to ask the server that accepted it.',
    change: { settings: { reads: 'primary' } },
    claims: [
      guaranteesHold,
      {
        text: 'Alice sees her comment, although the replicas still lag',
        about: ['n1>c1: hello', 'n2/applied: no comment'],
        why: 'The primary applies a write before it acknowledges it. To limit its load, many sites send a user there only for a few seconds after a write.',
        holds: (story) => reload(story)?.result === 'hello',
      },
    ],
    tradeoff: {
      title: 'Replica reads can miss your own write. Primary reads add load to one server.',
      sides: [
        { name: 'Replica reads', chooseWhen: 'Users read what other people wrote.' },
        { name: 'Primary reads', chooseWhen: 'The user has just changed this data.' },
      ],
      pictureAt: (story) => reload(story)?.completedRow ?? null,
      rows: [
        (story) => count('Stale reads', story.count('staleRead')),
        (story) =>
          count(
            'Reloads served by the primary',
            story.count('read', ({ row }) => row < (reload(story)?.completedRow ?? 0)),
          ),
      ],
    },
  },
  ending,
}
