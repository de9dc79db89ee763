// Explains a duplicate write in terms of the retries, hedged requests and fallbacks that callers recorded for the same
// request.

import { boxPlan } from '../../../src/design/plan.ts'
import type { Resend, ResendCause } from '../parts/resends.ts'
import type { NodeView } from '../system.ts'
import { downstreamOf } from './design.ts'

export interface RecordedResend extends Pick<Resend, 'callee' | 'cause'> {
  readonly caller: NodeView
}

const MAX_CAUSES = 2
const ACTIONS: Readonly<Record<ResendCause, (callee: string) => string>> = {
  timeout: (callee) => `retried the call to ${callee} after a timeout`,
  error: (callee) => `retried the call to ${callee} after an error`,
  hedge: (callee) => `sent a hedged request to ${callee}`,
  fallback: (callee) => `bypassed ${callee} and resent a write that ${callee} had already forwarded`,
  redirect: (callee) => `resent the write to the new leader of ${callee}`,
}

/** Explains why a write was duplicated. `receiver` is the store or queue that accepted it twice. */
export function explainDuplicate(
  resends: readonly RecordedResend[],
  receiver: NodeView,
  nodes: readonly NodeView[],
): string {
  const { box } = boxPlan(receiver)
  const onPath = resends.filter((resend) => leadsTo(resend, box, nodes))
  // An attempt that got an error or a redirect usually had no effect, so the retry that followed it is blamed for the
  // duplicate only as a last resort.
  const uncertain = onPath.filter(({ cause }) => cause !== 'error' && cause !== 'redirect')
  const causes = (uncertain.length > 0 ? uncertain : onPath).map(
    ({ caller, callee, cause }) => `${caller.id} ${ACTIONS[cause](callee)}`,
  )
  const cause = [...new Set(causes)].slice(-MAX_CAUSES).join(', and ') || 'The network duplicated the request'
  return `${cause}. ${box} did not deduplicate it.`
}

function leadsTo({ caller, callee }: RecordedResend, box: string, nodes: readonly NodeView[]): boolean {
  const targets = boxPlan(caller).calls[callee]?.to ?? []
  return nodes
    .filter(({ id }) => targets.includes(id))
    .some((target) => [target, ...downstreamOf(target, nodes)].some((node) => boxPlan(node).box === box))
}
