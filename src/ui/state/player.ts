// The player, which owns the page's only playback loop (requestAnimationFrame). It ticks the playback state machine,
// requests a new frame from the lab only when the playhead passes an event, and supplies the time to draw between
// events.

import { useSyncExternalStore } from 'react'
import type { Lab } from '../../lab/remote/lab.ts'
import { connectPlayback, createPlayback, type ObservableFlag, RATES } from '../../lab/remote/playback.ts'
import type { Target } from '../../lab/run/timeline/seek.ts'
import { seekFailureText } from '../../lab/session/seekFailure.ts'
import type { LabState } from '../../lab/session/state.ts'

export { RATES }

export interface Playing {
  readonly isPlaying: boolean
  /** True while animating to the next step of the story. */
  readonly isOnJourney: boolean
  readonly direction: 1 | -1
  /** Index into RATES. */
  readonly rate: number
  /** Simulated microseconds per real second. The animation to a story step uses its own speed. */
  readonly usPerSecond: number
}

export interface Player {
  getPlaying(): Playing
  subscribe(listener: () => void): () => void
  /** The simulated time to draw. Changes up to once per animation frame while playing. */
  nowUs(): number
  onMoment(listener: () => void): () => void
  toggle(): void
  play(): void
  pause(): void
  /**
   * Stops the clock while `edit` changes the run, and then continues from the lab's playhead. Unlike a pause, this does
   * not make the page fetch and draw the details of a paused frame.
   */
  suspendFor<T>(edit: () => Promise<T>): Promise<T>
  setRate(rate: number): void
  faster(): void
  /** Reduces the speed. Below the slowest rate, playback reverses. */
  slower(): void
  /** Stops playback and moves to the target. */
  seek(target: Target): void
  /** Animates the run up to a later step. If called during playback, jumps to that step instead. */
  playTo(step: { readonly row: number; readonly atUs: number; readonly playMs?: number }): void
}

/**
 * Duration of the animation to the next story step: long enough to follow, short enough not to keep the user waiting.
 */
const STEP_ANIMATION_MS = 1_200
/** The time between a step's caption and its motion. */
const READING_PAUSE_MS = 500

const PREDICTION_PENDING_NOTICE = 'What do you expect? Choose, or step again to skip'

/**
 * `say` displays a notice that explains why a seek had no effect. Calling `say` with an empty string clears the notice.
 */
export function createPlayer(
  lab: Lab,
  say: (notice: string) => void,
  stopsAtViolation: ObservableFlag,
): Player {
  const playback = createPlayback()
  const stillness = matchMedia('(prefers-reduced-motion: reduce)')
  const modeListeners = new Set<() => void>()
  const momentListeners = new Set<() => void>()
  let playing = read()
  let lastTick = 0
  let isSuspended = false
  let heldAt: LabState['run'] | null = null

  function read(): Playing {
    const { value, context } = playback.getSnapshot()
    const { rate, journey } = context
    return {
      isPlaying: value !== 'paused',
      isOnJourney: journey !== null,
      direction: value === 'backward' ? -1 : 1,
      rate,
      usPerSecond: journey?.usPerSecond ?? RATES[rate]!.usPerSecond,
    }
  }
  const seekAsEventsAreCrossed = async (target: Target) => {
    const state = lab.getState()
    const { isPlaying } = playing
    if (isPlaying && 'us' in target && !isCrossed(state, target.us)) return state
    const there = await lab.seek(target, true)
    const why = isPlaying ? null : seekFailureText(target, state, there)
    if (why !== null) say(why)
    return there
  }
  const moved = () => {
    for (const listener of momentListeners) listener()
  }
  /**
   * Whether to block this seek because it would reveal events after an unanswered prediction question. Stepping a
   * second time skips the question.
   */
  const isHeld = (target: Target | null) => {
    const state = lab.getState()
    if (!isQuestionOpen(state) || (target !== null && !isAhead(state, target))) return false
    // Stepping twice normally skips the question, but an interview candidate must skip it explicitly.
    const isStep = target !== null && 'by' in target && !state.isHanded
    if (isStep && heldAt === state.run) {
      void lab.predict('skip')
      say('')
      return false
    }
    if (isStep) heldAt = state.run
    say(state.isHanded ? 'What do you expect? Answer to go on' : PREDICTION_PENDING_NOTICE)
    return true
  }
  const sendUnlessHeld = (type: 'PLAY' | 'TOGGLE' | 'FASTER') => {
    if (playing.isPlaying || !isHeld(null)) playback.send({ type })
  }
  /** After a manual pause between two events, seeks the lab to the time currently on screen. */
  const settle = () => {
    if (isSuspended) return
    const { stoppedBy, cursorUs } = playback.getSnapshot().context
    if (stoppedBy === null) void lab.seek({ us: Math.max(0, Math.floor(cursorUs)) }, true)
    if (stoppedBy === 'end') say(lab.getState().run.limit ?? '')
  }
  const tick = (time: number) => {
    if (!playing.isPlaying) return
    if (!isSuspended) playback.send({ type: 'TICK', elapsedMs: time - lastTick })
    lastTick = Math.max(lastTick, time)
    moved()
    requestAnimationFrame(tick)
  }
  playback.subscribe(() => {
    const before = playing
    const now = read()
    if (isSamePlayback(now, before)) return
    playing = now
    for (const listener of modeListeners) listener()
    if (!now.isPlaying && before.isPlaying) settle()
    if (now.isPlaying && !before.isPlaying) {
      lastTick = performance.now()
      requestAnimationFrame(tick)
    }
    moved()
  })
  const driven = {
    getState: () => lab.getState(),
    subscribe: (each: () => void) => lab.subscribe(each),
    seek: seekAsEventsAreCrossed,
  }
  connectPlayback(playback, driven, stopsAtViolation)
  lab.subscribe(moved)

  return {
    getPlaying: () => playing,
    subscribe: (listener) => {
      modeListeners.add(listener)
      return () => modeListeners.delete(listener)
    },
    nowUs: () => {
      const { frame } = lab.getState()
      if (!playing.isPlaying) return frame.atUs
      if (stillness.matches) return Math.max(frame.rowAtUs, 0)
      const { cursorUs } = playback.getSnapshot().context
      return Math.min(Math.max(cursorUs, frame.rowAtUs, 0), frame.nextUs ?? Number.MAX_SAFE_INTEGER)
    },
    onMoment: (listener) => {
      momentListeners.add(listener)
      return () => momentListeners.delete(listener)
    },
    toggle: () => sendUnlessHeld('TOGGLE'),
    play: () => sendUnlessHeld('PLAY'),
    pause: () => playback.send({ type: 'PAUSE' }),
    suspendFor: async (edit) => {
      if (playing.isPlaying) settle()
      isSuspended = true
      try {
        return await edit()
      } finally {
        isSuspended = false
        if (playing.isPlaying) playback.send({ type: 'SEEK', target: { us: lab.getState().frame.atUs } })
      }
    },
    setRate: (rate) => playback.send({ type: 'RATE', rate }),
    faster: () => sendUnlessHeld(playing.isPlaying && playing.direction === 1 ? 'FASTER' : 'PLAY'),
    slower: () => {
      const isForward = playing.isPlaying && playing.direction === 1
      if (isForward) playback.send({ type: playing.rate === 0 ? 'REVERSE' : 'SLOWER' })
      else playback.send({ type: playing.isPlaying ? 'FASTER' : 'REVERSE' })
    },
    playTo: ({ row, atUs, playMs = STEP_ANIMATION_MS }) => {
      const isInstant = playing.isPlaying || stillness.matches || atUs <= lab.getState().frame.atUs
      playback.send({ type: 'PAUSE' })
      playback.send(
        isInstant
          ? { type: 'SEEK', target: { row, us: atUs } }
          : { type: 'TRAVEL', row, us: atUs, inMs: playMs },
      )
      if (!isInstant) lastTick += READING_PAUSE_MS
    },
    seek: (target) => {
      // Seeking during an animation jumps straight to the target.
      const isUnderWay = playback.getSnapshot().context.journey !== null
      playback.send({ type: 'PAUSE' })
      if (isHeld(target)) return
      const goal = isUnderWay || stillness.matches ? null : findNextStoryStop(lab.getState(), target)
      if (goal !== null) return playback.send({ type: 'TRAVEL', ...goal, inMs: STEP_ANIMATION_MS })
      if ('by' in target) playback.send({ type: 'STEP', by: target.by, step: target.step })
      else playback.send({ type: 'SEEK', target })
    },
  }
}

function isSamePlayback(a: Playing, b: Playing): boolean {
  const isSameSpeed = a.rate === b.rate && a.usPerSecond === b.usPerSecond
  return (
    isSameSpeed &&
    a.isOnJourney === b.isOnJourney &&
    a.isPlaying === b.isPlaying &&
    a.direction === b.direction
  )
}

/** The next story step to animate to. Null if the target is not the next step, or that step is not later in time. */
function findNextStoryStop({ run, frame }: LabState, target: Target): { row: number; us: number } | null {
  if (!('by' in target) || target.by !== 'beat' || target.step !== 1) return null
  const next = run.stops.find(({ row }) => row > frame.row)
  return next === undefined || next.atUs <= frame.atUs ? null : { row: next.row, us: next.atUs }
}

function isCrossed({ frame }: LabState, us: number): boolean {
  return us < frame.rowAtUs || frame.nextUs === null || us >= frame.nextUs
}

/** Whether moving to `target` would reveal events after the unanswered prediction question. */
function isAhead({ run, frame }: LabState, target: Target): boolean {
  const asked = run.predict
  if ('by' in target) return target.step === 1
  if ('to' in target) return target.to === 'end'
  return 'us' in target
    ? target.us > (asked?.atUs ?? frame.atUs) && target.us > frame.atUs
    : target.row > frame.row
}

/**
 * True if the playhead has reached the story's prediction question, and the user has neither answered nor skipped the
 * question.
 */
export function isQuestionOpen({ run: { predict }, frame, prediction }: LabState): boolean {
  if (predict === null || frame.row < predict.row) return false
  return prediction === null || (prediction.chosen === null && !prediction.skipped)
}

/** Whether a candidate still has to answer the question, regardless of the playhead position. */
export function isAwaitingCandidateAnswer({ isHanded, prediction }: LabState): boolean {
  return isHanded && prediction !== null && prediction.chosen === null && !prediction.skipped
}

export function usePlaying(player: Player): Playing {
  return useSyncExternalStore(player.subscribe, player.getPlaying)
}

/**
 * The simulated time to draw. While playing, it is rounded down to a multiple of `stepUs` if that is given, and
 * otherwise renders the component in every animation frame.
 */
export function useMoment(player: Player, stepUs?: number): number {
  return useSyncExternalStore(player.onMoment, () => {
    const us = player.nowUs()
    return stepUs !== undefined && player.getPlaying().isPlaying ? us - (us % stepUs) : us
  })
}

/** A question and its options fit the default layout if together they have at most this many characters. */
const MAX_SHORT_QUESTION_CHARS = 260

export function isQuestionLong({ run: { predict } }: LabState): boolean {
  return predict !== null && [predict.question, ...predict.options].join('').length > MAX_SHORT_QUESTION_CHARS
}
