// Converts call policies that are written as components, as in "api -> circuit breaker -> db", into options of the
// call.

import { type Notice, note, ParseError } from '../../../kit/topology/grammar.ts'
import { CALL_OPTIONS } from '../../options/calls.ts'
import { matchOptions } from '../../options/match.ts'
import { type Fragment, splitAtCommas } from './fragment.ts'
import type { Call, Subject } from './subjects.ts'

interface Policy {
  readonly pattern: RegExp
  readonly key: string
  readonly word: string
  /** An example value for error messages. Set only if the policy has no default and so requires a value. */
  readonly example?: string
}

const policyNamePattern = (words: string) =>
  new RegExp(`^(?:${words})(?:-?\\d+|-(?:policy|logic|layer|middleware|pattern))?$`, 'i')

const POLICIES: readonly Policy[] = [
  {
    pattern: policyNamePattern('(?:.+-)?(?:circuit-?)?breakers?|hystrix'),
    key: 'breakerThreshold',
    word: 'circuit breaker',
  },
  { pattern: policyNamePattern('retry|retries|retrier'), key: 'retries', word: 'retries' },
  { pattern: policyNamePattern('timeouts?|deadline'), key: 'timeoutUs', word: 'timeout', example: '500ms' },
  {
    pattern: policyNamePattern('(?:.+-)?bulkheads?|connection-?pool'),
    key: 'poolSize',
    word: 'bulkhead',
    example: '10',
  },
  {
    pattern: policyNamePattern('hedge|hedging|hedged-requests'),
    key: 'hedgeUs',
    word: 'hedge after',
    example: '50ms',
  },
]

export function findPolicy(name: string): Policy | undefined {
  return POLICIES.find(({ pattern }) => pattern.test(name))
}

/**
 * Removes a policy pseudo-component from the call graph. Its callers are connected directly to its callees, and those
 * calls get the policy's options.
 */
export function foldPolicy(box: Subject, calls: readonly Call[], notices: Notice[]): Call[] {
  const { name, mentions } = box
  const policy = findPolicy(name)!
  const incoming = calls.filter(({ to }) => to === box)
  const outgoing = calls.filter(({ from }) => from === box)
  // In "a -> retry -> b; c -> retry -> d" each chain has its own instance of the policy.
  const isChained =
    incoming.every(({ callee }) => outgoing.some(({ caller }) => caller === callee)) &&
    outgoing.every(({ caller }) => incoming.some(({ callee }) => caller === callee))
  const exitsOf = ({ callee }: Call) => outgoing.filter(({ caller }) => !isChained || caller === callee)
  const isAmbiguous =
    incoming.some(({ from }) => from === box) || (!isChained && incoming.length > 1 && outgoing.length > 1)
  if (incoming.length === 0 || outgoing.length === 0 || isAmbiguous) {
    const option = `${policy.word} ${policy.example ?? ''}`.trim()
    throw new ParseError(
      `${name} is a policy of a call, so it needs a caller and a callee of its own. Put it on an arrow, as in “api -[${option}]-> db”, or write ${name}:service for a component`,
      mentions[0]!,
    )
  }
  return calls.flatMap((call) => {
    if (call.to !== box) return call.from === box ? [] : [call]
    return exitsOf(call).map((exit, _, [first]) => {
      notices.push(
        note(
          `${name} is read as an option of the call from ${call.from.name} to ${exit.to.name}.`,
          call.from.name,
        ),
      )
      const isOption = ({ text }: Fragment) => exit.isStrict || matchOptions(text, CALL_OPTIONS) !== null
      const second = call.label && exit.label ? splitAtCommas(exit.label).filter(isOption) : []
      const { label, isStrict } = call.label ? call : exit
      const hasValue = call.callee.count !== null || call.callee.options.length > 0
      const own = isChained && hasValue ? [call.callee] : mentions
      return {
        ...call,
        to: exit.to,
        callee: exit.callee,
        step: call.step + (exit.step - first!.step) / 1e6,
        label,
        isStrict,
        policies: [...call.policies, ...listOptions(policy, own), ...second, ...exit.policies],
      }
    })
  })
}

/**
 * Returns the call options given wherever the text mentions a policy. A bare value sets the policy's main option, as in
 * "3 retries" or "timeout (200ms)".
 */
function listOptions({ key, word, example }: Policy, mentions: Subject['mentions']): Fragment[] {
  const sets = (text: string) => matchOptions(text, CALL_OPTIONS)?.some(({ spec }) => spec.key === key)
  const options = mentions
    .flatMap((mention) => [
      ...(mention.count === null ? [] : [{ ...mention, text: String(mention.count) }]),
      ...mention.options,
    ])
    .map((option) =>
      matchOptions(`${word} ${option.text}`, CALL_OPTIONS)?.length === 1
        ? { ...option, text: `${word} ${option.text}` }
        : option,
    )
  const [first] = mentions
  if (options.some(({ text }) => sets(text))) return options
  if (example === undefined) return [{ ...first!, text: word }, ...options]
  const fixed = `${first!.name} (${example})`
  throw new ParseError(`${first!.name} needs a value, as in “${fixed}”`, first!, fixed)
}
