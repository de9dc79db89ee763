// Playing on the page: the one owner of requestAnimationFrame. It ticks the playback machine, asks the lab for the
// next moment only as events are crossed, and says which moment to draw between two events.

import { useSyncExternalStore } from 'react'
import type { Lab } from '../../lab/remote/lab.ts'
import { type Choice, createPlayback, drive, RATES } from '../../lab/remote/playback.ts'
import type { Target } from '../../lab/run/timeline/seek.ts'
import { standstill } from '../../lab/session/standstill.ts'
import type { LabState } from '../../lab/session/state.ts'

export { RATES }

export interface Playing {
  readonly isPlaying: boolean
  /** Playing to the next step of the story. */
  readonly isOnJourney: boolean
  readonly direction: 1 | -1
  /** Index into RATES. */
  readonly rate: number
  /** Simulated time in a second on the screen: on the way to a step it has a speed of its own. */
  readonly usPerSecond: number
}

export interface Player {
  getPlaying(): Playing
  subscribe(listener: () => void): () => void
  /** The moment to draw. Changes up to once per screen frame while playing. */
  nowUs(): number
  onMoment(listener: () => void): () => void
  toggle(): void
  play(): void
  pause(): void
  setRate(rate: number): void
  faster(): void
  /** Slower; slower than the slowest is backwards. */
  slower(): void
  /** Any deliberate move stops playing and acts at once. */
  seek(target: Target): void
  /** Animates the run up to a later step. Called again on the way, it jumps there. */
  playTo(step: { readonly row: number; readonly atUs: number }): void
}

/** The way to the next sentence of the story: long enough to see what happens, short enough not to wait. */
const JOURNEY_MS = 1_200

const HELD = 'What do you expect? Choose, or step again to skip'

/** `say` shows why a move leads nowhere; an empty text takes that back. */
export function createPlayer(lab: Lab, say: (notice: string) => void, stopsAtViolation: Choice): Player {
  const playback = createPlayback()
  const stillness = matchMedia('(prefers-reduced-motion: reduce)')
  const modeListeners = new Set<() => void>()
  const momentListeners = new Set<() => void>()
  let playing = read()
  let lastTick = 0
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
    const why = isPlaying ? null : standstill(target, state, there)
    if (why !== null) say(why)
    return there
  }
  const moved = () => {
    for (const listener of momentListeners) listener()
  }
  /** An open prediction holds what would show the future. A second step is taken as skipping it. */
  const isHeld = (target: Target | null) => {
    const state = lab.getState()
    if (!isAsked(state) || (target !== null && !isAhead(state, target))) return false
    // A candidate skips on purpose or not at all.
    const isStep = target !== null && 'by' in target && !state.isHanded
    if (isStep && heldAt === state.run) {
      void lab.predict('skip')
      say('')
      return false
    }
    if (isStep) heldAt = state.run
    say(state.isHanded ? 'What do you expect? Answer to go on' : HELD)
    return true
  }
  const sendUnlessHeld = (type: 'PLAY' | 'TOGGLE' | 'FASTER') => {
    if (playing.isPlaying || !isHeld(null)) playback.send({ type })
  }
  /** Stopped by hand between two events: the lab comes to the moment that is drawn. */
  const settle = () => {
    const { stoppedBy, cursorUs } = playback.getSnapshot().context
    if (stoppedBy === null) void lab.seek({ us: Math.max(0, Math.floor(cursorUs)) }, true)
    if (stoppedBy === 'end') say(lab.getState().run.limit ?? '')
  }
  const tick = (time: number) => {
    if (!playing.isPlaying) return
    playback.send({ type: 'TICK', elapsedMs: time - lastTick })
    lastTick = time
    moved()
    requestAnimationFrame(tick)
  }
  playback.subscribe(() => {
    const before = playing
    const now = read()
    if (isSameWay(now, before)) return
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
  drive(playback, driven, stopsAtViolation)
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
    setRate: (rate) => playback.send({ type: 'RATE', rate }),
    faster: () => sendUnlessHeld(playing.isPlaying && playing.direction === 1 ? 'FASTER' : 'PLAY'),
    slower: () => {
      const isForward = playing.isPlaying && playing.direction === 1
      if (isForward) playback.send({ type: playing.rate === 0 ? 'REVERSE' : 'SLOWER' })
      else playback.send({ type: playing.isPlaying ? 'FASTER' : 'REVERSE' })
    },
    playTo: ({ row, atUs }) => {
      const isInstant = playing.isPlaying || stillness.matches || atUs <= lab.getState().frame.atUs
      playback.send({ type: 'PAUSE' })
      playback.send(
        isInstant ? { type: 'SEEK', target: { row } } : { type: 'TRAVEL', row, us: atUs, inMs: JOURNEY_MS },
      )
    },
    seek: (target) => {
      // On the way already: whoever asks again wants to be there.
      const isUnderWay = playback.getSnapshot().context.journey !== null
      playback.send({ type: 'PAUSE' })
      if (isHeld(target)) return
      const goal = isUnderWay || stillness.matches ? null : nextSentence(lab.getState(), target)
      if (goal !== null) return playback.send({ type: 'TRAVEL', ...goal, inMs: JOURNEY_MS })
      if ('by' in target) playback.send({ type: 'STEP', by: target.by, step: target.step })
      else playback.send({ type: 'SEEK', target })
    },
  }
}

function isSameWay(a: Playing, b: Playing): boolean {
  const isSameSpeed = a.rate === b.rate && a.usPerSecond === b.usPerSecond
  return (
    isSameSpeed &&
    a.isOnJourney === b.isOnJourney &&
    a.isPlaying === b.isPlaying &&
    a.direction === b.direction
  )
}

/** Where one goes on to, if that lies ahead of the moment on show. */
function nextSentence({ run, frame }: LabState, target: Target): { row: number; us: number } | null {
  if (!('by' in target) || target.by !== 'beat' || target.step !== 1) return null
  const next = run.stops.find(({ row }) => row > frame.row)
  return next === undefined || next.atUs <= frame.atUs ? null : { row: next.row, us: next.atUs }
}

function isCrossed({ frame }: LabState, us: number): boolean {
  return us < frame.rowAtUs || frame.nextUs === null || us >= frame.nextUs
}

/** Would it show what comes after the open question? */
function isAhead({ run, frame }: LabState, target: Target): boolean {
  const asked = run.predict
  if ('by' in target) return target.step === 1
  if ('to' in target) return target.to === 'end'
  return 'us' in target
    ? target.us > (asked?.atUs ?? frame.atUs) && target.us > frame.atUs
    : target.row > frame.row
}

/** The playhead stands where the story asks for a prediction, and none was given. */
export function isAsked({ run: { predict }, frame, prediction }: LabState): boolean {
  if (predict === null || frame.row < predict.row) return false
  return prediction === null || (prediction.chosen === null && !prediction.skipped)
}

/** A candidate has yet to answer, wherever they stand. */
export function isCurtained({ isHanded, prediction }: LabState): boolean {
  return isHanded && prediction !== null && prediction.chosen === null && !prediction.skipped
}

export function usePlaying(player: Player): Playing {
  return useSyncExternalStore(player.subscribe, player.getPlaying)
}

/** The moment to draw; renders its component up to once per screen frame while playing. */
export function useMoment(player: Player): number {
  return useSyncExternalStore(player.onMoment, player.nowUs)
}

/** Letters of a question and its options that fit in their usual place. */
const SHORT_QUESTION = 260

export function isQuestionLong({ run: { predict } }: LabState): boolean {
  return predict !== null && [predict.question, ...predict.options].join('').length > SHORT_QUESTION
}
