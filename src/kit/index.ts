// The API shared by all systems. Anything that only one system needs, such as the picture type for that system's
// figure, is not exported here. The system imports such items directly from the defining file, as the other layers do.

export type { Distribution } from '../engine/distribution.ts'
export { firstWhere } from '../engine/firstWhere.ts'
export type { Command, Intervention } from '../engine/intervention.ts'
export type { Json, Scalar } from '../engine/json.ts'
export { exp, ln } from '../engine/ln.ts'
export type { NodeOf, NodeView, Observer, Operation, Report, WorldView } from '../engine/observer.ts'
export type {
  AnyProcess,
  Ctx,
  Message,
  NodeId,
  NodeState,
  Order,
  Plan,
  Process,
  Request,
  Settings,
} from '../engine/process.ts'
export type { NoteCode, ProcessName } from '../engine/systemTypes.ts'
export { Trace } from '../engine/trace.ts'
export { createWorld, World } from '../engine/world.ts'
export { type AccountHooks, type AccountView, type Status, safe, stuck } from './account/hooks.ts'
export {
  canTalk,
  haltedStatusOf,
  listNodes,
  strandedClients,
  unavailabilityReason,
} from './account/reachability.ts'
export type { FaultPlan, Step } from './chaos/faultPlan.ts'
export { between, isolateFromServers } from './chaos/partitions.ts'
export { pickSome, type RandomSource } from './chaos/random.ts'
export { forClients, nextRead, nextValue, READ, WRITE } from './client/actions.ts'
export { claimPriority, mustYield, type PriorityMemory, passPriority } from './client/priority.ts'
export { type ClientDisk, freshRequesterMemory, Requester, type RequesterMemory } from './client/requester.ts'
export {
  CLIENT_NOTES,
  type ClientTimer,
  type RetryingMemory,
  retryingClient,
} from './client/retryingClient.ts'
export { drawOperation, scheduleNextOperation, uniqueWriteValue } from './client/workload.ts'
export type { ClusterNode } from './cluster/cluster.ts'
export { type ClusterProblem, ofKind, optionOf } from './cluster/nodes.ts'
export { CLIENT_KIND, nodeKind, type OwnCluster, withOwn } from './cluster/own.ts'
export {
  assignPartitions,
  type ConsumerGroup,
  canEndRebalance,
  freshGroup,
  joinGroup,
  leaveGroup,
  listExpiredMembers,
  recordHeartbeat,
  skipInitialDelay,
} from './consumers/group.ts'
export { dropMinorDelays, estimateDelayUs } from './explain/delays.ts'
export {
  explainSilence,
  explainTransit,
  hasDiskWipe,
  hasFault,
  hasLatencyBetween,
  hasLinkBetween,
  hasLinkFault,
  isLossy,
  isSlow,
  meanLatencyUs,
  meanRoundTripUs,
  slowDiskSuffix,
  slownessText,
} from './explain/delivery.ts'
export { type Drop, findDrop } from './explain/drops.ts'
export {
  describeCut,
  haltText,
  isCut,
  isDisconnected,
  isMessageInFlight,
  joinWithAnd,
  timeUntilTimerText,
} from './explain/obstacles.ts'
export { type Fact, noAnswerQuestions, type WhyNotQuestion } from './explain/question.ts'
export { whyNoReply } from './explain/whyNoReply.ts'
export { count, duration, harm, type Metric, percentile, share } from './metrics/metric.ts'
export {
  answeredMetric,
  latencyPercentile,
  type ResponseTimes,
  responseTimesOf,
} from './metrics/responses.ts'
export type { Table, TableRow } from './metrics/table.ts'
export {
  type Detail,
  type EventRef,
  type Findings,
  harmfulDetail,
  type Incident,
  type Incidents,
  incidentsAt,
  isWriteAcknowledged,
  noIncidents,
  type OutcomeView,
  recordIncident,
} from './outcome/findings.ts'
export type { IsAnswer } from './outcome/requests.ts'
export { completionOf } from './outcome/traffic.ts'
export {
  ALL_COPIES_LOST,
  allowedBecause,
  countWrongAnswers,
  markRecovered,
  markWrong,
  recentWrongAnswers,
  type WrongOperation,
} from './outcome/wrongAnswers.ts'
export { majoritySize, proposalToAdopt } from './paxos/ballots.ts'
export { agreementOn, type Copy, nodeValue } from './pictures/agreement.ts'
export { CLIENT, drawServers, lastResultCaption, PLAIN_NODE, waitingCaption } from './pictures/drawNodes.ts'
export type { KnownNode, LocalHistory, LocalViewRenderer } from './pictures/localView.ts'
export {
  assignHues,
  type CrashRecord,
  describeCrashLoss,
  describeUnsynced,
  findFirstConflict,
} from './pictures/logMarks.ts'
export {
  counterPart,
  LOG_WINDOW,
  logPart,
  type NodePart,
  type PartValue,
  queuePart,
  type RowPicture,
  tablePart,
  timerPart,
} from './pictures/nodeParts.ts'
export {
  type ChartPicture,
  type DrawnNode,
  type Hue,
  hueOf,
  type KeyPicture,
  type WrongAnswer,
} from './pictures/picture.ts'
export type { CellPicture, TablePicture, TableRowPicture } from './pictures/tablePicture.ts'
export type { HoldPicture } from './pictures/transactionsPicture.ts'
export {
  countControl,
  countTargets,
  crashIf,
  disruptsNetwork,
  isAimedAt,
  measureFailures,
  type Pair,
  type RequestTool,
  type Sandbox,
  type SandboxAction,
  type SettingControl,
} from './sandbox/sandbox.ts'
export {
  breaks,
  by,
  guaranteesHold,
  isOk,
  isWaiting,
  nodeNamed,
  operation,
  withFields,
} from './story/claims.ts'
export { clientRows, requestLatencyRow } from './story/clientRows.ts'
export type { Family } from './story/family.ts'
export {
  crash,
  cut,
  heal,
  labelNodes,
  numberedNodes,
  read,
  restart,
  STEADY_LATENCY,
  tell,
  write,
} from './story/interventions.ts'
export { findNote, forChangedRuns } from './story/moments.ts'
export { outageLesson } from './story/outage.ts'
export { type GoalPart, holdsUntilGoal, type Practice, violationGoal } from './story/practice.ts'
export { retire } from './story/retire.ts'
export type {
  Beat,
  Claim,
  Measure,
  NarratedMoment,
  Row,
  Scenario,
  ScenarioNode,
  Story,
  StoryNote,
} from './story/scenario.ts'
export { commonSetting, uniformNetwork, withMaxLatency } from './system/commonSettings.ts'
export { defineSim, soleLeader } from './system/defineSim.ts'
export type { DecisionBasis } from './system/groups.ts'
export { defineGuarantees, defineRules, type GuaranteesOf } from './system/guarantees.ts'
export { decodeValue, encodeValue, type HostedProtocol } from './system/hosted.ts'
export { describeMessages } from './system/messages.ts'
export { asProcess, nodesRunning } from './system/nodes.ts'
export { type CodeOf, defineWords, type NotesOf, noteReader } from './system/notes.ts'
export { checkOrders, type FieldCheck } from './system/orders.ts'
export { defaultsOf, defineSettings, type SettingsFrom, type Swarm } from './system/settings.ts'
export type { ActionSpec, InitialState, NodeAction, NodeActionsView, PictureView, Sim } from './system/sim.ts'
export { milliseconds, percent, pluralize, type Words } from './system/words.ts'
export { once } from './util/once.ts'
export { power } from './util/power.ts'
export { formatThousands, quoted } from './util/result.ts'
export { isSameJson } from './util/sameJson.ts'
export { formatSeconds } from './util/seconds.ts'
export { MS } from './util/time.ts'
