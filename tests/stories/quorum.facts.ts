// What the stories of quorums say, step by step.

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
import { operation } from '../../src/kit/index.ts'
import { always, type Facts, guaranteesHold, required } from './facts.ts'
import {
  copy,
  holders,
  isCut,
  isOver,
  isPending,
  isRefused,
  isRepaired,
  isSame,
  isTold,
  isTwoOfThree,
  isWritten,
  latest,
  needed,
  reads,
  said,
  usesVersions,
} from './quorumMoments.ts'

const COPIES = ['n1', 'n2', 'n3']

export const facts: Facts = {
  'quorum/anti-entropy': {
    steps: [
      (m) =>
        ['w', 'x', 'y', 'z'].every((key) => {
          const values = m.story.nodes
            .filter(({ process }) => process === 'replica')
            .map(({ id }) => copy(m, id, key))
            .filter((value) => value !== null)
          return values.length === 3 && new Set(values).size === 1
        }),
      (m) => !m.node('n3').up,
      (m) =>
        isWritten(m) &&
        copy(m, 'n3', 'x') === 1 &&
        m.story.nodes.every(({ id, process }) => process !== 'replica' || m.node(id).disk.hints.length === 0),
      required((m) => m.node('n3').up && copy(m, 'n3', 'x') === 1),
      always,
      (m) =>
        String(copy(m, m.told.node!, 'x')) === String(said(m, 1)) &&
        m.story.count('stored', ({ params }) => params[2] === 'exchange' && params[0] !== 'x') === 0,
      (m) =>
        ['w', 'x', 'y', 'z'].every(
          (key) =>
            [copy(m, m.told.node!, key), copy(m, String(said(m, 0)), key)].includes(null) ||
            isSame(copy(m, m.told.node!, key), copy(m, String(said(m, 0)), key)),
        ),
    ],
    question: (m) => copy(m, 'n3', 'x') === 1 && m.story.history.every(({ f }) => f !== 'read'),
    feedback: [
      always,
      (m) => copy(m, 'n3', 'x') === 1,
      (m) => m.story.violations.every(({ invariant }) => invariant !== 'converges'),
    ],
    atEnd: {
      guaranteesHold,
      'n3 gets x=2 by anti-entropy': ({ story }) =>
        firstNoteAt(story, 'stored', 'n3', antiEntropy.RESTART_US)?.fields.why === 'exchange',
      'Only x was exchanged': ({ story }) =>
        story.count('stored', ({ fields }) => fields.why === 'exchange') === 1,
    },
  },
  'quorum/conflict-at-heal': {
    steps: [
      (m) => holders(m, 'y', ['milk']).length > 0,
      (m) => isCut(m, 'c1', 'n3') && isCut(m, 'c2', 'n1'),
      (m) => isOver(m, m.told.node!, 'ok') && isSame(latest(m, 'c2')?.value, ['bread', 'milk']),
      (m) =>
        isOver(m, m.told.node!, 'ok') &&
        isSame(latest(m, 'c1')?.value, ['eggs', 'milk']) &&
        m.story.history.some(({ client, outcome }) => client === 'c2' && outcome === 'ok'),
      always,
      (m) => m.node(m.told.node!).disk.data.y.length === said(m, 2),
      (m) => isPending(m, m.told.node!) || latest(m, m.told.node!)?.completedRow === m.row,
      required((m) => isTold(m, 'c3', ['bread', 'eggs', 'milk'])),
    ],
    question: (m) =>
      holders(m, 'y', ['bread', 'milk']).length > 0 && holders(m, 'y', ['eggs', 'milk']).length > 0,
    feedback: [
      always,
      ({ story }) => story.settings.conflicts === 'client',
      ({ story }) => story.settings.conflicts !== 'lww',
    ],
    atEnd: {
      guaranteesHold,
      'Both shoppers get an OK before the partition heals': ({ story }) =>
        ['c1', 'c2'].every((id) => {
          const { outcome, completedUs } = operation(story, id) ?? {}
          return outcome === 'ok' && (completedUs ?? conflictAtHeal.HEAL_US) < conflictAtHeal.HEAL_US
        }),
      'c3 first gets two carts': ({ story }) => firstNoteAt(story, 'merges', 'c3')?.fields.count === 2,
      'Every replica has the merged cart': ({ story }) =>
        conflictAtHeal.COPIES.every((id) => conflictAtHeal.isUnion(finalValueAt(story, id, 'y'))),
    },
  },
  'quorum/effect-before-cause': {
    steps: [
      (m) => m.story.intervention('skew')! <= m.row,
      isWritten,
      reads,
      (m) =>
        isPending(m, 'c2') &&
        String(latest(m, 'c2')?.value) === String(said(m, 2)) &&
        holders(m, 'x', Number(said(m, 1))).length > 0,
      (m) => isWritten(m) && holders(m, 'x', 2).length >= needed(m, 'w') && usesVersions(m),
      reads,
    ],
    question: (m) => isPending(m, 'c2') && latest(m, 'c2')?.value === 2,
    feedback: [usesVersions, usesVersions, always],
    atEnd: {
      guaranteesHold,
      'c2 reads 2': ({ story }) => effectBeforeCause.readBack(story)?.result === 2,
      'All replicas have 2': ({ story }) => COPIES.every((id) => finalValueAt(story, id, 'x') === 2),
    },
  },
  'quorum/new-then-old': {
    steps: [
      (m) =>
        isPending(m, String(said(m, 0))) &&
        String(latest(m, 'c1')?.value) === String(said(m, 3)) &&
        said(m, 2) === needed(m, 'w'),
      (m) => reads(m) && isPending(m, 'c1') && latest(m, 'c1')?.value === 2,
      (m) => isPending(m, String(said(m, 0))) && isPending(m, 'c1') && said(m, 2) === needed(m, 'r'),
      required((m) => reads(m) && latest(m, 'c2')?.result === 2 && copy(m, 'n3', 'x') === 1),
      (m) => String(copy(m, m.told.node!, 'x')) === String(said(m, 1)),
      (m) => isWritten(m) && holders(m, 'x', 2).length >= 2,
    ],
    question: (m) => latest(m, 'c2')?.result === 2 && isPending(m, 'c3'),
    feedback: [
      (m) => holders(m, 'x', 2).length === 1,
      (m) => isPending(m, 'c1'),
      (m) => holders(m, 'x', 1).length >= 2,
    ],
    atEnd: {
      'c3, who asks after that, reads 1': ({ story }) => newThenOld.secondRead(story)?.result === 1,
      'c2 had its answer before c3 asked': ({ story }) =>
        (newThenOld.firstRead(story)?.completedUs ?? 1e12) < (newThenOld.secondRead(story)?.invokedUs ?? 0),
      'The write was not acknowledged until both had read': ({ story }) =>
        (operation(story, 'c1')?.completedUs ?? 0) > (newThenOld.secondRead(story)?.completedUs ?? 1e12),
      'Nothing that was promised broke: a quorum sees every finished write': ({ story }) =>
        story.violations.length === 0,
    },
  },
  'quorum/not-uptime': {
    steps: [
      (m) => isSame(holders(m, 'x', 1), ['n1', 'n2', 'n3']),
      (m) => isCut(m, 'n1', 'n2') && isCut(m, 'c1', 'n2'),
      ({ operations }) =>
        operations.every(({ outcome }) => outcome === 'ok' || outcome === 'pending') && operations.length > 5,
      (m) => isRefused(m) && m.node(String(said(m, 0))).up && copy(m, String(said(m, 0)), 'x') === 1,
      required((m) => {
        const done = m.operations.filter(({ outcome }) => outcome !== 'pending')
        return (
          done.length === said(m, 1) && done.filter(({ outcome }) => outcome === 'ok').length === said(m, 0)
        )
      }),
    ],
    question: (m) =>
      copy(m, 'n1', 'x') === 1 &&
      m.story.history.some(({ client, invokedRow }) => client === 'c1' && invokedRow > m.row),
    feedback: [
      ({ story }) => story.history.every(({ f }) => f === 'read'),
      ({ story }) => story.history.some(({ client, outcome }) => client === 'c1' && outcome === 'fail'),
    ],
    atEnd: {
      guaranteesHold,
      'All other requests are answered: 50 of 51': ({ story }) =>
        notUptime.countSucceeded(story) === 2 * notUptime.READS &&
        notUptime.completedOperations(story).length === 2 * notUptime.READS + 1,
    },
  },
  'quorum/cap-intro': {
    steps: [
      ({ story }) =>
        story.nodes.filter(({ process }) => process === 'replica').length === 3 && story.settings.n === 3,
      (m) => isOver(m, 'Bob', 'ok') && holders(m, 'x', 1).length === 3,
      (m) => isTold(m, 'Alice', 1) && holders(m, 'x', 2).length === 0,
      (m) => isCut(m, 'n2', 'n1') && isCut(m, 'Alice', 'n2'),
      (m) => isOver(m, 'Bob', 'ok') && isSame(holders(m, 'x', 2), ['n2', 'n3']) && isCut(m, 'n2', 'n1'),
      (m) =>
        isPending(m, 'Alice') &&
        m.node('Alice').memory.coordinator === 'n1' &&
        isCut(m, 'n1', 'n2') &&
        isCut(m, 'n1', 'n3'),
      (m) => isTold(m, 'Alice', 1) && latest(m, 'Bob').outcome === 'ok' && latest(m, 'Bob').value === 2,
    ],
    question: (m) => m.story.settings.whenCutOff === 'answer' && isPending(m, 'Alice'),
    feedback: [
      (m) => copy(m, 'n1', 'x') === 1 && holders(m, 'x', 2).length > 0,
      (m) => isCut(m, 'n2', 'n1') && isCut(m, 'n3', 'n1'),
    ],
    takeaway: ({ story }) =>
      story.history.every(({ outcome }) => outcome === 'ok') && story.truth.wrong.length > 0,
    followUp: [
      (m) => isOver(m, 'Bob', 'ok') && isSame(holders(m, 'x', 2), ['n2', 'n3']),
      (m) => isOver(m, 'Alice', 'ok') && copy(m, 'n1', 'x') === 3 && copy(m, 'n2', 'x') === 2,
      (m) =>
        isTold(m, 'Alice', 2) &&
        holders(m, 'x', 2).length === 3 &&
        m.story.truth.wrong.some(({ word }) => word === 'lost'),
    ],
    atEnd: {
      guaranteesHold,
      'Every request succeeds': ({ story: { history } }) => history.every(({ outcome }) => outcome === 'ok'),
      'Alice reads a stale value': ({ story }) =>
        capIntro.partitionedRead(story)?.result === 1 && story.truth.wrong.length === 1,
    },
  },
  'quorum/fast-or-consistent': {
    steps: [
      (m) => isTwoOfThree(m) && holders(m, 'x', 1).length === 3,
      (m) => isPending(m, 'c1') && holders(m, 'x', 2).length === 0,
      (m) => said(m, 2) === needed(m, 'w'),
      (m) =>
        isWritten(m) && holders(m, 'x', 2).length >= 2 && m.atUs - m.operations[0]!.invokedUs === said(m, 3),
      (m) => latest(m, 'c1')?.f === 'read' && said(m, 2) === needed(m, 'r'),
      (m) => isSame(holders(m, 'x', 2), ['n1', 'n2']) && isPending(m, 'c1'),
      (m) => isTold(m, 'c1', 2) && holders(m, 'x', 2).length >= 2,
    ],
    question: isTwoOfThree,
    feedback: [(m) => holders(m, 'x', 1).length <= 1, (m) => holders(m, 'x', 2).length >= 2],
    followUp: [
      (m) => isSame(holders(m, 'x', 2), ['n1']) && isCut(m, 'n1', 'n2'),
      (m) => isOver(m, 'c1', 'unknown') && copy(m, 'n1', 'x') === 2,
      (m) => isTold(m, 'c1', 2),
    ],
    atEnd: {
      guaranteesHold,
      'Alice reads her own write': ({ story }) => fastOrConsistent.readBack(story)?.result === 2,
    },
  },
  'quorum/read-repair': {
    steps: [
      (m) => holders(m, 'x', 1).length === 3 && m.story.settings.hints === false,
      (m) => !m.node('n3').up,
      (m) => isWritten(m) && copy(m, 'n3', 'x') === 1,
      (m) => m.node('n3').up && copy(m, 'n3', 'x') === 1,
      (m) => isPending(m, String(said(m, 0))) && said(m, 2) === needed(m, 'r'),
      (m) => holders(m, 'x', Number(said(m, 3))).length > 0 && Number(said(m, 2)) < Number(said(m, 3)),
      (m) =>
        String(copy(m, m.told.node!, 'x')) === String(said(m, 1)) &&
        m.operations.some(({ f }) => f === 'read'),
    ],
    question: (m) => isPending(m, 'c2') && copy(m, 'n3', 'x') === 1,
    feedback: [isRepaired, isRepaired, always],
    atEnd: {
      guaranteesHold,
      'c2 reads 2': ({ story }) => operation(story, 'c2')?.result === 2,
      'n3 has x=1 until the read': ({ story }) =>
        firstNoteAt(story, 'stored', 'n3', readRepair.RESTART_US, ({ fields }) => fields.why !== 'repair') ===
        null,
      'n3 is repaired, and has x=2': ({ story }) =>
        firstNoteAt(story, 'stored', 'n3', readRepair.RESTART_US)?.fields.why === 'repair' &&
        finalValueAt(story, 'n3', 'x') === 2,
    },
  },
  'quorum/sloppy-quorum': {
    steps: [
      (m) => isSame(holders(m, 'x', 1), ['n1', 'n2', 'n3']) && isTwoOfThree(m),
      (m) => isCut(m, 'n1', 'n3') && isCut(m, 'n3', 'n2'),
      (m) => isCut(m, m.told.node!, String(said(m, 0))) && m.node(String(said(m, 1))).up,
      (m) => isWritten(m) && copy(m, 'n3', 'x') === 2 && copy(m, 'n1', 'x') !== 2 && copy(m, 'n2', 'x') !== 2,
      (m) => reads(m) && copy(m, 'n1', 'x') === 1 && copy(m, 'n2', 'x') === 1,
      always,
      (m) => copy(m, String(said(m, 0)), String(said(m, 1))) !== null,
      reads,
    ],
    question: (m) =>
      latest(m, 'c1')?.outcome === 'ok' &&
      m.story.history.some(({ client, invokedRow }) => client === 'c2' && invokedRow > m.row),
    feedback: [isTwoOfThree, isTwoOfThree, (m) => copy(m, 'n1', 'x') !== null && copy(m, 'n2', 'x') !== null],
    followUp: [
      (m) => !m.node('n4').up && !m.node('n5').up && isSame(holders(m, 'x', 2), ['n3']),
      (m) => m.story.count('hintHome') === 0,
      (m) => holders(m, 'x', 2).length === 3,
    ],
    atEnd: {
      guaranteesHold,
      'x=2 is acknowledged before Bob asks': ({ story }) =>
        (operation(story, 'c1')?.completedUs ?? 1e12) < (sloppyQuorum.staleRead(story)?.invokedUs ?? 0) &&
        operation(story, 'c1')?.outcome === 'ok',
      'Bob reads 1': ({ story }) => sloppyQuorum.staleRead(story)?.result === 1,
      'After the partition the hints are handed over, and Bob reads 2': ({ story }) =>
        story.count('hintHome') > 0 && operation(story, 'c2', 1)?.result === 2,
      'In the end all three replicas have 2, and no hint is left': ({ story }) =>
        ['n1', 'n2', 'n3'].every((id) => finalValueAt(story, id, 'x') === 2) &&
        story.nodes.every(({ process, disk }) => process !== 'replica' || disk.hints.length === 0),
    },
  },
  'quorum/two-operations': {
    steps: [
      (m) => isSame(holders(m, 'x', 1), ['n1', 'n2', 'n3']),
      (m) => isCut(m, 'n1', 'n2') && isCut(m, 'c1', 'n2'),
      (m) => isWritten(m) && holders(m, 'x', 2).length === 2,
      (m) => reads(m) && latest(m, 'c1')?.level === 'one' && holders(m, 'x', 2).length > 0,
      (m) => isPending(m, 'c1') && latest(m, 'c1')?.level === 'quorum',
      isRefused,
      always,
      required((m) => reads(m) && latest(m, 'c1')?.level === 'quorum'),
    ],
    question: (m) => isPending(m, 'c1') && latest(m, 'c1')?.level === 'quorum' && isCut(m, 'n1', 'n2'),
    feedback: [
      (m) => isCut(m, 'n1', 'n2'),
      (m) => holders(m, 'x', 2).length >= 2,
      (m) => m.operations.some(({ client, outcome }) => client === 'c1' && outcome === 'ok'),
    ],
    atEnd: {
      guaranteesHold,
      'The read at level ONE reads 1': ({ story }) => twoOperations.quickRead(story)?.result === 1,
      'x=2 had been acknowledged before that': ({ story }) => {
        const done = operation(story, 'c2', 1)
        return done?.outcome === 'ok' && done.completedUs! < (twoOperations.quickRead(story)?.invokedUs ?? 0)
      },
      'After the partition it reads 2': ({ story }) => twoOperations.lateRead(story)?.result === 2,
    },
  },
}
