// Re-exports the engine types that pictures and frames use, so that the UI does not import from the engine.

export type { Distribution } from '../engine/distribution.ts'
export type {
  ActiveFault,
  Command,
  CommandKind,
  FaultImpact,
  Intervention,
  Link,
  Links,
  MessageAct,
  MessageRef,
} from '../engine/intervention.ts'
export type { Json, Scalar } from '../engine/json.ts'
export type { NodeView, Observer, Operation, Report, Violation, WorldView } from '../engine/observer.ts'
export type {
  Ctx,
  Message,
  NodeId,
  NodeState,
  Order,
  Outcome,
  Plan,
  Process,
  Request,
  Settings,
} from '../engine/process.ts'
