// The endings of the core lessons: their controls, interview questions and follow-up experiments.

import type { Scenario } from '../system.ts'
import { finalFileValue, lostUpdate, MS, nodeCommand, noteAbout, PAUSE_MS, waitUs } from './cluster.ts'
import { fencedWrites, increments } from './tradeoffs.ts'

type Ending = NonNullable<Scenario['ending']>

export const twoHoldersEnding: Ending = {
  control: {
    label: 'Lease duration',
    prompt: 'Lengthen the lease until it outlasts the pause. What does that cost Worker B?',
    options: [200, 400, 600, 1000, 2000].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { settings: { ttlUs: ms * MS } },
    })),
    initial: 1,
    measure: increments,
    result: (story) => ({
      row: story.last('stores')!.row,
      about: [`file/file: ${finalFileValue(story)}`, 'file/status'],
      say: `Worker B waited ${Math.round(waitUs(story, 'w2')! / MS)} ms for the lock. ${lostUpdate(story, 'w1') ? 'The lease expired during the pause, and an update was lost.' : 'The lease outlasted this pause, so both updates count.'}`,
    }),
  },
  question:
    'Does a distributed lock with a time to live (TTL) guarantee that only one worker writes at a time?',
  answer: [
    'No, a holder can pause past its TTL and then write while another worker holds the lock.',
    'A longer TTL makes that rarer, but slows recovery from a crash, and pauses have no upper bound.',
    'If correctness depends on the lock, I have the storage reject stale writes with a fencing token or a version check.',
  ],
  followUp: {
    question: 'What if a background thread keeps renewing the lease?',
    change: { settings: { renews: true } },
    steps: [
      {
        at: (story) => story.intervention('pause'),
        say: 'Worker A now has a timer that renews its lease. But the pause freezes the whole process, including that timer.',
        about: ['w1', 'lock/lease'],
        why: 'Renewal runs in the same process as the work. A stop-the-world pause halts every application thread.',
      },
      {
        at: (story) => story.first('runsOut'),
        say: 'No renewal arrives, so the lease expires anyway.',
        about: ['lock/status: free', 'w1/lease: expired'],
        hidesOtherMessages: true,
        why: 'The lock server only sees messages. A holder that cannot renew looks dead.',
      },
      {
        at: (story) => noteAbout(story, 'stores', 'w2'),
        say: 'Worker B takes the lock and writes 1.',
        about: ['w2>file: write 1', 'file/file: 1'],
        why: 'Worker B has a valid lease. It cannot know that Worker A still intends to write.',
        hidesOtherMessages: true,
      },
      {
        at: (story) => lostUpdate(story, 'w1'),
        say: 'Worker A resumes and writes before it learns that its lease is gone. Worker B’s update is lost again.',
        about: ['w1>file: token 33', 'file/status: lost'],
        why: 'A failed renewal takes a round trip to discover. By then the write has been sent.',
        hidesOtherMessages: true,
      },
    ],
    answer:
      'Renewal lets a healthy worker run a long job on a short lease. It cannot protect against a pause.',
  },
}

export const fencingTokenEnding: Ending = {
  control: {
    label: 'Pause length',
    prompt: 'Change how long Worker A is paused. When does the storage have to reject its write?',
    options: [100, 200, 300, 500, 700, 900].map((ms) => ({
      label: `${ms} ms`,
      value: ms,
      change: { without: ['resume'], add: [nodeCommand('wake', PAUSE_MS + ms, 'resume', 'w1')] },
    })),
    measure: fencedWrites,
    result(story) {
      const rejected = story.first('refusesToken')
      const { row, fields } = rejected ?? noteAbout(story, 'stores', 'w1')!
      const highest = story.node('file', row, 'storage').disk.token
      return {
        row,
        about: [`file/highest token: ${highest}`, 'file>w1'],
        say: `The storage has seen token ${highest}, so it ${rejected ? 'rejects' : 'accepts'} Worker A’s write with token ${fields.token}. The counter later reaches ${finalFileValue(story)}.`,
      }
    },
  },
  question: 'How do you stop a worker that has lost its lock from corrupting data?',
  answer: [
    'The lock service issues an increasing token with every grant, and the worker sends it with every request.',
    'The storage durably records the highest token and rejects lower ones, atomically with the write.',
    'This needs no clocks, but it only protects resources that check the token.',
  ],
  followUp: {
    question: 'What if the storage keeps the highest token only in memory, and restarts?',
    change: {
      rules: ['forgetsToken'],
      add: [nodeCommand('crash', 750, 'crash', 'file'), nodeCommand('restart', 800, 'restart', 'file')],
    },
    steps: [
      {
        at: (story) => noteAbout(story, 'stores', 'w2'),
        say: 'While Worker A is paused, Worker B writes with token 34.',
        about: ['file/highest token: 34', 'w1/token: 33'],
        why: 'This number is the storage’s only evidence of a newer holder. Fencing works as long as it is remembered.',
      },
      {
        at: (story) => story.first('storageStarts'),
        say: 'The storage crashes and restarts. The file survives, but the highest token is back to 0.',
        about: ['file/highest token: 0', 'file/file: 1'],
        why: 'A crash erases memory. Every old token now looks new again.',
      },
      {
        at: (story) => lostUpdate(story, 'w1'),
        say: 'Worker A resumes, and the storage accepts token 33. Worker B’s update is lost.',
        about: ['w1>file: token 33', 'file/status: lost'],
        why: 'The check still ran. It compared 33 with 0 instead of 34.',
        hidesOtherMessages: true,
      },
    ],
    answer: 'Fencing fails. The highest token must be as durable as the data that it protects.',
  },
}
