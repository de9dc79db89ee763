// Lesson: a client posts a comment on the primary, reloads the page from a lagging replica, and does not see the
// comment. A session token fixes this at the cost of a slower read.

import {
  clientRows,
  guaranteesHold,
  MS,
  operation,
  read,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { completionWithValue, requestOf, topology } from './cluster.ts'

const LAG_US = 800 * MS

const reload = (story: Story) => operation(story, 'c1', 1)
const waitUs = (story: Story) => (reload(story)?.completedUs ?? 0) - (reload(story)?.invokedUs ?? 0)

export const readYourWrites: Scenario = {
  id: 'replication/read-your-writes',
  sim: 'replication',
  title: 'Where did my comment go?',
  blurb:
    'You post a comment, reload, and it is not there. The write worked, but the read went to a lagging replica.',
  question: 'c1 posts a comment and reloads. Why is it not there?',
  learnt:
    'A read replica lags behind the primary. Without a session guarantee, clients may not see their own writes there.',
  minutes: 3,
  seed: '2',
  topology: topology(3, 1),
  settings: { acks: 'one', reads: 'anywhere', applyDelayUs: LAG_US },
  rules: [],
  interventions: [
    write('post', 200, 'c1', 'comment', 'hello'),
    read('reload', 300, 'c1', 'comment'),
    read('later', 1_500, 'c1', 'comment'),
  ],
  durationUs: 1_700 * MS,
  opensAt: (story) => story.intervention('post'),
  press: { label: 'Post a comment', does: 'next' },
  beats: [
    { at: (story) => requestOf(story, 'post'), say: '{node} posts a comment at {server}.' },
    {
      at: (story) => {
        const done = completionWithValue(story, 'c1', 'hello')
        const delayUs = Number(story.settings.applyDelayUs)
        return done === null || delayUs === 0 ? null : withFields(done, { delayUs })
      },
      say: '{server} acknowledges the write. The replicas apply it {delayUs:ms} later, which is called replication lag.',
    },
    {
      at: (story) => requestOf(story, 'reload'),
      say: '{node} reloads the page. This read goes to {server}.',
    },
    {
      at: (story) => (operation(story, 'c1', 0)?.outcome === 'ok' ? story.first('foundNothing') : null),
      say: '{server} has not applied the comment yet. This store does not guarantee read-your-writes consistency.',
    },
    {
      at: (story) =>
        story.count('foundNothing') > 0
          ? story.last('completed', ({ fields }) => fields.result === 'readDone')
          : null,
      say: 'A later read finds the comment at {server}. It was not lost.',
    },
  ],
  predict: {
    at: (story) => (operation(story, 'c1', 0)?.outcome === 'ok' ? requestOf(story, 'reload') : null),
    question: 'The comment was acknowledged. What does c1 see when it reads from {server}?',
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
        feedback: 'That needs a session token, and c1 does not send one.',
      },
    ],
    answer: (story) => (reload(story)?.result === null && reload(story)?.outcome === 'ok' ? 1 : null),
  },
  contrast: {
    say: 'The same lag, but c1 sends a session token with the position of its last write',
    change: { settings: { session: 'token' } },
    claims: [
      guaranteesHold,
      {
        text: 'The replica holds the read until it catches up, so c1 sees its comment',
        holds: (story) => reload(story)?.result === 'hello',
      },
      { text: 'The read takes over 500 ms', holds: (story) => waitUs(story) > 500 * MS },
    ],
    tradeoff: {
      title: 'A session token trades a stale read for a slower one.',
      sides: [
        { name: 'No session token', chooseWhen: 'Users rarely read what they just wrote.' },
        { name: 'Session token', chooseWhen: 'Users must see their own changes.' },
      ],
      rows: [clientRows.staleReads, requestLatencyRow('Reload latency', 'c1', 1)],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'c1 does not find its own comment', holds: (story) => reload(story)?.result === null },
    { text: 'It is answered at once', holds: (story) => waitUs(story) < 40 * MS },
    {
      text: 'The answer is known to be stale, against read your writes',
      holds: (story) => story.count('staleRead') === 1,
    },
  ],
}
