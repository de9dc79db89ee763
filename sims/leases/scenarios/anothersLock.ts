// Lesson: a late release frees a lock that another worker now holds, because the server does not compare tokens (a
// plain DEL in Redis).

import type { Scenario, Story } from '../system.ts'
import {
  add,
  believesItHoldsLock,
  bothCounted,
  enforceRule,
  faultOnHolder,
  guaranteesHold,
  incrementRequestBeat,
  MS,
  nodeCommand,
  noteAbout,
  STEADY_LATENCY,
  topology,
} from './cluster.ts'
import { increments, occurrences, wastedWork } from './tradeoffs.ts'

const RESUME_MS = 600

export const countWrongReleases = (story: Story) => story.count('deletes')

export const anothersLock: Scenario = {
  id: 'leases/anothers-lock',
  sim: 'leases',
  title: 'What if you release a lock you no longer hold?',
  blurb: 'A worker releases its lock late, and the lock server does not check who holds it.',
  question: 'w1 releases a lock that it has lost without knowing. What happens to w2, which holds it now?',
  learnt:
    'A lock server must compare tokens when a lock is released. Otherwise an old holder can release the new holder’s lock.',
  minutes: 4,
  after: 'leases/fencing-token',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, renews: false, checksClock: false, workUs: 200 * MS },
  rules: ['releasesAnothers'],
  interventions: [
    add('add1', 50, 'c1'),
    nodeCommand('pause', 130, 'pause', 'w1'),
    add('add2', 200, 'c2'),
    nodeCommand('resume', RESUME_MS, 'resume', 'w1'),
  ],
  durationUs: 1_600 * MS,
  opensAt: (story) => story.intervention('add1'),
  press: { label: 'Increment the counter', does: 'next' },
  beats: [
    incrementRequestBeat,
    {
      at: (story) => faultOnHolder(story, 'pause', 'w1'),
      say: '{node} holds the lock with token {token}, and is paused.',
      about: 'w1/token: {token}',
    },
    {
      at: (story) =>
        story.first('holds', ({ node, row }) => node === 'w2' && believesItHoldsLock(story, 'w1', row)),
      say: 'w1’s lease has expired. {node} acquires the lock with token {token}, and starts working.',
      about: 'w2/token: {token}',
    },
    {
      at: (story) => noteAbout(story, 'isFenced', 'w1'),
      say: '{node} resumes, but the storage has seen token {newest} and rejects its write. {node} then releases the lock.',
      about: ['file/highest token: {newest}', 'file>w1'],
    },
    {
      at: (story) => story.first('deletes', ({ fields }) => fields.worker === 'w1' && fields.holder === 'w2'),
      say: 'The lock server does not check the token, so {worker}’s release takes the lock away from {holder}.',
      about: ['w1>lock', 'lock/holder', 'w2/token'],
      why: 'An unconditional release deletes whichever lease exists. By now, that lease belongs to another worker.',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        story.first(
          'holds',
          ({ node, row }) => node === 'w1' && believesItHoldsLock(story, 'w2', row),
          RESUME_MS * MS,
        ),
      say: '{node} acquires the lock with token {token}, while w2 is still working. Both believe that they hold it.',
      about: ['w1/token: {token}', 'w2/token'],
    },
    {
      at: (story) => noteAbout(story, 'isFenced', 'w2'),
      say: '{node} is rejected because of token {newest}, although it was never paused. Its work is wasted.',
      about: 'file>w2: {newest}',
      why: 'Fencing keeps the data correct by rejecting the lower token. It cannot tell that the newer grant was a mistake.',
      hidesOtherMessages: true,
    },
  ],
  predict: {
    at: (story) => noteAbout(story, 'isFenced', 'w1'),
    question: 'w1 sends a release, but w2 holds the lock now. What does the lock server do?',
    options: [
      {
        text: 'It ignores the release: the lock is not w1’s',
        feedback: 'That would require checking the token, which this server does not do.',
      },
      {
        text: 'It releases w2’s lock',
        feedback: 'This server does not check tokens, so any release frees the lock.',
      },
    ],
    answer: (story) => (countWrongReleases(story) > 0 ? 1 : null),
  },
  contrast: {
    say: 'Now the lock server checks the token on every release',
    change: { add: [enforceRule('releasesAnothers')] },
    claims: [
      guaranteesHold,
      { ...bothCounted, text: 'w2 was not interrupted, and the counter reaches 2', about: 'file/file: 2' },
      {
        text: 'w1’s token is out of date, so its release is ignored and w2 keeps the lock',
        about: ['lock/holder: w2', 'w1>lock'],
        holds: (story) => story.count('notYours') > 0 && noteAbout(story, 'isFenced', 'w2') === null,
      },
    ],
    tradeoff: {
      title: 'An unchecked release frees someone else’s lock.',
      sides: [{ name: 'Unchecked release' }, { name: 'Release checks the token' }],
      rows: [occurrences('Locks taken from their holder', 'deletes'), wastedWork, increments],
    },
  },
}
