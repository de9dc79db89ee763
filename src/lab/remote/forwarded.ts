// The `Lab` methods that the client forwards to the session under the same name. Their signatures come from `Lab`, so
// the compiler rejects a listed method if the session's method has different arguments or a different result. The
// compiler also rejects any `Lab` method that is neither listed here nor implemented in the client.

import type { LabState } from '../session/state.ts'
import type { Verb, Verbs } from './host.ts'
import type { Lab } from './lab.ts'

type Shared = keyof Lab & Verb
type ResultOf<K extends Shared> = Awaited<ReturnType<Lab[K]>>
/**
 * The signature that the session's method must have. If the `Lab` method resolves to the new state, the session's
 * method may return anything.
 */
type Implementation<K extends Shared> = (
  ...args: Parameters<Lab[K]>
) => ResultOf<K> extends LabState ? unknown : ResultOf<K> | Promise<ResultOf<K>>
type Forwardable = { [K in Shared]: Verbs[K] extends Implementation<K> ? K : never }[Shared]
type Command = { [K in Forwardable]: ResultOf<K> extends LabState ? K : never }[Forwardable]
type Query = Exclude<Forwardable, Command>

/** Commands that move the playhead or change the run. They cancel a `runUntil` in progress. */
export const MOVES = [
  'seek',
  'inject',
  'injectAll',
  'editSandbox',
  'editInterventions',
  'setInterventions',
  'branch',
  'compare',
  'removeBranch',
  'undo',
  'redo',
  'setSeed',
  'setLine',
  'setDesign',
  'setLoad',
  'setCode',
  'setAtStart',
  'contrast',
  'openTrial',
  'openRerun',
  'rehearse',
  'practise',
  'tryFix',
] as const satisfies readonly Command[]

/** Commands that leave the playhead and the run as they are. */
export const UPDATES = [
  'renameBranch',
  'seeAs',
  'predict',
  'setCanvas',
  'setDraft',
  'keep',
  'setPresenting',
  'setStory',
  'saveAccountAsStory',
] as const satisfies readonly Command[]

/**
 * Queries resolve to a value. If the worker stops, pending queries wait for the replacement worker, whereas pending
 * commands are dropped.
 */
export const QUERIES = [
  'account',
  'candidateFile',
  'challenge',
  'charts',
  'checkLine',
  'checkSource',
  'describeDesign',
  'describeWork',
  'diagram',
  'export',
  'feed',
  'findKeyEvent',
  'fingerprint',
  'importDesign',
  'judge',
  'lessonLength',
  'link',
  'listChallenges',
  'loads',
  'measureTrial',
  'menu',
  'moment',
  'outcome',
  'placing',
  'practice',
  'priceDesign',
  'probe',
  'puzzleGoals',
  'puzzleLink',
  'resolveDesign',
  'receipt',
  'request',
  'vitals',
  'rerun',
  'sandbox',
  'script',
  'tradeoff',
  'comparedAccount',
  'comparedMoments',
  'tryLoad',
  'why',
  'whyNot',
] as const satisfies readonly Query[]

export function forward<K extends Forwardable>(
  names: readonly K[],
  send: (name: K, ...args: Parameters<Verbs[K]>) => Promise<unknown>,
): Pick<Lab, K> {
  const methods = names.map((name) => [name, (...args: Parameters<Verbs[K]>) => send(name, ...args)])
  return Object.fromEntries(methods)
}
