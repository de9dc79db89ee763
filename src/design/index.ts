// The design model's exports for the load system. These exports are separate from `src/kit`'s index module, so that
// other systems do not load them.

export type { ChallengeBrief, Mistake, ModelAnswer } from '../kit/challenge/brief.ts'
export { createDrillId } from '../kit/challenge/drillId.ts'
export type {
  Grader,
  Measurement,
  ScoredRequirement,
  Submission,
  Trial,
  TrialResult,
} from '../kit/challenge/grader.ts'
export type { Cost, Figure } from '../kit/challenge/score.ts'
export { distanceBetween, locatedIn } from '../kit/cluster/distances.ts'
export { type Notice, note, warning } from '../kit/topology/grammar.ts'
export { isUnnamedZone, pairsOf } from '../kit/topology/regionText.ts'
export type { NodesReading, TextReading } from '../kit/topology/topology.ts'
export { formatThousands, type Result } from '../kit/util/result.ts'
export { databaseOf, type Replication } from './database.ts'
export {
  type Component,
  type Connection,
  type Design,
  findComponent,
  fullLabelOf,
  isElected,
  isManaged,
  isServerless,
  labelOf,
  normalize,
  type Options,
  type OptionValue,
  REGION_DISTANCE_US,
  regionsOf,
} from './design.ts'
export {
  addComponent,
  connect,
  type DesignEditResult,
  disconnect,
  findFreeName,
  renameComponent,
  setConnectionOption,
  setCount,
  setKind,
  setOption,
  setStep,
} from './edit.ts'
export { isCacheKind, isQueueKind, isRouterKind, type Kind } from './kinds.ts'
export { wordsOf } from './kindWords.ts'
export { MAX_RATE } from './limits.ts'
export type {
  ComponentModel,
  ComponentTotal,
  ConnectionModel,
  ConnectionRole,
  DesignModel,
  DesignProblem,
  OptionField,
} from './model.ts'
export {
  COMPONENT_GROUPS,
  CONNECTION_GROUPS,
  componentOptions,
  connectionOptions,
} from './options/catalog.ts'
export { formatOption, formatValue } from './options/match.ts'
export { formatQuantity } from './options/quantity.ts'
export { USERS_OPTIONS } from './options/servers.ts'
export type { OptionSpec } from './options/spec.ts'
export { withZoneDistances } from './zones.ts'
