// The "What happened" panel: the user's actions up to the playhead, each with its consequences. Clicking a line seeks
// to its event.

import { CircleX, Maximize2, Minimize2, Undo2 } from 'lucide-react'
import { memo, use, useEffect, useRef } from 'react'
import {
  type Account,
  type AccountLine,
  type ActionAccount,
  type Consequence,
  formatPeriod,
  listControlNotes,
  selectDetails,
} from '../../../lab/explain/account/picture.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { addDrillResult } from '../../../lab/tools/grade/drillAccount.ts'
import { changeRun } from '../../actions/playback.ts'
import { iconOf } from '../../base/actionIcons.ts'
import { formatDuration, formatSeconds } from '../../base/format.ts'
import { useFurthestSeenUs } from '../../state/hooks/useFurthestSeenUs.ts'
import { findGradedDrill } from '../../state/hooks/useGradedDrill.ts'
import { useIsLabBusy } from '../../state/hooks/useIsLabBusy.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { useLabPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { listInvariants } from './invariants.ts'
import { Detail, LineDetails } from './LineDetails.tsx'
import { armTrigger } from './Toolbar.tsx'
import { TotalsTable } from './TotalsTable.tsx'
import { PENDING_ACCOUNT } from './useSandbox.ts'
import { useWhyState, Why, WhyContext } from './Why.tsx'

function listLines({ actions, otherHarms = [], miss }: Account): AccountLine[] {
  const lines = actions.flatMap((each) => [each, ...each.consequences])
  return [...lines, ...otherHarms, ...(miss ? [miss] : [])].sort((a, b) => a.row - b.row)
}

/** Moves to the next or previous line of "What happened". If there is none, moves to the next or previous key event. */
export async function stepThroughAccount({ lab, player, view }: Workspace, step: 1 | -1): Promise<void> {
  // Pressing Next again during the animation jumps to the end of the animation instead of restarting it.
  if (step === -1 || !player.getPlaying().isOnJourney) player.pause()
  const lines = listLines(
    addDrillResult(await lab.account(), findGradedDrill(view.get().watched, lab.getState())),
  )
  const { row } = lab.getState().frame
  const line = step === 1 ? lines.find((each) => each.row > row) : lines.findLast((each) => each.row < row)
  if (line === undefined) player.seek({ by: 'landmark', step })
  else player.playTo(line)
}

/** Focuses the "Why?" button of the latest harm, or else the current line. By Tab, they come after the whole stage. */
export function focusAccount(player: Workspace['player']): void {
  player.pause()
  const findLast = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(`.sandbox-account ${selector}`)].at(-1)
  const target = findLast('[data-tone=harm] .lesson-why') ?? findLast('[aria-current]') ?? findLast('button')
  target?.focus()
}

interface Expansion {
  /** An expanded account replaces the client status and the settings. */
  readonly isExpanded: boolean
  readonly setExpanded: (isExpanded: boolean) => void
}

interface Props extends Expansion {
  readonly account: Account
  readonly triggers: SandboxPicture['triggers']
  readonly isDrill: boolean
}

/**
 * The "What happened" panel. Lines stay listed after a rewind, so that the user can seek forward to their events again.
 */
export function WhatHappened(props: Props) {
  const seenUs = useFurthestSeenUs()
  const why = useWhyState(props.account)
  const lines = listLines(why.account)
  const seenRow = lines.findLast(({ atUs }) => atUs <= seenUs)?.row ?? -1
  const reachedRow = useLabPart(({ frame }) => lines.findLast(({ row }) => row <= frame.row)?.row ?? -1)
  return (
    <WhyContext value={why}>
      <Actions {...props} account={why.account} seenRow={seenRow} reachedRow={reachedRow} />
    </WhyContext>
  )
}

interface Rows {
  readonly seenRow: number
  readonly reachedRow: number
}

const Actions = memo(function Actions({
  account,
  triggers,
  isDrill,
  isExpanded,
  setExpanded,
  ...rows
}: Props & Rows) {
  const list = useRef<HTMLOListElement>(null)
  // Deliberate extra dependencies: scroll the current line into view when the playhead reaches another line, or the
  // list changes in length or height.
  useEffect(() => showCurrentLine(list.current!), [rows.reachedRow, account.actions.length, isExpanded])
  return (
    <section className="sandbox-account" aria-labelledby="sandbox-account">
      <header>
        <h2 id="sandbox-account">What happened</h2>
        <Undo />
        <Expand isExpanded={isExpanded} setExpanded={setExpanded} />
      </header>
      <ol ref={list} aria-live="polite">
        {account.actions.length === 0 &&
          (account === PENDING_ACCOUNT ? (
            <li className="soft">Working out what happened…</li>
          ) : isDrill ? (
            <li className="soft">The drill has injected no fault.</li>
          ) : (
            <Empty trigger={triggers[0]} />
          ))}
        {account.actions.map((each) => (
          <ActionEntry key={each.id} action={each} {...rows} />
        ))}
        {account.otherHarms && (
          <OtherHarms lines={account.otherHarms} isAlone={account.actions.length === 0} {...rows} />
        )}
        {account.miss && <Miss line={account.miss} reachedRow={rows.reachedRow} />}
      </ol>
      {account !== PENDING_ACCOUNT && <Updating />}
    </section>
  )
})

/**
 * Scrolls the current line into view, but restores the page's scroll position so that the stage stays visible on narrow
 * screens.
 */
function showCurrentLine(list: HTMLElement): void {
  const page = list.closest('main')
  const top = page?.scrollTop
  const current = [...list.querySelectorAll('[aria-current]')].at(-1)
  current?.scrollIntoView({ block: 'nearest' })
  if (page?.scrollTop !== top) page?.scrollTo({ top: top! })
}

/** Under load the reruns take seconds, and until then the list describes an earlier moment. */
function Updating() {
  return useIsLabBusy() ? <p className="sandbox-updating">Updating…</p> : null
}

function Expand({ isExpanded, setExpanded }: Expansion) {
  const Icon = isExpanded ? Minimize2 : Maximize2
  return (
    <button type="button" className="btn" onClick={() => setExpanded(!isExpanded)}>
      <Icon size={16} aria-hidden /> {isExpanded ? 'Collapse' : 'Expand'}
    </button>
  )
}

function Undo() {
  const { lab, player } = useWorkspace()
  const lastAction = useLabPart((state) => state.lastAction)
  const undo = () => {
    player.pause()
    void lab.undo()
  }
  return (
    <button
      type="button"
      className="btn"
      aria-disabled={lastAction === null}
      title={lastAction ?? undefined}
      onClick={undo}
    >
      <Undo2 size={16} aria-hidden /> Undo
    </button>
  )
}

function Empty({ trigger }: { readonly trigger: SandboxPicture['triggers'][number] | undefined }) {
  const workspace = useWorkspace()
  const broken = useLabPart(({ frame }) => listInvariants(frame)[0]?.harm?.explanation)
  return (
    <li className="sandbox-empty">
      {broken ? (
        <p className="sandbox-harm">{`The design breaks its invariant without any fault. ${broken}`}</p>
      ) : (
        <p className="soft">Break something to see what it causes.</p>
      )}
      {trigger && (
        <button type="button" className="btn framed" onClick={() => armTrigger(workspace, trigger.id)}>
          {trigger.title}
        </button>
      )}
    </li>
  )
}

function ActionEntry({ action, ...rows }: Rows & { readonly action: ActionAccount }) {
  const workspace = useWorkspace()
  const { ids = [action.id] } = action
  const listActive = ({ frame }: LabState) => frame.faults.filter(({ id }) => ids.includes(id))
  const isActive = useLabPart((state) => listActive(state).length > 0)
  const heal = () => {
    const { lab } = workspace
    const commands = listActive(lab.getState()).map(({ id }) => ({ kind: 'heal', fault: id }) as const)
    changeRun(workspace, () => lab.injectAll('Heal', commands))
  }
  const Icon = iconOf(action)
  return (
    <li>
      <div className="sandbox-action">
        <Icon size={18} aria-hidden />
        <Line line={action} time={formatSeconds(action.atUs)} reachedRow={rows.reachedRow} />
        {isActive && (
          <button
            type="button"
            className="btn sandbox-heal"
            aria-label={`Heal: ${action.text}`}
            onClick={heal}
          >
            Heal
          </button>
        )}
      </div>
      <Consequences
        lines={action.consequences}
        formatTime={(us) => `+${formatDuration(us - action.atUs)}`}
        {...rows}
      />
      {action.control && action.control.totals.length > 0 && <TotalsTable {...action.control} />}
      {action.control && listControlNotes(action.control).map((text) => <Detail key={text} text={text} />)}
    </li>
  )
}

/** Lists the failures that are not attributed to any action. */
function OtherHarms({
  lines,
  isAlone,
  ...rows
}: Rows & { readonly lines: readonly Consequence[]; readonly isAlone: boolean }) {
  if (lines.every(({ row }) => row > rows.seenRow)) return null
  return (
    <li>
      <p className="soft">{isAlone ? 'Harm without any fault' : 'Other harm'}</p>
      <Consequences lines={lines} formatTime={formatSeconds} {...rows} />
    </li>
  )
}

interface ConsequencesProps extends Rows {
  readonly lines: readonly Consequence[]
  readonly formatTime: (us: number) => string
}

function Consequences({ lines, formatTime, seenRow, reachedRow }: ConsequencesProps) {
  return (
    <ol>
      {lines
        .filter(({ row }) => row <= seenRow)
        .map((line, i, all) => (
          // The React key must not depend on the line's text. That text counts requests up to the playhead, so it
          // changes during playback.
          <li
            key={`${line.row} ${i - all.findIndex(({ row }) => row === line.row)}`}
            data-tone={line.tone}
            data-topic={line.topic}
          >
            <Line line={line} time={formatPeriod(line, formatTime).join('\nto ')} reachedRow={reachedRow} />
            <LineDetails {...selectDetails(all, i)} />
            {!line.isState && <Why line={line} />}
          </li>
        ))}
    </ol>
  )
}

function Miss({ line, reachedRow }: { line: Consequence; reachedRow: number }) {
  return (
    <li className="sandbox-miss">
      <div className="sandbox-action">
        <CircleX size={18} aria-hidden />
        <Line line={line} time={formatSeconds(line.atUs)} reachedRow={reachedRow} />
      </div>
      <p className="soft sandbox-explanation">{line.explanation}</p>
    </li>
  )
}

function Line({ line, time, reachedRow }: { line: AccountLine; time: string; reachedRow: number }) {
  const { select } = use(WhyContext)!
  const withLabels = useNodeLabels()
  const seek = () => select(line, false)
  return (
    <button
      type="button"
      className="sandbox-line"
      aria-current={line.row === reachedRow ? 'step' : undefined}
      data-ahead={line.row > reachedRow || undefined}
      onClick={seek}
    >
      <span>{withLabels(line.text)}</span> <time>{time}</time>
    </button>
  )
}
