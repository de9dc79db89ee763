// This system's entries in the gallery, the courses and the glossary.

import { alive, type Catalog, diesAt, part, said, sent, still } from '../../src/kit/catalog/index.ts'

export const catalog: Catalog = {
  topic: {
    title: 'Paxos',
    sandboxId: 'paxos/sandbox-2',
    question: 'How do nodes agree without a leader?',
    order: 15,
    core: ['paxos/intro', 'paxos/adopt', 'paxos/dueling-proposers', 'paxos/power-failure'],
  },
  courses: [
    {
      id: 'paxos',
      title: 'Paxos',
      order: 25,
      says: 'How a value is chosen, why it stays chosen, and why real systems add a leader.',
      parts: [part('Single-decree Paxos', 'paxos', 'intro adopt dueling-proposers power-failure')],
    },
  ],
  glossary: [
    {
      title: 'Paxos',
      order: 15,
      terms: [
        {
          names: 'Paxos',
          says: 'A consensus protocol in two phases: a proposer collects promises from a majority of acceptors, then asks them to accept a value.',
          also: 'single-decree Paxos, Synod, proposer, acceptor, ballot, proposal number, write-once register',
          stories: 'paxos: intro, adopt, dueling-proposers, power-failure; transactions: paxos-commit',
        },
        {
          names: 'Multi-Paxos',
          says: 'Paxos with a stable leader, which runs phase 1 once and then needs one round trip per value.',
          also: 'stable leader, distinguished proposer, Paxos vs Raft',
          stories: 'paxos: intro, dueling-proposers; raft: intro',
        },
        {
          names: 'livelock, dueling proposers',
          says: 'Nodes keep working but undo each other’s progress, as when two proposers keep preempting each other with higher ballots.',
          also: '',
          stories: 'paxos: dueling-proposers; raft: split-vote',
        },
      ],
    },
  ],
  termStories: { consensus: ['paxos/intro', 'paxos/adopt'] },
  thumbnails: {
    intro: still(
      [alive('p'), alive('a'), alive('a')],
      [],
      [1, 2].flatMap((row) => [
        sent(0, row, 20, 40, 'vote', 1),
        sent(row, 0, 70, 40, 'granted', 1),
        sent(0, row, 130, 40, 'request', 1),
        sent(row, 0, 180, 40, 'reply', 1),
      ]),
      [said(0, 20, 'prepare', 1), said(0, 130, 'accept', 1)],
    ),
    adopt: still(
      [diesAt('p', 90), alive('a'), alive('p')],
      [],
      [
        sent(0, 1, 20, 35, 'request', 1),
        sent(2, 1, 100, 30, 'vote', 2),
        sent(1, 2, 140, 30, 'granted', 2),
        sent(2, 1, 190, 30, 'request', 2),
      ],
      [said(0, 20, 'x=1', 1), said(2, 205, 'x=1', 2)],
    ),
    'dueling-proposers': still(
      [alive('p'), alive('a'), alive('p')],
      [],
      [20, 140].flatMap((at) => [
        sent(0, 1, at, 25, 'vote', 1),
        sent(2, 1, at + 30, 25, 'vote', 2),
        sent(1, 0, at + 70, 25, 'refusal', 1),
      ]),
      [said(0, 20, '#1', 1), said(2, 66, '#2', 2), said(0, 140, '#3', 1), said(2, 186, '#4', 2)],
    ),
    'power-failure': still(
      [alive('p'), diesAt('a', 100, 170), diesAt('a', 100, 170)],
      [],
      [sent(0, 1, 20, 35, 'request', 1), sent(0, 2, 20, 35, 'request', 1)],
      [said(1, 185, 'x=1', 1), said(2, 185, 'x=1', 1)],
    ),
  },
}
