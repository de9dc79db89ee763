// Explains a higher latency by requests that did not go straight to the server that answered them.

import type { Success, Wait } from './findings.ts'
import { identifyRequest } from './requestStory.ts'

export function describeRedirect(wait: Wait): string | undefined {
  const first = wait.attempts.findRedirect()
  return (
    first &&
    `${identifyRequest(wait, true)} first went to ${first.server}, which redirected it to ${first.redirect}.`
  )
}

/** Undefined unless several `answers` needed more than one server, and none did in the rerun without the action. */
export function describeDetours(
  answers: readonly Success[],
  inRerun: readonly Success[],
): string | undefined {
  const isRetried = ({ wait, row }: Success) => wait?.attempts.hasFailedOver(row)
  const retried = answers.filter(isRetried)
  if (retried.length < 2 || inRerun.some(isRetried)) return undefined
  const { wait, row } = retried[0]!
  const [first, last] = [wait!.startRow, row].map((at) => wait!.attempts.latestAt(at)[0]?.server)
  const example =
    first && first !== last
      ? ` For example, ${identifyRequest(wait!, true)} first went to ${first}, and its client had to retry at ${last}.`
      : ''
  return `In that time, ${retried.length} of ${answers.length} answered requests went to more than one server.${example}`
}
