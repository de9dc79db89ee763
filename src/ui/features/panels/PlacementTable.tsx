// The full placement data as tables, including details that the figures omit. When two runs are compared, both appear
// in the same table rows.

import { type ReactNode, useState } from 'react'
import { fairShares, maxOverMean, type RingModel } from '../../figures/ring/model.ts'
import {
  bytesProgressText,
  groupedNumberText,
  loadRatioText,
  percent,
  signedNumberText,
} from '../../figures/ring/numbers.ts'
import { placeText } from '../../figures/ring/ringItems.ts'
import { useView, useWorkspace } from '../../state/workspace.ts'

interface Props {
  readonly here: RingModel
  readonly there: RingModel | null
  readonly names: readonly [string, string]
}

export function PlacementTable({ here, there, names }: Props) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls can be reached by keys
    <section className="placement-tables" aria-label="Placement metrics" tabIndex={0}>
      {there === null ? (
        <Numbers model={here} />
      ) : (
        <ComparedSummary here={here} there={there} names={names} />
      )}
      <Nodes here={here} there={there} names={names} />
      <Moves model={here} title={there === null ? 'Old and new owners' : `Old and new owners, ${names[0]}`} />
      {there !== null && <Moves model={there} title={`Old and new owners, ${names[1]}`} />}
      <SchemeComparison model={here} />
      <StaleRoutingTables model={here} />
      <Keys here={here} there={there} names={names} />
    </section>
  )
}

function Table({ caption, children }: { caption: ReactNode; children: ReactNode }) {
  return (
    <table className="placement-table">
      <caption>{caption}</caption>
      {children}
    </table>
  )
}

function Head({ columns }: { columns: readonly string[] }) {
  return (
    <thead>
      <tr>
        {columns.map((column, i) => (
          <th key={i} scope="col">
            {column}
          </th>
        ))}
      </tr>
    </thead>
  )
}

function Row({
  name,
  cells,
  isSelected = false,
}: {
  name: ReactNode
  cells: readonly string[]
  isSelected?: boolean
}) {
  return (
    <tr data-selected={isSelected || undefined}>
      <th scope="row">{name}</th>
      {cells.map((cell, i) => (
        <td key={i} className="data">
          {cell}
        </td>
      ))}
    </tr>
  )
}

function summaryOf(model: RingModel): ReadonlyMap<string, string> {
  const { picture, totals } = model
  const { scheme, change, moved, ideal, isMoving } = picture
  const fullest = (ratio: number | null) => (ratio === null ? 'none' : loadRatioText(ratio))
  return new Map([
    ['sharding scheme', scheme],
    ['latest change', change ?? 'none'],
    ['keys reassigned', `${groupedNumberText(totals.moved)} of ${groupedNumberText(totals.keys)}`],
    ['share of keys reassigned', moved === null ? 'none' : percent(moved)],
    ['minimum to rebalance', ideal === null ? 'none' : percent(ideal)],
    ['replicas created for it', `${groupedNumberText(totals.made)} of ${groupedNumberText(totals.copies)}`],
    [
      'bytes moved',
      change === null || totals.bytes === null
        ? 'none'
        : bytesProgressText(totals.bytes.made, totals.bytes.all),
    ],
    ['keys still moving', isMoving ? 'yes' : 'no'],
    ['max keys / fair share', fullest(maxOverMean(picture, 'keys'))],
    ['max recent requests / fair share', fullest(maxOverMean(picture, 'load'))],
  ])
}

function Numbers({ model }: { model: RingModel }) {
  return (
    <Table caption="The latest change">
      <tbody>
        {[...summaryOf(model)].map(([title, value]) => (
          <Row key={title} name={title} cells={[value]} />
        ))}
      </tbody>
    </Table>
  )
}

function ComparedSummary({ here, there, names }: Props & { readonly there: RingModel }) {
  const [mine, theirs] = [summaryOf(here), summaryOf(there)]
  return (
    <Table caption="The latest change in both runs">
      <Head columns={['metric', ...names]} />
      <tbody>
        {[...mine].map(([title, value]) => (
          <Row key={title} name={title} cells={[value, theirs.get(title) ?? '']} />
        ))}
        <Row name="keys whose owner differs" cells={[differingOwnersText(here, there), '']} />
      </tbody>
    </Table>
  )
}

/**
 * Counts the keys that have a different primary owner in the two runs, formatted as "N of M". Only keys present in both
 * runs are counted.
 */
function differingOwnersText(here: RingModel, there: RingModel): string {
  const theirs = new Map(there.picture.keys.map((key) => [key.key, ownerIn(there, key.owners[0])]))
  const both = here.picture.keys.filter(({ key }) => theirs.has(key))
  const differ = both.filter(({ key, owners }) => theirs.get(key) !== ownerIn(here, owners[0]))
  return `${groupedNumberText(differ.length)} of ${groupedNumberText(both.length)}`
}

function ownerIn({ picture }: RingModel, node: number | undefined): string {
  return picture.nodes[node ?? -1]?.id ?? 'nobody'
}

function Nodes({ here, there, names }: Props) {
  const { picture, shares, tokens } = here
  const fair = fairShares(picture, 'keys')
  const theirs = new Map(there?.picture.nodes.map((node) => [node.id, node]))
  const { selection } = useView()
  return (
    <Table caption="Nodes">
      <Head
        columns={[
          'node',
          ...(there === null ? ['keys'] : [`keys, ${names[0]}`, `keys, ${names[1]}`]),
          'before',
          'difference',
          '× fair share',
          ...(shares === null ? [] : ['share of ring', 'virtual nodes']),
          'replicas',
          'recent requests',
          'weight',
          'state',
        ]}
      />
      <tbody>
        {picture.nodes.map((node, i) => (
          <Row
            key={node.id}
            name={<NodeButton id={node.id} />}
            isSelected={selection?.kind === 'node' && selection.id === node.id}
            cells={[
              groupedNumberText(node.keys),
              ...(there === null ? [] : [String(theirs.get(node.id)?.keys ?? '')]),
              node.keysBefore === null ? '' : groupedNumberText(node.keysBefore),
              node.keysBefore === null ? '' : signedNumberText(node.keys - node.keysBefore),
              fair[i]! > 0 ? loadRatioText(node.keys / fair[i]!) : '',
              ...(shares === null ? [] : [percent(shares[i]!), groupedNumberText(tokens![i]!)]),
              groupedNumberText(node.held),
              groupedNumberText(node.load),
              String(node.weight),
              stateText(node),
            ]}
          />
        ))}
      </tbody>
    </Table>
  )
}

function stateText({ isUp, isMember }: RingModel['picture']['nodes'][number]): string {
  if (!isUp) return isMember ? 'member, down' : 'down'
  return isMember ? 'member' : 'not a member'
}

function NodeButton({ id }: { id: string }) {
  const { view } = useWorkspace()
  const { selection } = useView()
  const isSelected = selection?.kind === 'node' && selection.id === id
  return (
    <button
      type="button"
      className="btn table-name"
      aria-pressed={isSelected}
      onClick={() => view.set({ selection: isSelected ? null : { kind: 'node', id } })}
    >
      {id}
    </button>
  )
}

function Moves({ model: { picture, totals }, title }: { model: RingModel; title: string }) {
  if (picture.moves.length === 0) return null
  const name = (node: number) => picture.nodes[node]!.id
  return (
    <Table caption={title}>
      <Head columns={['from', 'to', 'keys', 'share of moved keys']} />
      <tbody>
        {picture.moves.map(({ from, to, keys }) => (
          <Row
            key={`${from}-${to}`}
            name={name(from)}
            cells={[name(to), groupedNumberText(keys), percent(keys / totals.moved)]}
          />
        ))}
      </tbody>
    </Table>
  )
}

/** Shows how each scheme would place this run's keys and handle its latest change. */
function SchemeComparison({ model: { picture } }: { model: RingModel }) {
  return (
    <Table caption="All schemes, with the same keys and change">
      <Head columns={['scheme', 'keys moved', 'max / fair share', 'spread']} />
      <tbody>
        {picture.schemes.map(({ id, title, isChosen, moved, maxOverMean: max, sdOverMean }) => (
          <Row
            key={id}
            name={isChosen ? `${title} (here)` : title}
            isSelected={isChosen}
            cells={[moved === null ? 'no change' : percent(moved), loadRatioText(max), percent(sdOverMean)]}
          />
        ))}
      </tbody>
    </Table>
  )
}

function StaleRoutingTables({ model: { picture } }: { model: RingModel }) {
  if (picture.behind.length === 0) return null
  return (
    <Table caption="Stale routing tables">
      <Head columns={['node', 'uses', 'misrouted keys']} />
      <tbody>
        {picture.behind.map(({ who, says, owners }) => (
          <Row
            key={who}
            name={who}
            cells={[
              says,
              groupedNumberText(owners.filter((node, i) => node !== picture.keys[i]!.owners[0]).length),
            ]}
          />
        ))}
      </tbody>
    </Table>
  )
}

function Keys({ here, there, names }: Props) {
  const [isOnlyMoved, setOnlyMoved] = useState(false)
  const { picture, states, byPlace } = here
  const { view } = useWorkspace()
  const { key: pinned } = useView()
  const list = (model: RingModel, owners: readonly number[]) =>
    owners.map((node) => ownerIn(model, node)).join(', ')
  const theirs = new Map(there?.picture.keys.map((key) => [key.key, list(there, key.owners)]))
  const changes = (index: number) => {
    const { key, owners } = picture.keys[index]!
    return states[index]!.isMoved || (there !== null && theirs.get(key) !== list(here, owners))
  }
  const shown = isOnlyMoved ? byPlace.filter(changes) : byPlace
  return (
    <Table
      caption={
        <>
          Keys in ring order
          <label className="only-moved">
            <input
              type="checkbox"
              checked={isOnlyMoved}
              onChange={(event) => setOnlyMoved(event.target.checked)}
            />
            only keys that move{there !== null && ' or differ'}
          </label>
        </>
      }
    >
      <Head
        columns={[
          'key',
          'place',
          ...(there === null ? ['owners'] : names.map((name) => `owners, ${name}`)),
          'before',
          'stored on',
          'change',
        ]}
      />
      <tbody>
        {shown.map((index) => {
          const { key, at, owners, ownersBefore, held } = picture.keys[index]!
          return (
            <Row
              key={key}
              isSelected={key === pinned}
              name={
                <button
                  type="button"
                  className="btn table-name"
                  aria-pressed={key === pinned}
                  onClick={() => view.set({ key: key === pinned ? null : key })}
                >
                  {key}
                </button>
              }
              cells={[
                placeText(at),
                list(here, owners),
                ...(there === null ? [] : [theirs.get(key) ?? '']),
                list(here, ownersBefore),
                list(here, held),
                states[index]!.isMoved ? (states[index]!.isAwaited ? 'moves' : 'moved') : '',
              ]}
            />
          )
        })}
      </tbody>
    </Table>
  )
}
