// An account must not tell of a kind of fault that its run never had.

import { expect, test } from 'vitest'
import { formatExperiment, runExperiment } from './experiment.ts'

/** These faults delay messages, but drop none. */
const DELAYS = ['pause %', 'slow % 300', 'slowDisk % 1500', 'lag % 500']
const LOSS = /(was|were|is) (dropped|down|cut off)|ha[sd] crashed|cut link|one-way cut|lossy/

test.each([
  ['raft', 'n1', 'Alice'],
  ['paxos', 'p1', 'Alice'],
  ['leases', 'lock', 'c1'],
  ['replication', 'n1', 'Alice'],
  ['quorum', 'n1', 'Alice'],
  ['multileader', 'EU', 'c1'],
  ['transactions', 'k1', 'c1'],
  ['isolation', 'db', 'Alice'],
  ['events', 'w', 'c1'],
  ['kafka', 'b1', 'Alice'],
  ['hashing', 'A', 'c1'],
  ['gossip', 'n1', 'c1'],
])('%s does not describe a delay at %s or %s as a loss', async (system, ...nodes) => {
  for (const fault of nodes.flatMap((node) => DELAYS.map((each) => each.replace('%', node)))) {
    const text = await formatExperiment(await runExperiment(system, `2000 ${fault}; 6000 heal; 9000`))
    expect(text, fault).not.toMatch(LOSS)
  }
})
