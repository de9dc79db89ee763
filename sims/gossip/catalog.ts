// This system's entries on the Learn page and in the glossary.

import type { Catalog } from '../../src/kit/catalog/index.ts'

export const catalog: Catalog = {
  chapter: 'Consensus and coordination',
  topic: {
    title: 'Gossip and failure detection',
    sandbox: 'Gossip (SWIM)',
    order: 85,
  },
  families: [
    {
      id: 'gossip/suspicion',
      title: 'Failure detection',
      lessons: ['gossip/slow-or-dead', 'gossip/intro-2'],
    },
  ],
  glossary: [
    {
      title: 'Membership',
      order: 75,
      terms: [
        {
          names: 'gossip',
          says: 'Nodes spread updates by periodically exchanging them with a few random peers.',
          also: 'gossip protocol, epidemic protocol, dissemination, piggybacking',
          stories: 'gossip: intro, broken-link; quorum: anti-entropy',
        },
        {
          names: 'SWIM',
          says: 'A membership protocol: each member probes one peer per period, asks others to double-check, and piggybacks the results on its probes.',
          also: 'memberlist, Serf, indirect probe, ping-req, group membership',
          stories: 'gossip: intro, broken-link, slow-or-dead',
        },
        {
          names: 'failure detector',
          says: 'The component that guesses which nodes have crashed. A shorter timeout detects crashes sooner, but causes more false positives.',
          also: 'suspicion, slow or dead, flapping',
          stories: 'gossip: slow-or-dead, broken-link, intro',
        },
        {
          names: 'incarnation number',
          says: 'A counter that only the member itself raises, to refute a suspicion. Gossip with a higher number overrides older gossip.',
          also: 'refutation',
          stories: 'gossip: slow-or-dead',
        },
        {
          names: 'service discovery, service registry',
          says: 'How a client finds the current instances of a service. The registry, and any cached copy of it, lags behind crashes.',
          also: 'stale registry, Eureka, DNS TTL',
          stories: 'gossip: stale-registry',
        },
      ],
    },
  ],
  successors: { 'gossip/intro': 'gossip/intro-2' },
  termStories: { 'failure-detection': ['gossip/slow-or-dead', 'gossip/broken-link'] },
}
