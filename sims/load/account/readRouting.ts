// Explains why reads keep going to a replica that answers too late.

import { type AccountView, canTalk, faultsDuring } from '../../../src/kit/index.ts'
import { listOutOfSync, listShards, managerOf, memberSetTitle } from '../database/status.ts'
import type { LoadSystem } from '../system.ts'
import type { Hop } from './openCalls.ts'

/** A suffix that says why a replica outside the replica set still gets calls. Empty for any other server. */
export function explainReadRouting(
  view: AccountView<LoadSystem>,
  { caller, server: { id }, sentUs }: Hop,
): string {
  const { nodes } = view
  const plan = listShards(nodes).find((shard) => shard.plan.members.includes(id))?.plan
  if (plan?.settings.reads !== 'anywhere' || !listOutOfSync(nodes, plan).includes(id)) return ''
  const primary = managerOf(nodes, plan)?.inSync?.[0]
  const others = plan.members.filter((each) => each !== id && each !== primary)
  const routing = `. ${id} was out of the ${memberSetTitle(plan)}, but ${caller} reads from any replica that answers its probes, however late`
  return others.length > 0 && others.every((each) => !canTalk(faultsDuring(view, sentUs), caller, each))
    ? `${routing}. By then, ${primary} was the primary, and ${id} was the only read replica that ${caller} could reach`
    : routing
}
