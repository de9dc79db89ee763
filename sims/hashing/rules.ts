// The protocol rules that can be disabled. Each entry names the guarantee that is violated when the rule is off.

import { defineRules } from '../../src/kit/index.ts'

export const rules = defineRules([
  {
    id: 'byModulo',
    title: 'Places keys by hash modulo N',
    help: 'The sharding scheme is ignored. When a node joins or leaves, nearly all keys move.',
    breaks: 'leastMoved',
    paper: 'Karger et al., STOC 1997',
  },
  {
    id: 'oneToken',
    title: 'No virtual nodes',
    help: 'Each node has only one position on the ring, so some get far more keys than others.',
    breaks: 'fairShares',
    paper: 'Dynamo, SOSP 2007, §4.2',
  },
  {
    id: 'sameHosts',
    title: 'Ignores failure domains',
    help: 'The next nodes on the ring get the replicas, even if they are on one host.',
    breaks: 'apart',
    paper: 'Dynamo, SOSP 2007, §4.3',
  },
  {
    id: 'ignoresLid',
    title: 'Ignores the load limit',
    help: 'With bounded loads, a node at its limit still takes more keys.',
    breaks: 'loadBound',
    paper: 'Mirrokni et al., SODA 2018',
  },
  {
    id: 'forgetsDuringMove',
    title: 'Loses writes during rebalancing',
    help: 'Writes go only to the old owner of a moving key. The new owner copies the key once, and misses later writes.',
    breaks: 'noLostWrite',
    paper: 'Dynamo, SOSP 2007, §4.9',
  },
  {
    id: 'dropsEarly',
    title: 'Deletes a key before it has moved',
    help: 'The old owner deletes its copy before the new owner has the key.',
    breaks: 'noLostWrite',
    paper: 'Vertical Paxos, PODC 2009',
  },
  {
    id: 'settlesEarly',
    title: 'Ends rebalancing too early',
    help: 'The directory ends a move when the first node has its keys, not the last.',
    breaks: 'noLostWrite',
    paper: 'Vertical Paxos, PODC 2009',
  },
  {
    id: 'noForwarding',
    title: 'Serves keys that it does not own',
    help: 'A node does not forward a request for a key of another node. It answers from its own data.',
    breaks: 'freshReads',
    paper: 'Dynamo, SOSP 2007, §4.8',
  },
  {
    id: 'ignoresEpochs',
    title: 'Accepts outdated cluster maps',
    help: 'Replicas answer requests made with an old cluster map, so a quorum can mix the replicas of two maps.',
    breaks: 'freshReads',
    paper: 'Vertical Paxos, PODC 2009',
  },
  {
    id: 'oneIsEnough',
    title: 'One replica is enough',
    help: 'A read or a write is answered after one replica, whatever the settings require.',
    breaks: 'freshReads',
    paper: 'Dynamo, SOSP 2007, §4.5',
  },
  {
    id: 'answersBeforeSync',
    title: 'Acknowledges writes before fsync',
    help: 'A replica confirms a write before the disk sync. If it crashes then, the write is gone.',
    breaks: 'noLostWrite',
    paper: 'Gray and Reuter, ch. 1',
  },
  {
    id: 'announcesBeforeSync',
    title: 'Publishes a cluster map before fsync',
    help: 'If the directory crashes before the disk sync, it gives the same number to another cluster map.',
    breaks: 'oneOwner',
    paper: 'Vertical Paxos, PODC 2009',
  },
])
