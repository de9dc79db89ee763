// SWIM's guarantees, and the rules that can be disabled. Section numbers refer to Das, Gupta and Motivala 2002.
// Accuracy is not guaranteed, because no failure detector can tell a slow member from a crashed one.

import { defineGuarantees, defineRules } from '../../src/kit/index.ts'
import type { GossipSettings } from './settings.ts'

export const invariants = defineGuarantees([
  {
    id: 'completeness',
    title: 'Every member learns of a crash',
    formal: 'Strong completeness',
    paper: 'Das et al. 2002, §4.3',
    fields: ['observer', 'member', 'status', 'waitedUs'],
    broken:
      '{observer} has listed the crashed {member} as {status} for {waitedUs:ms}, longer than detection can take',
  },
  {
    id: 'recovery',
    title: 'A false alarm gets corrected',
    formal: 'Eventual convergence',
    paper: 'Das et al. 2002, §4.2',
    fields: ['observer', 'member', 'status', 'waitedUs'],
    broken:
      '{observer} has listed the running {member} as {status} for {waitedUs:ms}, although the network is healthy',
    unless: ({ lossProbability }: GossipSettings) =>
      Number(lossProbability) > 0 ? 'the correction may be lost' : null,
  },
  {
    id: 'newestWins',
    title: 'Old gossip never overrides newer',
    formal: 'Monotonic membership',
    paper: 'Das et al. 2002, §4.2',
    fields: ['observer', 'member', 'earlier', 'status'],
    broken: '{observer} listed {member} as {earlier}, and outdated gossip changed that to {status}',
  },
])

export const rules = defineRules([
  {
    id: 'acksForTarget',
    title: 'Helpers ack without pinging the target',
    help: 'A member answers an indirect probe itself, so a crashed target keeps looking alive.',
    breaks: 'completeness',
    paper: 'Das et al. 2002, §3.1',
  },
  {
    id: 'keepsIncarnation',
    title: 'Refutes without a new incarnation number',
    help: 'A suspect announces that it is alive under its old number, which cannot override the suspicion.',
    breaks: 'recovery',
    paper: 'Das et al. 2002, §4.2',
  },
  {
    id: 'lastUpdateWins',
    title: 'Believes whichever update arrives last',
    help: 'A member ignores incarnation numbers, so delayed gossip can revive a dead member or accuse a healthy one.',
    breaks: 'newestWins',
    paper: 'Das et al. 2002, §4.2',
  },
  {
    id: 'neverContactsDead',
    title: 'Never contacts a dead member again',
    help: 'After a long partition each side believes the other is dead, so the cluster stays split when the network heals.',
    breaks: 'recovery',
    paper: 'Serf, gossip protocol',
  },
])
