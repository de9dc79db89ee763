// The register as the lab knows it: everything of this folder, put together.
//
// SKELETON: to make a system of your own, copy this folder and tests/sims/skeleton, change what is marked, and list
// the sim in src/app/systems.ts. This one is not listed: it is here to be copied.

import { forClients } from '../../src/sim/clientActions.ts'
import { withOwn } from '../../src/sim/cluster/own.ts'
import { defineSim, soleLeader } from '../../src/sim/define.ts'
import { client } from './client.ts'
import { own } from './own.ts'
import { picture } from './picture.ts'
import { invariants, observer, rules } from './promises.ts'
import { register } from './register.ts'
import { powerCut } from './scenarios.ts'
import { settings, swarm, traffic } from './settings.ts'
import { arrival, describe, lane, look, operation, words } from './words.ts'

export const sim = defineSim({
  // SKELETON: the name in links, and the card in the gallery.
  id: 'skeleton',
  title: 'A register',
  blurb: 'One server keeps one value. What it acknowledged is never lost.',
  sheet: {
    simulated: ['A disk whose syncs take time', 'Clients that retry with the same idempotency key'],
    simplified: ['One server, one value'],
    absent: ['Copies on other servers'],
  },
  processes: { register, client },
  servers: ['register'],
  settings,
  traffic,
  swarm,
  rules,
  invariants,
  observer,
  // SKELETON: what a person can tell a client, with a key for each.
  actions: forClients([
    {
      id: 'write',
      title: 'Write a new value',
      key: 'W',
      order: (_node, history) => ({ name: 'write', value: history.length + 1 }),
    },
    { id: 'read', title: 'Read', key: 'Q', order: () => ({ name: 'read' }) },
  ]),
  words,
  landmarks: { stored: 'commit', retries: 'client error' },
  leader: soleLeader('register'),
  describe,
  look,
  arrival,
  glyphs: ['follower', 'client'],
  symbols: { letters: { R: 'register', C: 'client' } },
  picture,
  whyNot: () => import('./whyNot.ts').then(({ whyNot }) => whyNot),
  waits: ['retry'],
  lane,
  operation,
  ...withOwn([powerCut], own),
})
