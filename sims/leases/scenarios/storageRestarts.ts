// Lesson: the storage uses the newest fencing token to reject old holders. The storage can crash, so that token must be
// on disk, like the file itself.

import type { Scenario } from '../system.ts'
import {
  add,
  breaks,
  faultOnHolder,
  MS,
  nodeCommand,
  noteAbout,
  STEADY_LATENCY,
  topology,
} from './cluster.ts'
import { fencedWrites, increments } from './tradeoffs.ts'

const RESUME_MS = 900
const FIRST_TOKEN = 33

export const storageRestarts: Scenario = {
  id: 'leases/storage-restarts',
  sim: 'leases',
  title: 'If the storage restarts, does it still reject an old holder?',
  blurb: 'The storage accepts token 34 and restarts. Then the holder of token 33 resumes.',
  question: 'w1 writes with token 33 just after the storage restarts. Is it rejected?',
  learnt:
    'The newest fencing token belongs on disk, with the data. Otherwise a restart lets an old lock holder write.',
  minutes: 3,
  after: 'leases/fencing-token',
  seed: '1',
  topology: topology(2),
  settings: { ...STEADY_LATENCY, renews: false, checksClock: false },
  rules: [],
  interventions: [
    add('add1', 50, 'c1'),
    nodeCommand('pause', 130, 'pause', 'w1'),
    add('add2', 200, 'c2'),
    nodeCommand('crash', 750, 'crash', 'file'),
    nodeCommand('back', 800, 'restart', 'file'),
    nodeCommand('resume', RESUME_MS, 'resume', 'w1'),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.intervention('pause'),
  press: {
    label: 'Continue while w1 is paused',
    does: 'next',
    when: (story) => faultOnHolder(story, 'pause', 'w1') !== null,
  },
  beats: [
    {
      at: (story) => faultOnHolder(story, 'pause', 'w1'),
      say: '{node} holds the lock with token {token}, and is paused.',
      about: 'w1/token: {token}',
    },
    {
      at: (story) => noteAbout(story, 'stores', 'w2'),
      say: 'w1’s lease has expired. {worker} has read the file with token {token}, and writes {value}.',
      about: ['file/highest token: {token}', 'file/file: {value}'],
    },
    {
      at: (story) => story.intervention('crash'),
      say: 'The storage crashes, and loses what it had in memory.',
      about: 'file',
    },
    {
      at: (story) => story.first('storageStarts', ({ fields }) => fields.token > FIRST_TOKEN),
      say: 'The storage restarts, and recovers the value {value} and the newest token, {token}, from disk.',
      about: ['file/highest token: {token}', 'file/file: {value}'],
      why: 'The storage synced the token to disk before it replied. A crash therefore cannot erase it.',
    },
    {
      at: (story) =>
        (noteAbout(story, 'stores', 'w2')?.atUs ?? RESUME_MS * MS) < RESUME_MS * MS
          ? faultOnHolder(story, 'resume', 'w1')
          : null,
      say: '{node} resumes, with a value it computed before w2’s write.',
      about: 'w1/read',
    },
    {
      at: (story) => noteAbout(story, 'refusesToken', 'w1'),
      say: '{worker} writes with token {token}. The storage still knows token {newest}, and rejects the write.',
      about: ['file/highest token: {newest}', 'w1>file: {token}'],
      why: 'An old holder can return at any time. The highest token must last as long as the data does.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.last('finishes', ({ fields }) => fields.value === 2),
      say: '{node} has acquired the lock again and read the new value. The file holds {value}: both updates count.',
      about: 'file/file: {value}',
    },
  ],
  predict: {
    at: (story) => faultOnHolder(story, 'resume', 'w1'),
    question: 'The storage has restarted, and no worker has used it since. Does it accept w1’s write?',
    options: [
      {
        text: 'Yes: it has forgotten w2’s token',
        feedback: 'That would happen if it had kept the token only in memory.',
      },
      {
        text: 'No: it has a newer token on its disk',
        feedback: 'The token was on disk before w2 got a response, both for its read and for its write.',
      },
    ],
    answer: (story) => (noteAbout(story, 'refusesToken', 'w1') === null ? null : 1),
  },
  contrast: {
    say: 'Now the storage keeps the newest token only in memory',
    change: { rules: ['forgetsToken'] },
    claims: [
      {
        ...breaks('noStaleWrite', 'the storage forgot token 34 and accepts token 33'),
        about: ['file/highest token: 33', 'file/accepted writes'],
      },
      { ...breaks('noLostUpdate', 'w2’s update is lost'), about: 'file/status: lost' },
    ],
    tradeoff: {
      title: 'Fencing works only if the newest token survives a restart.',
      sides: [{ name: 'Token on disk' }, { name: 'Token in memory' }],
      rows: [increments, fencedWrites],
    },
  },
}
