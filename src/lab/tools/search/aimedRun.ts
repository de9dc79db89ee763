// Generates faults while a run executes. Right after a trigger event, such as an election or a commit, it injects a
// fault on a node that was involved. Faults at random times rarely hit such narrow windows.

import { commandProblem } from '../../../document/document.ts'
import type { MessageRef } from '../../../engine/intervention.ts'
import type { NodeId } from '../../../engine/process.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld, type World } from '../../../engine/world.ts'
import type { RandomSource } from '../../../kit/chaos/random.ts'
import { isFault } from '../../explain/impact/isFault.ts'
import { estimateHopUs, isSoleInstance, listNodes, type Roster } from './cluster.ts'
import { drawLogUniform, drawSome, drawSubset, type IdFilter } from './draws.ts'
import { type DrawnMove, MOVES, type MoveContext } from './moves.ts'
import { type Meter, runMetered } from './replay.ts'
import {
  activeAt,
  type Candidate,
  countFaults,
  countFaultyNodes,
  hasDuration,
  healAt,
  isWithinLimits,
  losesDisk,
  type Move,
  type MoveOrigin,
  NEVER,
  type Setup,
  toInterventions,
  toSpec,
} from './schedule.ts'
import type { CommandPlan, Tactic } from './tactic.ts'
import { detectFailure, type Goal } from './targets.ts'
import type { FaultLimits } from './types.ts'

/**
 * Time limit for injecting faults and requests. The event limit alone is not enough, because an idle system produces
 * few events.
 */
const MAX_ACTIVE_US = 30_000_000
/** If the current event sent no message, the target of a message fault is chosen from this many recent messages. */
const RECENT_MESSAGES = 8
/** The fraction of a system's menu actions that one run uses. */
const ACTION_SHARE = 0.4

interface PlannedCommand {
  readonly atUs: number
  readonly trigger: string | null
  readonly node: NodeId
}

export class AimedRun {
  readonly world: World
  private moves: readonly Move[]
  private strikes = 0
  private faults = 0
  private readonly setup: Setup
  private readonly limits: FaultLimits | null
  private readonly dice: RandomSource
  private readonly trace: Trace
  private readonly roster: Roster
  readonly hopUs: number
  /** For each kind of event: whether it is a trigger in this run, and the row of its last occurrence. */
  private readonly triggers = new Map<string, { readonly isChosen: boolean; row: number }>()
  /** The operator commands that are still due, in time order. No fault is injected until all have been sent. */
  private readonly planned: PlannedCommand[] = []
  private filterActions: IdFilter

  /**
   * `prefix` holds fault and request steps that are already scheduled. None of them may start after the tactic's start
   * time.
   */
  constructor(setup: Setup, limits: FaultLimits | null, dice: RandomSource, prefix: readonly Move[] = []) {
    this.moves = prefix
    this.setup = setup
    this.limits = limits
    this.dice = dice
    this.filterActions = drawSubset(dice, ACTION_SHARE)
    this.roster = listNodes(setup.place)
    this.trace = new Trace(this.roster.everyone)
    this.world = createWorld(toSpec({ ...this.candidate, moves: [] }), { trace: this.trace })
    this.schedule(prefix)
    this.hopUs = estimateHopUs(this.world)
  }

  get candidate(): Candidate {
    return { place: this.setup.place, document: this.setup.document, moves: this.moves }
  }

  /** Executes the run. Stops early if a guarantee violation satisfies the goal. */
  play(tactic: Tactic, goal: Goal, maxEvents: number, meter: Meter): void {
    const { world } = this
    this.filterActions = tactic.filterActions ?? this.filterActions
    let violations = 0
    const goesOn = () => {
      if (world.violations.length > violations && detectFailure(goal, this.candidate, world)) return false
      violations = world.violations.length
      return world.rows < maxEvents
    }
    runMetered(
      world,
      meter,
      () => this.candidate,
      () => {
        this.makeMoves(tactic, goesOn)
        this.playTail(tactic, goesOn)
      },
    )
  }

  /**
   * Generates a permanent network fault that starts shortly before `us`, on the node that handled the event at `us`.
   * Call this method after `play`.
   */
  drawEarlierFault(us: number, earliestUs: number, shapes: readonly string[]): Move[] {
    const { dice, trace, roster, hopUs } = this
    const node = roster.everyone[trace.node(trace.rowAt(us))]!
    const drawn = MOVES[dice.pick(shapes)]?.draw(this.drawContext(false, node))
    const atUs = Math.max(1, earliestUs, us - drawLogUniform(dice, hopUs / 4, 16 * hopUs))
    return drawn ? [{ ...drawn, atUs, untilUs: NEVER }] : []
  }

  private makeMoves(tactic: Tactic, goesOn: () => boolean): void {
    const { world } = this
    const after = (us: number, gapUs: number | null) =>
      gapUs === null ? NEVER : us + this.dice.integer(1, 2 * gapUs)
    let moveUs = after(tactic.startUs, tactic.moveGapUs)
    let requestUs = after(0, tactic.requestGapUs)
    let eventsLeft = tactic.activeEvents
    while (eventsLeft > 0 && (this.strikes < tactic.maxMoves || this.planned.length > 0) && goesOn()) {
      const commandUs = this.planned[0]?.atUs ?? NEVER
      const tickUs = Math.min(moveUs, requestUs, commandUs, MAX_ACTIVE_US)
      if (world.step(tickUs)) {
        if (world.nowUs < tactic.startUs) continue
        if (eventsLeft-- === tactic.activeEvents && tactic.strikesAtStart)
          this.strike(tactic, '', world.nowUs + 1)
        else this.react(tactic)
      } else if (tickUs === MAX_ACTIVE_US) return
      else if (tickUs === commandUs) {
        const { trigger, node } = this.planned.shift()!
        this.move(tactic, { shape: 'operator', trigger }, tickUs + 1, node)
      } else if (tickUs === requestUs) {
        this.move(tactic, { shape: 'request', trigger: null }, tickUs + 1)
        requestUs = after(tickUs, tactic.requestGapUs)
      } else {
        this.strike(tactic, null, tickUs + 1)
        moveUs = after(tickUs, tactic.moveGapUs)
      }
    }
  }

  private playTail(tactic: Tactic, goesOn: () => boolean): void {
    const { world, dice } = this
    const lastUs = Math.max(world.nowUs, this.moves.at(-1)?.atUs ?? 0)
    if (tactic.healsAtEnd) {
      const healUs = lastUs + drawLogUniform(dice, this.hopUs, 2_000_000)
      this.schedule(healAt(this.moves, healUs))
    }
    const endsUs = this.moves.map(({ untilUs }) => untilUs).filter((us) => us !== NEVER)
    const untilUs = Math.max(lastUs, ...endsUs) + tactic.tailUs
    const lastRow = world.rows + tactic.tailEvents
    // An idle system needs further requests to reveal an outage or a stale read. A few requests are enough, so the
    // interval between requests grows.
    let gapUs = tactic.requestGapUs ?? NEVER
    let requestUs = lastUs + gapUs
    world.trace = null
    while (world.rows < lastRow && goesOn()) {
      if (world.step(Math.min(untilUs, requestUs))) continue
      if (untilUs <= requestUs) return void world.advanceTo(untilUs)
      this.move(tactic, { shape: 'request', trigger: null }, requestUs + 1)
      gapUs = Math.ceil(gapUs * 1.3)
      requestUs += gapUs
    }
  }

  private react(tactic: Tactic): void {
    const { trace, world } = this
    const { row } = world
    const kind = trace.kind(row)
    if (kind === 'intervention' || kind === 'lost') return
    const lastNote = trace.notesFrom(row + 1)
    for (let i = trace.notesFrom(row); i <= lastNote; i++) {
      const name = i < lastNote ? trace.noteCodeAt(i) : trace.label(row) || kind
      const trigger = this.triggers.get(name) ?? this.addTrigger(tactic, name)
      if (!trigger.isChosen) continue
      const rarity = Math.min(1, (row - trigger.row) / tactic.rareEvents)
      trigger.row = row
      if (this.dice.unit() >= rarity * tactic.strikeChance) continue
      // A short delay lets the trigger event's fsync finish, or lets some of the messages that the event sent arrive.
      const delayUs = this.dice.unit() < 0.6 ? 1 : drawLogUniform(this.dice, this.hopUs / 16, 2 * this.hopUs)
      this.strike(tactic, name, world.nowUs + delayUs)
      return
    }
  }

  private addTrigger({ focus, landmarkShare, eventShare }: Tactic, name: string) {
    const share = Object.hasOwn(this.setup.place.sim.landmarks, name) ? landmarkShare : eventShare
    const isChosen = focus?.some(({ trigger }) => trigger === name) || this.dice.unit() < share
    const trigger = { isChosen, row: -NEVER }
    this.triggers.set(name, trigger)
    return trigger
  }

  private strike(tactic: Tactic, trigger: string | null, atUs: number): void {
    if (this.planned.length > 0) return
    const focused = tactic.focus?.filter((origin) => origin.trigger === trigger) ?? []
    const shape = this.dice.pick(focused)?.shape ?? this.dice.pick(tactic.shapes)
    if (shape === undefined) return
    const isFaultShape = shape !== 'operator' && shape !== 'request'
    if ((isFaultShape && this.faults >= tactic.maxFaults) || !this.move(tactic, { shape, trigger }, atUs))
      return
    this.strikes++
    if (isFaultShape) this.faults++
    if (isFaultShape && tactic.commands !== undefined) return this.planCommands(tactic.commands, trigger)
    if (!hasDuration(this.moves.at(-1)!.command) || this.dice.unit() >= tactic.burstChance) return
    const { servers } = this.roster
    const burst = { ...tactic, maxActive: NEVER }
    for (const node of drawSome(this.dice, servers, this.dice.pick([2, servers.length])))
      if (this.limits === null || this.setup.place.sim.code) this.move(burst, { shape, trigger }, atUs, node)
  }

  /** Plans the operator commands that follow the latest fault. Each is generated only when it is due. */
  private planCommands({ count, gapUs, victimChance }: CommandPlan, trigger: string | null): void {
    const { dice } = this
    const fault = this.moves.at(-1)!
    for (let i = 0, atUs = fault.atUs; i < count; i++) {
      atUs += drawLogUniform(dice, ...gapUs)
      const victim = dice.unit() < victimChance ? fault.victims[0] : undefined
      this.planned.push({ atUs, trigger, node: victim ?? dice.pick(this.roster.servers) })
    }
  }

  /**
   * Generates and schedules one random fault or request step. Returns false if the step is not possible or exceeds the
   * fault limits.
   */
  private move(tactic: Tactic, origin: MoveOrigin, earliestUs: number, victim?: NodeId): boolean {
    const isSameNode = this.dice.unit() < tactic.sameNodeChance
    const node =
      victim ??
      (isSameNode ? this.moves.findLast(({ victims }) => victims.length > 0)?.victims[0] : undefined)
    const drawn = MOVES[origin.shape]!.draw(
      this.drawContext(origin.trigger !== null, node, victim !== undefined),
    )
    if (drawn === null || this.isPointless(drawn, earliestUs)) return false
    const atUs = Math.max(earliestUs, this.moves.at(-1)?.atUs ?? 0)
    const range = hasDuration(drawn.command) ? tactic.durationUs : null
    const untilUs = range === null ? NEVER : atUs + drawLogUniform(this.dice, ...range)
    const move = { atUs, untilUs, origin, ...drawn }
    const moves = [...this.makeRoom(move, tactic.maxActive), move]
    if (this.limits !== null && isFault(move.command) && !isWithinLimits(moves, this.limits)) {
      if (countFaults(this.moves) >= this.limits.maxFaults) this.strikes = tactic.maxMoves
      return false
    }
    this.schedule(moves)
    return true
  }

  private isPointless(drawn: DrawnMove, atUs: number): boolean {
    const { command } = drawn
    // Operator commands may name nodes that this cluster lacks, and a shared link to a run with such a command would
    // fail validation.
    if (command.kind === 'tell' && commandProblem(this.setup.place, command) !== null) return true
    const wipedBefore = this.limits === null && this.moves.some(losesDisk)
    if (losesDisk(drawn) && (wipedBefore || isSoleInstance(this.setup.place, drawn.victims[0]!))) return true
    if (!('node' in command) || command.kind === 'tell') return false
    const isSameOrDown = ({ command: other }: Move) =>
      'node' in other &&
      other.node === command.node &&
      (other.kind === command.kind || other.kind === 'crash')
    return activeAt(this.moves, atUs).some(isSameOrDown)
  }

  /**
   * Heals as many of the oldest active faults as needed for `move` to stay within the fault limits. They are healed
   * when `move` starts. Returns the updated list of moves.
   */
  private makeRoom(move: Move, maxActive: number): readonly Move[] {
    if (!hasDuration(move.command)) return this.moves
    const active = activeAt(this.moves, move.atUs)
    const maxNodes = this.limits?.maxFaultyNodes ?? NEVER
    const ended = new Set<Move>()
    while (
      active.length > 0 &&
      (active.length >= maxActive || countFaultyNodes([...active, move]) > maxNodes)
    )
      ended.add(active.shift()!)
    return this.moves.flatMap((each) => {
      if (!ended.has(each)) return [each]
      return each.atUs < move.atUs ? [{ ...each, untilUs: move.atUs }] : []
    })
  }

  private schedule(moves: readonly Move[]): void {
    this.moves = moves
    this.world.reschedule([...this.world.spec.interventions, ...toInterventions(moves)])
  }

  private drawContext(isAimed: boolean, victim: NodeId | null = null, isDirected = false): MoveContext {
    const { world, dice, roster, hopUs } = this
    const { sim } = this.setup.place
    const message = this.drawRecentMessage()
    const involved = isAimed ? this.listInvolved(message) : []
    const isServer = (id: NodeId | null): id is NodeId => id !== null && roster.servers.includes(id)
    const [here] = involved.filter(isServer)
    const anyone = [dice.pick(roster.servers), sim.leader(world.nodes), ...involved].filter(isServer)
    const aimed = here !== undefined && dice.unit() < 0.7 ? here : dice.pick(anyone)
    const node = isServer(victim) ? victim : aimed
    const others = (ids: readonly NodeId[]) => ids.filter((id) => id !== node)
    const peer =
      dice.pick(others([...involved, dice.pick(roster.servers)])) ?? dice.pick(others(roster.everyone))
    return {
      sim,
      world,
      dice,
      hopUs,
      node,
      peer: peer ?? node,
      message,
      filterActions: this.filterActions,
      isDirected,
      ...roster,
    }
  }

  /**
   * Lists the nodes involved in the current event: the node that handled it, the sender of the incoming message, and
   * the recipient of `sent`.
   */
  private listInvolved(sent: MessageRef | null): NodeId[] {
    const { trace, world, roster } = this
    const received = trace.message(world.row)
    return [
      roster.everyone[trace.node(world.row)]!,
      ...(received < 0 ? [] : [roster.everyone[trace.senderOf(received)]!]),
      ...(sent === null ? [] : [sent.to]),
    ]
  }

  /** Picks an in-flight message, preferring messages that the current event sent. */
  private drawRecentMessage(): MessageRef | null {
    const { trace, world } = this
    if (world.trace === null) return null
    const fromRow = trace.firstSentFrom(world.row)
    const first = fromRow < trace.messages ? fromRow : Math.max(0, trace.messages - RECENT_MESSAGES)
    const ids = Array.from({ length: trace.messages - first }, (_, i) => first + i)
    const id = this.dice.pick(ids.filter((each) => trace.endRow(each) < 0))
    return id === undefined ? null : trace.messageAt(id).ref
  }
}
