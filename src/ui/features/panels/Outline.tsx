// A text alternative to the stage: a tree of nodes (role, term, log, timers), links and in-flight messages, each with
// its actions.

import { ChevronRight, Ellipsis } from 'lucide-react'
import { Button, Collection, Tree, TreeItem, TreeItemContent } from 'react-aria-components'
import { agreementText, byDisagreement } from '../../../kit/pictures/agreement.ts'
import type { Legend } from '../../../kit/pictures/nodeParts.ts'
import type { NodePicture } from '../../../kit/pictures/picture.ts'
import type { CellPicture, TablePicture } from '../../../kit/pictures/tablePicture.ts'
import { pluralize } from '../../../kit/system/words.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { formatSimTime } from '../../base/format.ts'
import { stageItemKey } from '../../base/selectable.ts'
import { legendText } from '../../figures/logTable/logTable.ts'
import { partAriaLabel } from '../../figures/stage/ariaLabels.ts'
import type { Selection } from '../../state/view.ts'
import { useLab, useView, useWorkspace } from '../../state/workspace.ts'

interface OutlineItem {
  readonly id: string
  readonly text: string
  readonly target: Selection | null
  readonly children: readonly OutlineItem[]
}

export function Outline() {
  const { view } = useWorkspace()
  const state = useLab()
  const { selection } = useView()
  const branches = outline(state)
  const targets = new Map(flattenItems(branches).map((branch) => [branch.id, branch.target]))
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
        selectedKeys={selection === null ? [] : [stageItemKey(selection)]}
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

function partItems({ id, parts = [] }: NodePicture, legend: Legend | null): OutlineItem[] {
  const texts = parts.map((part) => partAriaLabel(part, legend)).filter((text) => text !== '')
  return texts.map((text, i) => ({ id: `part ${id} ${i}`, text, target: null, children: [] }))
}

function render(branch: OutlineItem) {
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

function flattenItems(branches: readonly OutlineItem[]): readonly OutlineItem[] {
  return branches.flatMap((branch) => [branch, ...flattenItems(branch.children)])
}

function outline({ frame, sim }: LabState): readonly OutlineItem[] {
  const { nodes, links, flights, walls } = frame.cluster
  const leaf = (id: string, text: string): OutlineItem => ({ id, text, target: null, children: [] })
  return [
    {
      ...leaf('nodes', pluralize(nodes.length, 'node')),
      children: nodes.map((node) => {
        const target: Selection = { kind: 'node', id: node.id }
        const status = node.status === 'up' || node.caption.includes(node.status) ? '' : `, ${node.status}`
        return {
          id: stageItemKey(target),
          text: `${node.id}: ${[...new Set([node.caption, node.detail])].filter(Boolean).join(', ')}${status}`,
          target,
          children: [...partItems(node, sim.legend), ...details(frame, node.id)],
        }
      }),
    },
    ...(frame.keys.length === 0
      ? []
      : [
          {
            ...leaf('keys', pluralize(frame.keys.length, 'key')),
            children: byDisagreement(frame.keys).map((key) => leaf(`key ${key.key}`, agreementText(key))),
          },
        ]),
    {
      ...leaf(
        'flights',
        flights.length === 0 ? 'No messages in flight' : `${pluralize(flights.length, 'message')} in flight`,
      ),
      children: flights.map((flight) => {
        const target: Selection = { kind: 'message', id: flight.id }
        const fate =
          flight.lost?.reason ?? (flight.isHeld ? 'held' : `arrives at ${formatSimTime(flight.arrivesUs)}`)
        return { id: stageItemKey(target), text: `${flight.line}, ${fate}`, target, children: [] }
      }),
    },
    {
      ...leaf('links', pluralize(links.length, 'link')),
      children: links.map(({ a, b, cut, disturbed }) => {
        const target: Selection = { kind: 'link', a, b }
        const state = { none: 'open', both: 'cut', forth: `cut ${a} → ${b}`, back: `cut ${b} → ${a}` }[cut]
        return {
          id: stageItemKey(target),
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
function entryAttributesText(cell: CellPicture, table: TablePicture): string {
  const parts = [
    ...(cell.tag === '' ? [] : [`${table.key?.tag ?? 'term'} ${cell.tag}`]),
    legendText(table, cell.state),
    ...(cell.isApplied ? [legendText(table, 'applied')] : []),
    ...(cell.isOnDisk ? [] : ['not on disk']),
  ]
  return ` (${parts.join(', ')})`
}

function details(frame: LabState['frame'], id: string): readonly OutlineItem[] {
  const picture = frame.cluster.nodes.find((node) => node.id === id)
  const row = frame.table?.rows.find((each) => each.node === id)
  const timers = frame.nodes.find((node) => node.id === id)?.timers ?? []
  const { table } = frame
  const entries = (row?.cells ?? []).flatMap((cell, i) =>
    cell === null || table === null
      ? []
      : [`${table.firstIndex + i}: ${cell.text}${entryAttributesText(cell, table)}`],
  )
  const lines = [
    row?.snapshot === undefined ? null : `snapshot to ${row.snapshot.lastIndex}`,
    picture !== undefined && picture.badges.length > 0 ? picture.badges.join(', ') : null,
    row === undefined ? null : `log: ${entries.length === 0 ? 'empty' : entries.join('; ')}`,
    row === undefined ? null : `${table?.endTitle}: ${row.end}`,
    ...timers.map((timer) => `timer ${timer.name} at ${formatSimTime(timer.dueUs)}`),
  ]
  return lines
    .filter((text) => text !== null)
    .map((text, i) => ({ id: `${id} ${i}`, text, target: null, children: [] }))
}
