// Lesson: a session token lets each client read its own writes, but guarantees nothing about other clients' writes.

import {
  clientRows,
  count,
  guaranteesHold,
  MS,
  operation,
  read,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { requestOf, topology } from './cluster.ts'

export const writersRead = (story: Story) => operation(story, 'c1', 1)

export const mineAndYours: Scenario = {
  id: 'replication/mine-and-yours',
  sim: 'replication',
  title: 'Is read-your-writes the same as strong consistency?',
  blurb: 'Each client sees its own writes, but another client can still read stale data.',
  question: 'c1 writes x=7 and tells c2 about it. What will c2 read?',
  learnt:
    '“Read your writes” covers only what the client itself has written. Linearizability covers the writes of all clients.',
  minutes: 3,
  after: 'replication/read-your-writes',
  seed: '6',
  topology: topology(3, 2),
  unusedNodes: ['m'],
  settings: { acks: 'one', reads: 'anywhere', session: 'token', applyDelayUs: 400 * MS },
  rules: [],
  interventions: [
    write('x5', 150, 'c2', 'x', 5),
    write('x7', 800, 'c1', 'x', 7),
    read('mine', 900, 'c1', 'x'),
    read('yours', 920, 'c2', 'x'),
  ],
  durationUs: 1_700 * MS,
  opensAt: (story) => story.intervention('x7'),
  press: { label: 'Write x=7', does: 'next' },
  beats: [
    {
      at: (story) => {
        const request = requestOf(story, 'x7')
        return request === null ? null : withFields(request, { delayUs: Number(story.settings.applyDelayUs) })
      },
      say: '{node} writes {key}={value} to {server}. The replicas apply each write {delayUs:ms} later.',
      about: '{node}>{server}: x=7',
    },
    {
      at: (story) => story.first('readWaits', ({ fields }) => fields.client === 'c1'),
      say: '{client}’s session token requires entry {seen}. {node} has only applied entry {applied}, so the read waits.',
      about: '{node}/status: read waits',
      why: 'The token is the highest log position that this client has seen. Answering from an earlier position would hide its own write.',
      show: 'log',
    },
    {
      at: (story) => story.first('staleRead', ({ fields }) => fields.client === 'c2'),
      say: '{client} reads the stale {reply}, because its own token does not require the new write.',
      about: 'n3>c2: stale',
      why: 'A token covers only one client’s history. The store does not know what clients tell each other.',
    },
    {
      at: (story) =>
        story.count('staleRead') > 0
          ? story.first(
              'completed',
              ({ node, fields }) => node === 'c1' && fields.result === 'readDone' && fields.value === 7,
            )
          : null,
      say: '{node} reads its own write, {key}={value}. c2 missed it, so the store is not linearizable.',
      about: ['c1/status: 7', 'c2/status: 5'],
    },
  ],
  predict: {
    at: (story) =>
      writersRead(story) !== null && operation(story, 'c1', 0)?.outcome === 'ok'
        ? requestOf(story, 'yours')
        : null,
    question: 'x=7 was acknowledged to c1. Now c2 reads x at {server}. What does it get?',
    options: [
      {
        text: '7: it was acknowledged before',
        feedback:
          'That would be linearizability. A session guarantee covers only what the client itself has seen.',
      },
      { text: '5', feedback: 'c2’s token is satisfied by 5. It says nothing about c1’s writes.' },
      {
        text: 'It waits',
        feedback: 'Only c1 waits. c2’s token does not require x=7.',
      },
    ],
    answer: (story) =>
      operation(story, 'c2', 1)?.result === 5 && story.settings.session === 'token' ? 1 : null,
  },
  contrast: {
    say: 'The same lag, with all reads at the primary',
    change: { settings: { reads: 'primary' } },
    claims: [
      guaranteesHold,
      {
        text: 'Both clients read the latest value, 7, but the primary now handles every read',
        about: ['n1>c1: 7', 'n1>c2: 7'],
        holds: (story) => writersRead(story)?.result === 7 && operation(story, 'c2', 1)?.result === 7,
      },
    ],
    tradeoff: {
      title: 'Session tokens cover your own writes. Primary reads cover everyone’s.',
      sides: [
        {
          name: 'Replica reads with tokens',
          chooseWhen: 'You need to offload reads, and users only need to see their own writes.',
        },
        { name: 'Primary reads', chooseWhen: 'Every client must see the latest write.' },
      ],
      rows: [
        clientRows.staleReads,
        (story) =>
          count(
            'Reads served by the primary',
            story.count('read') + story.count('readHere', ({ node }) => node === 'n1'),
          ),
      ],
    },
  },
}
