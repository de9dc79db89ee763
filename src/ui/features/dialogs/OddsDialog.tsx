// The "Was it luck?" dialog. It uses all cores to do 200 Monte Carlo runs, which continue from the current moment with
// different seeds. The user can open any of these runs.

import { useEffect, useState } from 'react'
import {
  FUTURES,
  type Future,
  HORIZON_US,
  type OddsPicture,
  oddsOf,
  reseedCommand,
} from '../../../lab/tools/batch/futures.ts'
import { runFuturesInWorkers } from '../../../lab/tools/batch/oddsClient.ts'
import { DialogFrame } from '../../actions/Frame.tsx'
import { milliseconds } from '../../figures/shared/time.ts'
import { isAwaitingCandidateAnswer } from '../../state/player.ts'
import { useLab, useWorkspace } from '../../state/workspace.ts'

export function OddsDialog() {
  const { frame, sim, compare } = useLab()
  return (
    <DialogFrame title="Was it luck?" kind={compare ? 'large' : 'wide'}>
      <p>
        Each future continues from {compare ? 'the first fault' : milliseconds(frame.atUs)} with the same
        planned faults and a different random seed. It {compare ? 'lasts at least' : 'lasts'}{' '}
        {milliseconds(sim.futureUs ?? HORIZON_US)}.
      </p>
      {compare === null ? (
        <Futures side={null} />
      ) : (
        <div className="odds-sides">
          {compare.sides.map(({ name }, i) => (
            <section key={i} aria-label={name}>
              <h2>{name}</h2>
              <Futures side={i} />
            </section>
          ))}
        </div>
      )}
    </DialogFrame>
  )
}

/** `side` is the index of a comparison's side, or null for a single run. */
function Futures({ side }: { readonly side: number | null }) {
  const { futures, isDone, problem, again } = useFutures(side)
  const { frame } = useLab()
  const odds = oddsOf(futures)
  const titleOf = (id: string) => frame.promises.find((promise) => promise.id === id)?.formal ?? id
  return (
    <>
      <p className="muted" role="status">
        {isDone ? `${odds.futures} futures` : `${odds.futures} of ${FUTURES} futures`}
      </p>
      {problem !== null && (
        <div role="alert">
          <p>{problem}</p>
          <button type="button" className="btn" onClick={again}>
            Run them again
          </button>
        </div>
      )}
      {!isDone && problem === null && (
        <progress value={odds.futures} max={FUTURES} aria-label="Futures run" />
      )}
      {futures.length > 0 && <Findings odds={odds} titleOf={titleOf} />}
    </>
  )
}

function Findings({ odds, titleOf }: { odds: OddsPicture; titleOf: (id: string) => string }) {
  return (
    <div className="odds">
      {odds.endings.length > 0 && (
        <>
          <h3>At the end</h3>
          <ul>
            {odds.endings.map(({ title, count, example }) => (
              <Row key={title} title={title} count={count} of={odds.futures} number={example} />
            ))}
          </ul>
        </>
      )}
      {odds.leaderless !== null && <Leaders {...odds} leaderless={odds.leaderless} />}
      <h3>What went wrong</h3>
      {odds.harm.length === 0 ? (
        <p>No client was affected and no guarantee was violated in any of the {odds.futures} futures.</p>
      ) : (
        <ul>
          {odds.harm.map(({ title, count, example: number }) => (
            <Row
              key={title}
              title={titleOf(title)}
              count={count}
              of={odds.futures}
              number={number}
              isBroken
            />
          ))}
        </ul>
      )}
    </div>
  )
}

interface LeadersProps extends Pick<OddsPicture, 'leaders' | 'futures'> {
  readonly leaderless: NonNullable<OddsPicture['leaderless']>
}

function Leaders({ leaders, futures, leaderless: { median, p90, most, example } }: LeadersProps) {
  return (
    <>
      <h3>Leader at the end</h3>
      <ul>
        {leaders.map(({ title, count, example: number }) => (
          <Row key={title} title={title} count={count} of={futures} number={number} />
        ))}
      </ul>
      <h3>Time without a leader</h3>
      <p>
        Median <span className="data">{milliseconds(median)}</span>, p90{' '}
        <span className="data">{milliseconds(p90)}</span>, maximum{' '}
        <span className="data">{milliseconds(most)}</span>{' '}
        <OpenButton number={example} label="Open the longest" />
      </p>
    </>
  )
}

interface RowProps {
  readonly title: string
  readonly count: number
  readonly of: number
  readonly number: number
  readonly isBroken?: boolean
}

function Row({ title, count, of, number, isBroken = false }: RowProps) {
  return (
    <li className={isBroken ? 'odds-row is-broken' : 'odds-row'}>
      <span>{title}</span>
      <span className="odds-bar" style={{ inlineSize: `${(100 * count) / of}%` }} aria-hidden="true" />
      <span className="data">
        {count} of {of}
      </span>
      <OpenButton number={number} label={`Open one where ${title}`} />
    </li>
  )
}

/**
 * Opens a Monte Carlo run by injecting its seed change, which is the only difference between that run and the current
 * run.
 */
function OpenButton({ number, label }: { number: number; label: string }) {
  const { lab, view } = useWorkspace()
  const open = () => {
    view.set({ dialog: null })
    void lab.inject(reseedCommand(number))
  }
  // The futures of a comparison branch off at each side's own moment, which one intervention cannot do.
  if (lab.getState().compare !== null) return null
  return (
    <button type="button" className="btn" aria-label={label} onClick={open}>
      Open
    </button>
  )
}

interface FuturesState {
  readonly futures: readonly Future[]
  readonly isDone: boolean
  readonly problem: string | null
}

const NONE: FuturesState = { futures: [], isDone: false, problem: null }

/**
 * Collects the results of Monte Carlo runs as they finish. Closing the dialog stops the simulation, and `again`
 * restarts it.
 */
function useFutures(side: number | null): FuturesState & { readonly again: () => void } {
  const { lab, startFutures } = useWorkspace()
  const [found, setFound] = useState(NONE)
  const [turn, setTurn] = useState(0)
  // Deliberate extra dependency: incrementing `turn` restarts the simulation.
  useEffect(() => {
    let stop = () => {}
    let isClosed = false
    const take = (more: readonly Future[], isDone: boolean) =>
      setFound(({ futures }) => ({ ...NONE, futures: [...futures, ...more], isDone }))
    const fail = (problem: string) => setFound((before) => ({ ...before, problem }))
    setFound(NONE)
    if (isAwaitingCandidateAnswer(lab.getState()))
      return fail('Answer the question first: the futures would give it away.')
    const start = side === null ? lab.moment() : lab.comparedMoments().then((both) => both[side]!)
    void start.then((document) => {
      const horizonUs = Math.max(HORIZON_US, lab.getState().frame.atUs - document.at!.us)
      if (!isClosed) stop = runFuturesInWorkers(startFutures(), { document, horizonUs }, FUTURES, take, fail)
    })
    return () => {
      isClosed = true
      stop()
    }
  }, [lab, startFutures, turn, side])
  return { ...found, again: () => setTurn(turn + 1) }
}
