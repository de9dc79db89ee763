// How much data a disaster destroys for good, given the replicas, the snapshots and the log archive.

import { type Family, type Intervention, MS, pluralize, restart, tell } from '../../../../src/kit/index.ts'
import { measureRecovery } from '../../measure/ledger/restores.ts'
import type { LoadSystem, Story } from '../../system.ts'
import { isMostlySuccessful } from '../measure.ts'
import { sandboxWith } from './setup.ts'

export interface Variables {
  readonly disaster: 'dropTable' | 'primaryDisk' | 'allDisks'
  readonly hasReplica: boolean
  readonly snapshotS: number
  /** 0 if the log is not archived. */
  readonly archiveS: number
}

const FAILURE_S = 9.5
/** After the next archive run, and before the next snapshot. */
const RESTORE_MS = 10_200
const END_S = 11.9
const WINDOWS_S = [0.5, 1.5, 3.5]
const TOLERANCE_S = 0.1
const NOTHING = 'None'
const DISASTERS = {
  dropTable: 'someone runs DROP TABLE by mistake. The servers and any backup jobs keep running',
  primaryDisk: 'the primary’s disk is destroyed',
  allDisks: 'a fire destroys every database server',
}

const nameWindow = (seconds: number) => `The last ${seconds} s`
const failsOver = ({ disaster, hasReplica }: Variables) => disaster === 'primaryDisk' && hasReplica

export const backups: Family<Variables, LoadSystem> = {
  id: 'load/backups',
  version: 1,
  draw: (random) => ({
    disaster: random.pick(['dropTable', 'primaryDisk', 'allDisks']),
    hasReplica: random.pick([true, true, false]),
    snapshotS: random.pick([4, 6, 6, 8]),
    archiveS: random.pick([0, 0, 1, 1, 2]),
  }),
  build(variables) {
    const { disaster, hasReplica, snapshotS, archiveS } = variables
    const options = [
      `snapshot-interval=${snapshotS}s`,
      ...(archiveS > 0 ? [`archive-interval=${archiveS}s`] : []),
      ...(hasReplica ? ['replication=sync', 'replicas=1'] : []),
    ]
    return {
      ...sandboxWith(`
        users: users [rate=4/s, arrivals=evenly-spaced, writes=100%, keys=10000]
        db: database [${options.join(', ')}, service-time=1ms, distribution=constant]
        users -> db [timeout=200ms]`),
      change: { add: listEvents(variables) },
      askMs: FAILURE_S * 1000 - 1,
      endMs: END_S * 1000,
      given: `The database has ${hasReplica ? 'one synchronous replica' : 'no replica'}. Since 0 s, it has sent a snapshot off site every ${snapshotS} s${archiveS > 0 ? `, and its log every ${archiveS} s` : '. It does not archive its log'}.`,
      script: [
        `At ${FAILURE_S} s, ${DISASTERS[disaster]}.`,
        'After 10 s, the team recovers as much as it can.',
      ],
      question: 'Which acknowledged writes are lost for good?',
      options: [NOTHING, ...WINDOWS_S.map(nameWindow)],
      reason: explain(variables),
    }
  },
  premise: (story, variables) =>
    isMostlySuccessful(story, END_S - 0.5, END_S, 1) &&
    (failsOver(variables) || findWindowS(story) !== undefined),
  measure(story, { lostWrites }) {
    const recovery = story.first('restoreEnds') ? 'The restore' : 'The failover to the replica'
    if (lostWrites === 0) return { answer: NOTHING, says: `${recovery} kept every acknowledged write.` }
    const windowS = findWindowS(story)!
    return {
      answer: nameWindow(windowS),
      says: `${recovery} lost ${pluralize(lostWrites!, 'acknowledged write')}, from the last ${windowS} s.`,
    }
  },
}

function listEvents(variables: Variables): Intervention[] {
  const servers = variables.hasReplica ? ['db-1', 'db-2'] : ['db']
  const failureMs = FAILURE_S * 1000
  const wipe = (node: string): Intervention => ({
    id: `wipe-${node}`,
    atUs: failureMs * MS,
    do: { kind: 'crash', node, loseDisk: true },
  })
  if (failsOver(variables)) return [wipe(servers[0]!)]
  const restore = tell('restore', RESTORE_MS, 'db-backup', { name: 'restore' })
  if (variables.disaster === 'dropTable')
    return [tell('drop', failureMs, servers[0]!, { name: 'dropTable' }), restore]
  return [
    ...servers.flatMap((node) => [wipe(node), restart(`replace-${node}`, RESTORE_MS - 10, node)]),
    restore,
  ]
}

/** The restore's data loss window, if it is zero or one of the options. */
function findWindowS(story: Story): number | undefined {
  const rpoS = (measureRecovery(story)?.rpoUs ?? Number.NaN) / (1000 * MS)
  return [0, ...WINDOWS_S].find((windowS) => Math.abs(rpoS - windowS) < TOLERANCE_S)
}

function explain(variables: Variables): string {
  const { disaster, hasReplica, snapshotS, archiveS } = variables
  if (failsOver(variables))
    return 'A synchronous replica has every acknowledged write, so a failover is enough. Backups are for disasters that reach every copy.'
  const isDrop = disaster === 'dropTable'
  const cause = isDrop
    ? `The table is gone${hasReplica ? ' from the replica too' : ''}`
    : `No server’s disk is left`
  if (isDrop && archiveS > 0)
    return `${cause}, but the log survives and the archive catches up. Point-in-time recovery replays it on the snapshot, up to just before the mistake.`
  const intervalS = archiveS || snapshotS
  const lastS = FAILURE_S - (FAILURE_S % intervalS)
  return `${cause}, so the recovery point is the last ${archiveS > 0 ? 'archived log segment' : 'snapshot'}, at ${lastS} s. The worst case, which your RPO must allow, is the whole ${intervalS} s interval.`
}
