// A text alternative to the stage: a tree of nodes (role, term, log, timers), links and in-flight messages, each with
// its actions.

import { ChevronRight, Ellipsis } from 'lucide-react'
import { Button, Collection, Tree, TreeItem, TreeItemContent } from 'react-aria-components'
import { agreementText, byDisagreement } from '../../../kit/pictures/agreement.ts'
import type { NodePicture } from '../../../kit/pictures/picture.ts'
import type { CellPicture, TablePicture } from '../../../kit/pictures/tablePicture.ts'
import { counted } from '../../../kit/system/words.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { clock } from '../../base/format.ts'
import { thingKey } from '../../base/selectable.ts'
import { keyWord } from '../../figures/logTable/logTable.ts'
import { partWords } from '../../figures/stage/ariaLabels.ts'
import type { Selection } from '../../state/view.ts'
import { useLab, useView, useWorkspace } from '../../state/workspace.ts'

interface Branch {
  readonly id: string
  readonly text: string
  readonly target: Selection | null
  readonly children: readonly Branch[]
}

export function Outline() {
  const { view } = useWorkspace()
  const state = useLab()
  const { selection } = useView()
  const branches = outline(state)
  const targets = new Map(flat(branches).map((branch) => [branch.id, branch.target]))
  return (
    <section aria-labelledby="outline-title">
      <h3 id="outline-title">Cluster outline</h3>
      <Tree
        aria-labelledby="outline-title"
        className="outline"
        items={branches}
        defaultExpandedKeys={['nodes', 'keys', 'flights']}
        selectionMode="single"
        selectionBehavior="replace"
        selectedKeys={selection === null ? [] : [thingKey(selection)]}
        onSelectionChange={(keys) => {
          const [key] = keys === 'all' ? [] : [...keys]
          const target = targets.get(String(key)) ?? null
          if (target !== null) view.set({ selection: target })
        }}
      >
        {render}
      </Tree>
    </section>
  )
}

function partBranches({ id, parts = [] }: NodePicture): Branch[] {
  const texts = parts.map(partWords).filter((text) => text !== '')
  return texts.map((text, i) => ({ id: `part ${id} ${i}`, text, target: null, children: [] }))
}

function render(branch: Branch) {
  return (
    <TreeItem key={branch.id} id={branch.id} textValue={branch.text} className="outline-item">
      <TreeItemContent>
        {({ hasChildItems, level, isExpanded }) => (
          <div className="outline-row" style={{ paddingInlineStart: (level - 1) * 14 }}>
            {hasChildItems ? (
              <Button slot="chevron" className="icon" data-open={isExpanded || undefined}>
                <ChevronRight size={14} aria-hidden />
              </Button>
            ) : (
              <span className="icon" />
            )}
            <span className="outline-text">{branch.text}</span>
            {branch.target !== null && <Actions target={branch.target} of={branch.text} />}
          </div>
        )}
      </TreeItemContent>
      <Collection items={branch.children}>{render}</Collection>
    </TreeItem>
  )
}

function Actions({ target, of }: { target: Selection; of: string }) {
  const { view } = useWorkspace()
  return (
    <Button
      className="icon"
      aria-label={`Actions: ${of}`}
      onPress={(event) => {
        const place = event.target.getBoundingClientRect()
        view.set({ selection: target, menu: { target, x: place.left, y: place.bottom } })
      }}
    >
      <Ellipsis size={16} aria-hidden />
    </Button>
  )
}

function flat(branches: readonly Branch[]): readonly Branch[] {
  return branches.flatMap((branch) => [branch, ...flat(branch.children)])
}

function outline({ frame }: LabState): readonly Branch[] {
  const { nodes, links, flights, walls } = frame.cluster
  const leaf = (id: string, text: string): Branch => ({ id, text, target: null, children: [] })
  return [
    {
      ...leaf('nodes', counted(nodes.length, 'node')),
      children: nodes.map((node) => {
        const target: Selection = { kind: 'node', id: node.id }
        const status = node.status === 'up' || node.caption.includes(node.status) ? '' : `, ${node.status}`
        return {
          id: thingKey(target),
          text: `${node.id}: ${[...new Set([node.caption, node.detail])].filter(Boolean).join(', ')}${status}`,
          target,
          children: [...partBranches(node), ...details(frame, node.id)],
        }
      }),
    },
    ...(frame.keys.length === 0
      ? []
      : [
          {
            ...leaf('keys', counted(frame.keys.length, 'key')),
            children: byDisagreement(frame.keys).map((key) => leaf(`key ${key.key}`, agreementText(key))),
          },
        ]),
    {
      ...leaf(
        'flights',
        flights.length === 0 ? 'No messages in flight' : `${counted(flights.length, 'message')} in flight`,
      ),
      children: flights.map((flight) => {
        const target: Selection = { kind: 'message', id: flight.id }
        const fate = flight.lost?.reason ?? (flight.isHeld ? 'held' : `arrives at ${clock(flight.arrivesUs)}`)
        return { id: thingKey(target), text: `${flight.line}, ${fate}`, target, children: [] }
      }),
    },
    {
      ...leaf('links', counted(links.length, 'link')),
      children: links.map(({ a, b, cut, disturbed }) => {
        const target: Selection = { kind: 'link', a, b }
        const state = { none: 'open', both: 'cut', forth: `cut ${a} → ${b}`, back: `cut ${b} → ${a}` }[cut]
        return {
          id: thingKey(target),
          text: `${a}–${b}: ${[state, disturbed].filter(Boolean).join(', ')}`,
          target,
          children: [],
        }
      }),
    },
    ...walls.map((wall) =>
      leaf(
        `wall ${wall.fault}`,
        `${wall.name}: ${wall.sides.map((side) => side.join(', ')).join(wall.isOneWay ? ' → ' : ' | ')}`,
      ),
    ),
  ]
}

/** Formats a log entry's attributes, e.g. " (term 3, committed, applied, not on disk)". */
function inBrackets(cell: CellPicture, table: TablePicture): string {
  const parts = [
    ...(cell.tag === '' ? [] : [`${table.key?.tag ?? 'term'} ${cell.tag}`]),
    keyWord(table, cell.state),
    ...(cell.isApplied ? [keyWord(table, 'applied')] : []),
    ...(cell.isOnDisk ? [] : ['not on disk']),
  ]
  return ` (${parts.join(', ')})`
}

function details(frame: LabState['frame'], id: string): readonly Branch[] {
  const picture = frame.cluster.nodes.find((node) => node.id === id)
  const row = frame.table?.rows.find((each) => each.node === id)
  const timers = frame.nodes.find((node) => node.id === id)?.timers ?? []
  const { table } = frame
  const entries = (row?.cells ?? []).flatMap((cell, i) =>
    cell === null || table === null
      ? []
      : [`${table.firstIndex + i}: ${cell.text}${inBrackets(cell, table)}`],
  )
  const lines = [
    row?.snapshot === undefined ? null : `snapshot to ${row.snapshot.lastIndex}`,
    picture !== undefined && picture.badges.length > 0 ? picture.badges.join(', ') : null,
    row === undefined ? null : `log: ${entries.length === 0 ? 'empty' : entries.join('; ')}`,
    row === undefined ? null : `${table?.endTitle}: ${row.end}`,
    ...timers.map((timer) => `timer ${timer.name} at ${clock(timer.dueUs)}`),
  ]
  return lines
    .filter((text) => text !== null)
    .map((text, i) => ({ id: `${id} ${i}`, text, target: null, children: [] }))
}
