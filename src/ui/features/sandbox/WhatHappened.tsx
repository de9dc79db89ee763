// The timeline of "What happened". Selecting a line goes to its moment, and traces its request if it has one.

import { Undo2 } from 'lucide-react'
import { memo, useEffect, useRef } from 'react'
import { formatThousands } from '../../../kit/util/result.ts'
import { type ActionAccount, type Consequence, isAction } from '../../../lab/explain/account/picture.ts'
import type { SandboxPicture } from '../../../lab/session/sandbox/picture.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { changeRun } from '../../actions/playback.ts'
import { iconOf } from '../../base/actionIcons.ts'
import { formatSeconds } from '../../base/format.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import { useLabPart, useWorkspace, type Workspace } from '../../state/workspace.ts'
import { armTrigger } from './Toolbar.tsx'

type Line = ActionAccount | Consequence

/** Moves to the next or previous line. If none is near, moves to the next or previous landmark, such as a commit. */
export async function stepThroughAccount({ lab, player }: Workspace, step: 1 | -1): Promise<void> {
  // Pressing Next again during the animation jumps to the end of the animation instead of restarting it.
  if (step === -1 || !player.getPlaying().isOnJourney) player.pause()
  const moment = await lab.findKeyEvent(step)
  if (moment === null) player.seek({ by: 'landmark', step })
  else player.playTo(moment)
}

/** Focuses "Show me", or else the current line. By Tab, they come after the whole stage. */
export function focusAccount(player: Workspace['player']): void {
  player.pause()
  const selectors = ['.run-summary button', '.sandbox-account [aria-current]', '.sandbox-account button']
  selectors.flatMap((each) => document.querySelector<HTMLElement>(each) ?? [])[0]?.focus()
}

interface Props {
  readonly lines: readonly Line[]
  /** Shown until the first action. Null for a drill or a puzzle. */
  readonly sandbox: SandboxPicture | null
}

export const WhatHappened = memo(function WhatHappened({ lines, sandbox }: Props) {
  const list = useRef<HTMLOListElement>(null)
  const { height } = useBox(list)
  const reached = useLabPart(({ frame }) =>
    lines.findLastIndex(({ row, atUs }) => row <= frame.row && atUs <= frame.atUs),
  )
  // Deliberate extra dependencies: the current line moves when the playhead does, or when the list changes in size.
  useEffect(() => showCurrentLine(list.current!), [reached, lines.length, height])
  const hasAction = lines.some(isAction)
  // A puzzle has its own Undo.
  const isPuzzle = useLabPart(({ task }) => task !== null)
  return (
    <section className="sandbox-account" aria-labelledby="sandbox-account">
      <header>
        <h2 id="sandbox-account">What happened</h2>
        {!isPuzzle && <Undo />}
      </header>
      <ol ref={list}>
        {!hasAction && sandbox && <Invitation {...sandbox} />}
        {lines.map((line, i) => (
          // The text is no key, because it counts requests up to the playhead.
          <Entry
            key={`${line.row} ${i - lines.findIndex(({ row }) => row === line.row)}`}
            line={line}
            place={Math.sign(i - reached)}
          />
        ))}
      </ol>
    </section>
  )
})

/** Scrolls only the list, so that the stage and the summary stay where they are. */
function showCurrentLine(list: HTMLElement): void {
  const current = list.querySelector('[aria-current]')?.parentElement
  if (!current) return
  const bottom = current.offsetTop + current.offsetHeight - list.clientHeight
  list.scrollTop = Math.min(current.offsetTop, Math.max(list.scrollTop, bottom))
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

function Invitation({ guarantee, triggers: [trigger] }: SandboxPicture) {
  const workspace = useWorkspace()
  // Nothing guarantees that the user's code is correct.
  const label = useLabPart(({ code }) => (code ? 'Goal:' : 'Guarantee:'))
  return (
    <li className="sandbox-empty">
      {guarantee !== null && (
        <p className="sandbox-guarantee">
          <b>{label}</b> {guarantee}
        </p>
      )}
      {trigger ? (
        <button type="button" className="btn framed" onClick={() => armTrigger(workspace, trigger.id)}>
          {trigger.title}
        </button>
      ) : (
        <p className="soft">Break something to see what it causes.</p>
      )}
    </li>
  )
}

/** `place` is 0 for the line at the playhead, and 1 for those after it. */
function Entry({ line, place }: { readonly line: Line; readonly place: number }) {
  const { player, view } = useWorkspace()
  const isSampled = useLabPart(({ frame }) => frame.clients?.outcome.sample !== undefined)
  const Icon = isAction(line) && iconOf(line)
  const {
    tone = 'action',
    request,
    repeats,
  }: Partial<Consequence> | { tone?: 'action'; request?: never; repeats?: never } = isAction(line) ? {} : line
  const select = () => {
    player.pause()
    player.seek({ row: line.row, us: line.atUs })
    if (request) view.set({ traced: request })
  }
  return (
    <li data-tone={tone}>
      <button
        type="button"
        className="sandbox-line"
        aria-current={place === 0 ? 'step' : undefined}
        data-ahead={place > 0 || undefined}
        onClick={select}
      >
        {Icon ? <Icon size={14} aria-hidden /> : <i />}
        <span>
          {line.text}
          {repeats && (
            <small>{` +${formatThousands(repeats - 1)} more${isSampled ? ' in the sample' : ''}`}</small>
          )}
        </span>
        <time>{formatSeconds(line.atUs)}</time>
      </button>
      {isAction(line) && <Heal action={line} />}
    </li>
  )
}

function Heal({ action: { ids, text } }: { readonly action: ActionAccount }) {
  const workspace = useWorkspace()
  const listActive = ({ frame }: LabState) => frame.faults.filter(({ id }) => ids.includes(id))
  const isActive = useLabPart((state) => listActive(state).length > 0)
  const heal = () => {
    const { lab } = workspace
    const commands = listActive(lab.getState()).map(({ id }) => ({ kind: 'heal', fault: id }) as const)
    changeRun(workspace, () => lab.injectAll('Heal', commands))
  }
  if (!isActive) return null
  return (
    <button type="button" className="text-button" aria-label={`Heal: ${text}`} onClick={heal}>
      Heal
    </button>
  )
}
