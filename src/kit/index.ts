// Everything that a system may import. Other layers import the kit's files directly.

export { type Anomaly, anomalyIn } from '../check/transactions/anomalies.ts'
export type { Read, Transaction, TransactionHistory } from '../check/transactions/history.ts'
export type { Distribution } from '../engine/distribution.ts'
export { Fingerprint } from '../engine/fingerprint.ts'
export { firstWhere } from '../engine/firstWhere.ts'
export type { Command, CommandKind, Intervention, Link } from '../engine/intervention.ts'
export type { Json, Scalar } from '../engine/json.ts'
export { exp, ln } from '../engine/ln.ts'
export type { NetworkOptions } from '../engine/network.ts'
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
export { createStreams } from '../engine/random.ts'
export type { NoteCode, ProcessName } from '../engine/systemTypes.ts'
export { Trace } from '../engine/trace.ts'
export { createWorld, World } from '../engine/world.ts'
export {
  unavailabilityReason,
  canTalk,
  describeAbsent,
  haltedStatusOf,
  listNodes,
  strandedClients,
  waitFor,
} from './account/reachability.ts'
export {
  type AccountEvent,
  type AccountView,
  type AccountWords,
  type Condition,
  FAILED_REQUEST,
  safe,
  stuck,
} from './account/words.ts'
export type { FaultPlan, Step, Target } from './chaos/faultPlan.ts'
export { isolateFromServers, between, cutInboundLinks, isolate, cutOutboundLinks, oneWay, type Shape, split } from './chaos/partitions.ts'
export { type RandomSource, createRandomSource } from './chaos/random.ts'
export type { RandomDesigns } from './chaos/randomDesigns.ts'
export { forClients, nextRead, nextValue, nextWrite, READ, WRITE } from './client/actions.ts'
export { type ClientDisk, freshRequesterMemory, Requester, type RequesterMemory } from './client/requester.ts'
export {
  CLIENT_NOTES,
  type ClientTimer,
  type Completion,
  type RetryingMemory,
  retryingClient,
} from './client/retryingClient.ts'
export { drawOperation, uniqueWriteValue, scheduleNextOperation } from './client/workload.ts'
export type { ClusterNode } from './cluster/cluster.ts'
export { distanceBetween, distancesProblem, locatedIn } from './cluster/distances.ts'
export { type ClusterProblem, ofKind, optionOf } from './cluster/nodes.ts'
export { CLIENT_KIND, nodeKind, type OwnCluster, withOwn } from './cluster/own.ts'
export { haltText, isDisconnected, isCut, isMessageInFlight, joinWithAnd, timeUntilTimerText } from './explain/obstacles.ts'
export { type Fact, noAnswerQuestions, type WhyNotQuestion } from './explain/question.ts'
export { whyNoReply } from './explain/whyNoReply.ts'
export {
  type ComponentLoad,
  type LoadPoint,
  type LoadRun,
  MAX_ERROR_RATE,
  type CapacityModel,
} from './metrics/knee.ts'
export { count, duration, harm, type Metric, percentile, rowTime, share } from './metrics/metric.ts'
export {
  type ResponseTimes,
  answeredMetric,
  responseTimesOf,
  longestWait,
  latencyPercentile,
} from './metrics/responses.ts'
export type { Table, TableRow } from './metrics/table.ts'
export {
  type RecoveryGoal,
  type Levels,
  type Samples,
  samplesPerPoint,
  type TimeChart,
  type TimeLine,
} from './metrics/timeCharts.ts'
export {
  type Detail,
  type EventRef,
  type Findings,
  harmfulDetail,
  type Incidents,
  incidentsAt,
  isWriteAcknowledged,
  noIncidents,
  type OutcomeView,
  recordIncident,
} from './outcome/findings.ts'
export { type IsAnswer, isDone } from './outcome/requests.ts'
export { MIN_SILENCE_US, type Silence } from './outcome/stalls.ts'
export { completionOf, type Traffic } from './outcome/traffic.ts'
export {
  ALL_COPIES_LOST,
  allowedBecause,
  countWrongAnswers,
  describeStaleRead,
  markRecovered,
  markWrong,
  recentWrongAnswers,
  type WrongOperation,
} from './outcome/wrongAnswers.ts'
export { majoritySize, proposalToAdopt } from './paxos/ballots.ts'
export { agreementOn, type Copy, nodeValue } from './pictures/agreement.ts'
export type { ClockLabel } from './pictures/clockPicture.ts'
export type { DatabasePicture, StatementPicture, VersionedRowPicture } from './pictures/databasePicture.ts'
export { CLIENT, drawServers, PLAIN_NODE, lastResultCaption, waitingCaption } from './pictures/drawNodes.ts'
export type {
  BoxPicture,
  BoxShape,
  DatabasePicture as FlowDatabase,
  FlowPicture,
  ReplicaPicture,
  WirePicture,
} from './pictures/flowPicture.ts'
export type { ReceivedMessage, LocalViewRenderer, KnownNode, LocalHistory, SenderClaim } from './pictures/localView.ts'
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
  RETRY_MARK,
  type RowPicture,
  tablePart,
  timerPart,
} from './pictures/nodeParts.ts'
export {
  type ArcsPicture,
  type ChartPicture,
  type DrawnNode,
  type Glyph,
  type Hue,
  hueOf,
  type KeyPicture,
  type LanePicture,
  type OperationPicture,
  type RingBehindPicture,
  type RingFlightPicture,
  type RingNodePicture,
  type RingPicture,
  type RingSchemePicture,
  type WrongAnswer,
} from './pictures/picture.ts'
export { MAX_PLACEMENT_QUERY, type PlacementSimulator, type PlacementQuery, type PlacingPicture } from './pictures/placement.ts'
export type {
  RequestQueryContext,
  RequestPicture,
  RequestStop,
  Requests,
  TimeInterval,
  TimeShare,
  RequestSelector,
} from './pictures/requestPicture.ts'
export type { CellPicture, TablePicture, TableRowPicture } from './pictures/tablePicture.ts'
export type {
  HoldPicture,
  LedgerPicture,
  StepPicture,
  StepsPicture,
  TransactionsPicture,
  WaitPicture,
} from './pictures/transactionsPicture.ts'
export {
  countControl,
  crashIf,
  type OutcomeFigure,
  type RequestTool,
  type Sandbox,
  type SettingControl,
  type SettingOption,
  type Trigger,
} from './sandbox/sandbox.ts'
export {
  breaks,
  by,
  isOk,
  isWaiting,
  nodeNamed,
  operation,
  guaranteesHold,
  withFields,
} from './story/claims.ts'
export { clientRows, requestLatencyRow } from './story/clientRows.ts'
export {
  crash,
  cut,
  heal,
  numberedNodes,
  read,
  restart,
  STEADY_LATENCY,
  tell,
  write,
} from './story/interventions.ts'
export { findNote, forChangedRuns } from './story/moments.ts'
export { violationGoal, type GoalPart, type Practice, holdsUntilGoal } from './story/practice.ts'
export type {
  Beat,
  Change,
  Claim,
  Design,
  Row,
  Scenario,
  ScenarioNode,
  Story,
  StoryNote,
  NarratedMoment,
} from './story/scenario.ts'
export type { TradeoffRow, TradeoffSide } from './story/tradeoff.ts'
export { withMaxLatency, commonSetting, uniformNetwork, constantLatencyDisk } from './system/commonSettings.ts'
export { defineSim, soleLeader } from './system/defineSim.ts'
export type { DecisionBasis } from './system/groups.ts'
export { defineGuarantees, defineRules, type GuaranteesOf } from './system/guarantees.ts'
export type { HostedProtocol, HostedReply, HostedRequest } from './system/hosted.ts'
export { describeMessages } from './system/messages.ts'
export { asProcess, nodesRunning } from './system/nodes.ts'
export { type CodeOf, defineWords, type NotesOf, noteReader } from './system/notes.ts'
export { checkOrders, type FieldCheck } from './system/orders.ts'
export {
  defaultsOf,
  defineSettings,
  type NumberSpec,
  type SettingsFrom,
  type Swarm,
} from './system/settings.ts'
export type {
  ActionSpec,
  InitialState,
  Electorate,
  RetainedNote,
  NodeAction,
  NodeActionsView,
  PictureView,
  SettingSpec,
  Sim,
} from './system/sim.ts'
export { pluralize, formatThousands, milliseconds, percent, type Words } from './system/words.ts'
export { defaultSettings, worldSpec } from './system/worldSpec.ts'
export {
  type Box,
  MAX_NODES,
  type Mention,
  readTopology,
  type Span,
  type Topology,
} from './topology/topology.ts'
export { power } from './util/power.ts'
export { quoted, type Result } from './util/result.ts'
export { isSameJson } from './util/sameJson.ts'
export { nearest } from './util/suggestions.ts'
export { MS, S } from './util/time.ts'
