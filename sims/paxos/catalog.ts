// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'

export const catalog: Catalog = {
  chapter: 'Consensus and coordination',
  topic: {
    title: 'Paxos',
    sandboxId: 'paxos/sandbox-2',
    order: 15,
  },
  families: [{ id: 'paxos/value', title: 'Paxos ballots', lessons: ['paxos/intro'] }],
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
}
