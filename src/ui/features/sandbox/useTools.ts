// Connects the toolbar's state machine to the lab.

import { useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { createTools, type Tool, type Tools } from '../../../lab/session/sandbox/tools.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { listOtherSideRepairs } from '../../actions/faults.ts'
import { nodeOf } from '../../actions/names.ts'
import { changeRun, holdPlayback } from '../../actions/playback.ts'
import { nameWithRegion } from '../../actions/regions.ts'
import { isGroup, type StageItem } from '../../base/selectable.ts'
import { labelNodes } from '../../state/nodeLabels.ts'
import { frameOfSide, listAffectedFrames, sharesActions } from '../../state/sides.ts'
import { useWorkspace, type Workspace } from '../../state/workspace.ts'
import { type Choice, findMessage, listChoices, mergeChoices, partitionOf } from './commands.ts'
import { listServersForMenu } from './listedServers.ts'

export interface OpenMenu {
  readonly target: StageItem
  readonly title: string
  readonly choices: readonly Choice[]
  readonly choose: (choice: Choice) => void
  readonly close: () => void
}

export interface Toolbox {
  readonly actor: Tools
  readonly menu: OpenMenu | null
  openMenu(target: StageItem): void
}

export function useToolbox(latencyUs: number): Toolbox {
  const workspace = useWorkspace()
  const [menu, setMenu] = useState<OpenMenu | null>(null)
  const latency = useRef(latencyUs)
  latency.current = latencyUs
  const tools = useMemo(() => {
    const openMenu = (target: StageItem, tool?: Tool) =>
      void showMenu(workspace, target, latency.current, setMenu, tool)
    const apply = (tool: Tool, target: StageItem) => {
      if (tool === 'select' || tool === 'partition') openMenu(target)
      else if (isGroup(target)) openMenu(target, tool)
      else changeRun(workspace, () => applyTool(workspace, tool, target, latency.current))
    }
    const actor = createTools({
      apply,
      partition: (side) => partition(workspace, side),
    })
    return { actor, openMenu: (target: StageItem) => openMenu(target) }
  }, [workspace])
  return useMemo(() => ({ ...tools, menu }), [tools, menu])
}

export function useToolState(actor: Tools): ReturnType<Tools['getSnapshot']> {
  const subscribe = useMemo(() => (notify: () => void) => actor.subscribe(notify).unsubscribe, [actor])
  return useSyncExternalStore(subscribe, () => actor.getSnapshot())
}

/**
 * Fetches the menu entries for a target. The frame is read before the lab is queried, because pausing can move the
 * playhead past a message's arrival.
 */
export async function fetchChoices(
  workspace: Pick<Workspace, 'lab'>,
  target: StageItem,
  latencyUs: number,
): Promise<readonly Choice[]> {
  const { lab } = workspace
  const state = lab.getState()
  const frame = frameOfSide(state, target.isCompared)
  if (isGroup(target)) {
    const { servers: ids, ...side } = target
    const servers = listServersForMenu(frame, ids).map(async ({ id, ...server }) => ({
      ...server,
      choices: await fetchChoices(workspace, { ...side, kind: 'node', id }, latencyUs),
    }))
    return mergeChoices(await Promise.all(servers))
  }
  // Only a node needs the items. Every target waits for the lab, so that a click cannot overtake an earlier one.
  const items = await lab.menu(target.kind === 'node' ? target.id : null, target.isCompared)
  const repairs = listOtherSideRepairs(state, target).map(({ title, command }) => ({
    title,
    does: { commands: [command] },
  }))
  return listChoices({ frame, run: state.run, latencyUs }, target, items).toSpliced(1, 0, ...repairs)
}

function perform({ lab }: Workspace, { title, does }: Choice): Promise<unknown> {
  if ('edit' in does) return lab.editSandbox(does.edit)
  return does.commands.length === 1 ? lab.inject(does.commands[0]!) : lab.injectAll(title, does.commands)
}

async function showMenu(
  workspace: Workspace,
  target: StageItem,
  latencyUs: number,
  setMenu: (menu: OpenMenu | null) => void,
  tool?: Tool,
): Promise<void> {
  const { lab, view } = workspace
  const release = holdPlayback(workspace)
  const title = describe(lab.getState(), target)
  const all = await fetchChoices(workspace, target, latencyUs)
  const choices = all.filter((each) => tool === undefined || each.tool === tool)
  if (choices.length === 0) return release()
  view.set({ selection: isGroup(target) ? null : target })
  const close = () => {
    setMenu(null)
    release()
  }
  // Dismissing the menu keeps the selection, so that a compact card stays expanded.
  const choose = (choice: Choice) => {
    view.set({ selection: null })
    void perform(workspace, choice)
  }
  setMenu({ target, title, choices, close, choose })
}

function describe(state: LabState, target: StageItem): string {
  const frame = frameOfSide(state, target.isCompared)
  if (target.kind === 'link') return `Link ${target.a}–${target.b}`
  if (target.kind === 'node') {
    const { label = target.id, role } = nodeOf(frame, target.id) ?? {}
    const name = frame.flow === null ? label : nameWithRegion(target.id, frame.cluster.map)
    // A branch's side offers the first side's actions, and a node can have another role there.
    return role && (state.compare === null || sharesActions(state)) ? `${name}, ${role}` : name
  }
  const message = findMessage(frame, target.id)
  return message ? `${message.caption}, ${message.from} to ${message.to}` : 'Message'
}

async function applyTool(
  workspace: Workspace,
  tool: Tool,
  target: StageItem,
  latencyUs: number,
): Promise<unknown> {
  if (tool.startsWith('request:')) return sendRequest(workspace, tool.slice('request:'.length), target)
  const choice = (await fetchChoices(workspace, target, latencyUs)).find((each) => each.tool === tool)
  if (choice !== undefined) return perform(workspace, choice)
  return workspace.view.set({ notice: 'That tool needs a running server, a link or a message' })
}

export async function sendRequest(
  { lab, view }: Workspace,
  action: string,
  target: StageItem,
): Promise<unknown> {
  const items = target.kind === 'node' ? await lab.menu(target.id, target.isCompared) : []
  const item = items.find(({ id }) => id === action)
  if (item !== undefined) return lab.inject(item.command)
  const isClient = target.kind === 'node' && nodeOf(lab.getState().frame, target.id)?.glyph === 'client'
  return view.set({
    notice: isClient
      ? `${labelNodes(lab.getState(), target.id)} cannot do that now`
      : 'Requests come from clients. Pick one',
  })
}

function partition(workspace: Workspace, side: readonly string[]): void {
  const [cut] = listAffectedFrames(workspace.lab.getState()).flatMap(
    (frame) => partitionOf(frame, side) ?? [],
  )
  if (cut === undefined) workspace.view.set({ notice: 'There is no working link between those two sides' })
  else changeRun(workspace, () => workspace.lab.inject(cut))
}
