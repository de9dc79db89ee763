// Builds the connections: one per caller and callee, with the options from arrow labels and from components' brackets.

import { type Notice, note, ParseError, warning } from '../../../kit/topology/grammar.ts'
import { quoted } from '../../../kit/util/result.ts'
import type { Connection } from '../../design.ts'
import { isQueueKind, isRouterKind, type Kind } from '../../kinds.ts'
import { CALL_OPTIONS, CONSUMER_OPTIONS } from '../../options/calls.ts'
import { connectionOptions } from '../../options/catalog.ts'
import { matchOptions } from '../../options/match.ts'
import { checkRange, collectOptions, isDescription, type Setting, specFor, unknownAmong } from './brackets.ts'
import type { Mention } from './draft.ts'
import { type Fragment, slice, splitAtCommas } from './fragment.ts'
import type { ResolvedKind } from './inferKind.ts'
import { type Call, type Graph, hasExplicitKind, type Subject } from './subjects.ts'

/** Arrow label for a call that is made concurrently with the caller's previous call. */
export const PARALLEL = 'parallel'

/** Keys of the options that always apply to a component's incoming calls, wherever they are written. */
const ABOUT_CALLEE = ['optional', 'share', 'operations', 'sharedLimit']
/**
 * Spellings that applied to a component's incoming calls in grammar version 1. They keep that meaning for
 * compatibility.
 */
const GRAMMAR_1_SPELLING =
  /^(?:[\d.]+ ?\w+ timeout|\d+ tr(?:y|ies)|no jitter|tells no deadline|\d+ probes?|a breaker each|(?:backoff|budget|pool of|breaker at|breaker of|tries again after|hedge after) [\d.]+ ?[\wµ%]*)$/i

export function isCallSetting({ spec }: Setting): boolean {
  return CALL_OPTIONS.includes(spec) || CONSUMER_OPTIONS.includes(spec)
}

interface Builder {
  readonly calls: readonly Call[]
  readonly types: ReadonlyMap<Subject, ResolvedKind>
  readonly settings: ReadonlyMap<Call, Setting[]>
  readonly notices: Notice[]
}

export function buildConnections(
  graph: Graph,
  types: ReadonlyMap<Subject, ResolvedKind>,
  notices: Notice[],
): Connection[] {
  const calls = graph.calls.filter((call) => isCall(call, types, notices))
  const builder: Builder = { calls, types, notices, settings: new Map(calls.map((call) => [call, []])) }
  const brackets = [...types].flatMap(([subject, { kind, brackets: all }]) =>
    [...all].map(([mention, { settings }]) => ({ subject, kind, mention, settings })),
  )
  // Call options on the users component are only defaults, so apply them first and let other components' options
  // override them.
  for (const { subject, mention, settings } of brackets.sort(
    (a, b) => Number(b.kind === 'users') - Number(a.kind === 'users'),
  ))
    assign(subject, mention, settings.filter(isCallSetting), builder)
  const steps = new Map<Call, number>()
  for (const call of calls) {
    const previous = [...steps.keys()].findLast(({ from }) => from === call.from)
    steps.set(call, parseLabel(call, builder) && previous ? steps.get(previous)! : call.step)
  }
  const firsts = calls.filter(
    (call) => calls.find(({ from, to }) => from === call.from && to === call.to) === call,
  )
  return firsts.map((first) => {
    const { from, to } = first
    const same = calls.filter((call) => call.from === from && call.to === to)
    const settings = [
      ...same.flatMap((call) => builder.settings.get(call)!),
      ...impliedOperations(same, builder),
    ]
    return {
      from: from.name,
      to: to.name,
      step: steps.get(first)!,
      options: collectOptions(settings, to.name, notices),
    }
  })
}

function isCall({ from, to, callee }: Call, types: Builder['types'], notices: Notice[]): boolean {
  if (from === to) throw new ParseError(`${from.name} calls itself`, callee, `${from.name}-2`)
  if (types.get(to)!.kind !== 'users') return true
  notices.push(
    warning(
      `The arrow from ${from.name} to ${to.name} is ignored: responses need no arrow, and users take no calls.`,
      to.name,
    ),
  )
  return false
}

/** Applies the call options in a component's brackets to the component's incoming or outgoing calls. */
function assign(subject: Subject, mention: Mention, settings: readonly Setting[], builder: Builder): void {
  const { calls, types, notices } = builder
  const isModern = ({ spec, source }: Setting) =>
    !ABOUT_CALLEE.includes(spec.key) && !GRAMMAR_1_SPELLING.test(source.text.replace(/\s+/g, ' '))
  const isUndirected = settings.some(
    (setting) => !setting.direction && CALL_OPTIONS.includes(setting.spec) && isModern(setting),
  )
  for (const setting of settings) {
    const { spec, source } = setting
    const fits = (call: Call) => connectionOptions(types.get(call.from)!.kind).includes(spec)
    const incoming = calls.filter((call) => call.to === subject && fits(call))
    const outgoing = calls.filter((call) => call.from === subject && fits(call))
    const isGuessed =
      isUndirected &&
      !setting.direction &&
      !ABOUT_CALLEE.includes(spec.key) &&
      incoming.length > 0 &&
      outgoing.length > 0
    const direction =
      setting.direction ??
      (isGuessed
        ? guessDirection(subject, mention, source, incoming, builder)
        : incoming.length > 0
          ? 'incoming'
          : 'outgoing')
    const here = incoming.filter(({ callee }) => callee === mention)
    const targets = direction === 'outgoing' ? outgoing : here.length > 0 ? here : incoming
    if (targets.length === 0)
      throw new ParseError(
        `“${quoted(source.text)}” on ${subject.name} applies to no call. ${adviceFor(spec.key)}`,
        source,
        '',
      )
    const isConsumer = incoming.length === 0 && calls.some(({ to }) => to === subject)
    if (isGuessed || (isConsumer && !setting.direction))
      notices.push(
        note(
          `“${source.text}” applies to the calls that ${subject.name} ${direction === 'outgoing' ? 'makes' : 'receives'}.`,
          subject.name,
        ),
      )
    const isDefault = ({ source: other }: Setting, call: Call) =>
      types.get(call.from)!.kind === 'users' && other.from < source.from && !mention.options.includes(other)
    for (const call of targets) {
      const list = builder.settings.get(call)!
      list.splice(
        0,
        list.length,
        ...list.filter((other) => other.spec !== spec || !isDefault(other, call)),
        setting,
      )
    }
  }
}

function adviceFor(key: string): string {
  if (key === 'retries') return 'A queue retries jobs itself: give it “dead-letter after 3 attempts”'
  return key === 'commitUs' || key === 'extendUs'
    ? 'It needs a queue in front'
    : 'Connect the component first'
}

const FRONT: readonly Kind[] = ['users', 'balancer', 'limiter', 'cdn']

/**
 * Guesses whether a call option such as retries applies to a component's incoming or outgoing calls. On a balancer or
 * an entry-point service, the option applies to outgoing calls. On a downstream service, the option applies to incoming
 * calls if an arrow leads to this mention of the service, or else to outgoing calls if an arrow starts from the
 * mention. Throws if the mention has no adjacent arrow.
 */
function guessDirection(
  subject: Subject,
  mention: Mention,
  source: Fragment,
  incoming: readonly Call[],
  { types, calls }: Builder,
): 'incoming' | 'outgoing' {
  const { kind } = types.get(subject)!
  if (kind !== 'service') return isRouterKind(kind) ? 'outgoing' : 'incoming'
  if (incoming.every(({ from }) => FRONT.includes(types.get(from)!.kind))) return 'outgoing'
  if (incoming.some(({ callee }) => callee === mention)) return 'incoming'
  if (calls.some(({ caller }) => caller === mention)) return 'outgoing'
  const text = quoted(source.text)
  throw new ParseError(
    `“${text}” could apply to the calls that ${subject.name} receives or to those it makes. Write “incoming ${text}” or “outgoing ${text}”`,
    source,
    `incoming ${source.text}`,
  )
}

/** Adds the options in an arrow's label to the call's settings. Returns true if the label makes the call parallel. */
function parseLabel(call: Call, { types, settings, notices }: Builder): boolean {
  const { from, to, label, isStrict } = call
  const { kind } = types.get(from)!
  const specs = connectionOptions(kind)
  // Skip a leading step number, as in "2. query".
  const parts =
    label === null ? [] : splitAtCommas(slice(label, /^\d+(?:[.:] |$)/.exec(label.text)?.[0].length ?? 0))
  if (isQueueKind(kind) && call.policies.length > 0)
    throw new ParseError(
      `${from.name} delivers jobs, so a call policy cannot follow it. ${adviceFor('retries')}`,
      call.policies[0]!,
    )
  for (const source of [...parts.filter(({ text }) => text !== PARALLEL), ...call.policies]) {
    const matches = matchOptions(source.text, specs)?.map((match) => ({ ...match, source }))
    matches?.forEach(checkRange)
    if (matches !== undefined) settings.get(call)!.push(...matches)
    else if (
      call.policies.includes(source) ||
      (isStrict && operationOf(call) === null && !isDescription(source.text))
    )
      throw unknownAmong(source, `the arrow to ${to.name}`, specs, kind)
    else if (isStrict ? operationOf(call) === null : looksLikeSetting(source.text, kind, types.get(to)!.kind))
      notices.push(
        warning(
          `The label “${quoted(source.text)}” on the arrow from ${from.name} to ${to.name} is ignored: it is not an option of a call.`,
          from.name,
        ),
      )
  }
  return parts.some(({ text }) => text === PARALLEL || text === `in ${PARALLEL}`)
}

const BEHAVIOR =
  /(?:^|[^\p{L}\d])\d|fail|fall ?back|error|back ?up|stand ?by|passive|retr[yi]|time ?out|sticky|fan[ -]?out|broadcast|\b(?:all|each|only|if|when|cdc)\b/iu

/**
 * True if an arrow label looks like a setting. Most labels are only descriptions, but a label that looks like a setting
 * must not be dropped silently.
 */
function looksLikeSetting(label: string, from: Kind, to: Kind): boolean {
  return BEHAVIOR.test(label) || (/async|fire/i.test(label) && !isQueueKind(from) && !isQueueKind(to))
}

function operationOf({ label, to }: Call): 'reads' | 'writes' | null {
  const named = hasExplicitKind(to) ? '' : (/^(?:read|write)-/i.exec(to.name)?.[0] ?? '')
  const [isRead, isWrite] = [/\b(?:reads?|quer(?:y|ies)|GET)\b/i, /\b(?:writes?|commands?|POST|PUT)\b/i].map(
    (word) => word.test(label?.text ?? named),
  )
  return isRead === isWrite ? null : isRead ? 'reads' : 'writes'
}

/**
 * Infers a reads-only or writes-only setting from "read" or "write" in a label or component name. This applies only if
 * the caller has both a read call and a write call and states no traffic percentages. A lone "write" is just a
 * description.
 */
function impliedOperations(same: readonly Call[], { calls, types, settings, notices }: Builder): Setting[] {
  const [{ from, to, label, callee }] = same as [Call]
  const operation = operationOf(same[0]!)
  const isCache = (call: Call) => types.get(call.to)!.kind === 'cache'
  const isOther = (call: Call) =>
    call.from === from &&
    call.to !== to &&
    !isCache(call) &&
    operationOf(call) === (operation === 'reads' ? 'writes' : 'reads')
  const hasShare = (call: Call) =>
    call.from === from && settings.get(call)!.some(({ spec }) => spec.key === 'share')
  if (
    operation === null ||
    calls.some(hasShare) ||
    same.length > 1 ||
    isCache(same[0]!) ||
    isQueueKind(types.get(from)!.kind) ||
    !calls.some(isOther)
  )
    return []
  notices.push(note(`${from.name} sends only ${operation} to ${to.name}.`, from.name))
  return [
    {
      spec: specFor('service', 'operations'),
      value: operation,
      source: label ?? { ...callee, text: operation },
    },
  ]
}
