// What holds on every seed in the lessons of quorum.facts.ts.

import * as antiEntropy from '../../sims/quorum/scenarios/antiEntropy.ts'
import * as capIntro from '../../sims/quorum/scenarios/capIntro.ts'
import * as conflictAtHeal from '../../sims/quorum/scenarios/conflictAtHeal.ts'
import * as effectBeforeCause from '../../sims/quorum/scenarios/effectBeforeCause.ts'
import * as fastOrConsistent from '../../sims/quorum/scenarios/fastOrConsistent.ts'
import * as newThenOld from '../../sims/quorum/scenarios/newThenOld.ts'
import * as notUptime from '../../sims/quorum/scenarios/notUptime.ts'
import * as readRepair from '../../sims/quorum/scenarios/readRepair.ts'
import * as sloppyQuorum from '../../sims/quorum/scenarios/sloppyQuorum.ts'
import { finalValueAt, firstNoteAt } from '../../sims/quorum/scenarios/store.ts'
import * as twoOperations from '../../sims/quorum/scenarios/twoOperations.ts'
import { guaranteesHold, operation } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

const COPIES = ['n1', 'n2', 'n3']

export const claims: Claims = {
  'quorum/anti-entropy': [
    guaranteesHold,
    {
      text: 'n3 gets x=2 by anti-entropy',
      holds: (story) => firstNoteAt(story, 'stored', 'n3', antiEntropy.RESTART_US)?.fields.why === 'exchange',
    },
    { text: 'Nobody has read x', holds: (story) => story.history.every(({ f }) => f !== 'read') },
    {
      text: 'Only x was exchanged',
      holds: (story) => story.count('stored', ({ fields }) => fields.why === 'exchange') === 1,
    },
  ],
  'quorum/conflict-at-heal': [
    guaranteesHold,
    {
      text: 'Both shoppers get an OK before the partition heals',
      holds: (story) =>
        ['c1', 'c2'].every((id) => {
          const { outcome, completedUs } = operation(story, id) ?? {}
          return outcome === 'ok' && (completedUs ?? conflictAtHeal.HEAL_US) < conflictAtHeal.HEAL_US
        }),
    },
    {
      text: 'c3 first gets two carts',
      holds: (story) => firstNoteAt(story, 'merges', 'c3')?.fields.count === 2,
    },
    { text: 'In the end the cart has bread, eggs and milk', holds: showsSteps('quorum/conflict-at-heal', 7) },
    {
      text: 'and so has every replica',
      holds: (story) =>
        conflictAtHeal.COPIES.every((id) => conflictAtHeal.isUnion(finalValueAt(story, id, 'y'))),
    },
  ],
  'quorum/effect-before-cause': [
    guaranteesHold,
    { text: 'c2 reads 2', holds: (story) => effectBeforeCause.readBack(story)?.result === 2 },
    {
      text: 'All replicas have 2',
      holds: (story) => COPIES.every((id) => finalValueAt(story, id, 'x') === 2),
    },
  ],
  'quorum/new-then-old': [
    { text: 'c2 reads 2', holds: (story) => newThenOld.firstRead(story)?.result === 2 },
    {
      text: 'c3, who asks after that, reads 1',
      holds: (story) => newThenOld.secondRead(story)?.result === 1,
    },
    {
      text: 'c2 had its answer before c3 asked',
      holds: (story) =>
        (newThenOld.firstRead(story)?.completedUs ?? 1e12) < (newThenOld.secondRead(story)?.invokedUs ?? 0),
    },
    {
      text: 'The write was not acknowledged until both had read',
      holds: (story) =>
        (operation(story, 'c1')?.completedUs ?? 0) > (newThenOld.secondRead(story)?.completedUs ?? 1e12),
    },
    {
      text: 'Nothing that was promised broke: a quorum sees every finished write',
      holds: (story) => story.violations.length === 0,
    },
  ],
  'quorum/not-uptime': [
    guaranteesHold,
    { text: 'c1 is refused', holds: showsSteps('quorum/not-uptime', 4) },
    {
      text: 'All other requests are answered: 50 of 51',
      holds: (story) =>
        notUptime.countSucceeded(story) === 2 * notUptime.READS &&
        notUptime.completedOperations(story).length === 2 * notUptime.READS + 1,
    },
  ],
  'quorum/cap-intro': [
    guaranteesHold,
    {
      text: 'Every request succeeds',
      holds: ({ history }) => history.every(({ outcome }) => outcome === 'ok'),
    },
    {
      text: 'Alice reads a stale value',
      holds: (story) => capIntro.partitionedRead(story)?.result === 1 && story.truth.wrong.length === 1,
    },
  ],
  'quorum/fast-or-consistent': [
    guaranteesHold,
    { text: 'Alice reads her own write', holds: (story) => fastOrConsistent.readBack(story)?.result === 2 },
  ],
  'quorum/read-repair': [
    guaranteesHold,
    { text: 'c2 reads 2', holds: (story) => operation(story, 'c2')?.result === 2 },
    {
      text: 'n3 has x=1 until the read',
      holds: (story) =>
        firstNoteAt(story, 'stored', 'n3', readRepair.RESTART_US, ({ fields }) => fields.why !== 'repair') ===
        null,
    },
    {
      text: 'n3 is repaired, and has x=2',
      holds: (story) =>
        firstNoteAt(story, 'stored', 'n3', readRepair.RESTART_US)?.fields.why === 'repair' &&
        finalValueAt(story, 'n3', 'x') === 2,
    },
  ],
  'quorum/sloppy-quorum': [
    guaranteesHold,
    {
      text: 'x=2 is acknowledged before Bob asks',
      holds: (story) =>
        (operation(story, 'c1')?.completedUs ?? 1e12) < (sloppyQuorum.staleRead(story)?.invokedUs ?? 0) &&
        operation(story, 'c1')?.outcome === 'ok',
    },
    { text: 'Bob reads 1', holds: (story) => sloppyQuorum.staleRead(story)?.result === 1 },
    {
      text: 'After the partition the hints are handed over, and Bob reads 2',
      holds: (story) => story.count('hintHome') > 0 && operation(story, 'c2', 1)?.result === 2,
    },
    {
      text: 'In the end all three replicas have 2, and no hint is left',
      holds: (story) =>
        ['n1', 'n2', 'n3'].every((id) => finalValueAt(story, id, 'x') === 2) &&
        story.nodes.every(({ process, disk }) => process !== 'replica' || disk.hints.length === 0),
    },
  ],
  'quorum/two-operations': [
    guaranteesHold,
    { text: 'The read at level ONE reads 1', holds: (story) => twoOperations.quickRead(story)?.result === 1 },
    {
      text: 'x=2 had been acknowledged before that',
      holds: (story) => {
        const done = operation(story, 'c2', 1)
        return done?.outcome === 'ok' && done.completedUs! < (twoOperations.quickRead(story)?.invokedUs ?? 0)
      },
    },
    { text: 'The read at level QUORUM is refused', holds: showsSteps('quorum/two-operations', 7) },
    { text: 'After the partition it reads 2', holds: (story) => twoOperations.lateRead(story)?.result === 2 },
  ],
}
