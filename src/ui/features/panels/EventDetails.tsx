// The default tab: why this event happened, what it changed, what clients saw, and which guarantees hold.

import { useState } from 'react'
import type { PromisePicture } from '../../../kit/pictures/picture.ts'
import { counted } from '../../../kit/system/words.ts'
import type { FeedLine, FieldChange } from '../../../lab/frame.ts'
import { clock, fieldName, fieldValue } from '../../base/format.ts'
import { lazyView } from '../../base/lazy.ts'
import { useShape } from '../../base/useShape.ts'
import { useChain } from '../../state/hooks/useChain.ts'
import { useLab, useLabPart, useWorkspace } from '../../state/workspace.ts'
import { ClientOutcome } from './ClientOutcome.tsx'
import { WhyNot } from './WhyNot.tsx'

const OneRequest = lazyView(async () => (await import('./OneRequest.tsx')).OneRequest)

/** Longer than this and the reasons would be pushed out of sight. */
const SHOWN = 4

export function Story() {
  const { frame } = useLab()
  // There it has a tab of its own.
  const isPhone = useShape() === 'phone'
  return (
    <>
      <Why />
      {frame.flow !== null && !isPhone && <OneRequest />}
      <WhyNot />
      <Changes changes={frame.changes} />
      {frame.clients !== null && (
        <div className="verdict-foot">
          <ClientOutcome outcome={frame.clients.outcome} />
          <Promises promises={frame.promises} isHarmed={frame.clients.outcome.harms.length > 0} />
        </div>
      )}
    </>
  )
}

/** Folded away until somebody asks, and open from then on. */
function Changes({ changes }: { changes: readonly FieldChange[] }) {
  const [isOpen, setOpen] = useState(false)
  const groups = alike(changes)
  return (
    <section aria-labelledby="changes-title">
      <h3 id="changes-title">
        What this event changed{' '}
        {groups.length > 0 && (
          <button
            type="button"
            className="plain quiet"
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          >
            {isOpen ? 'Hide' : counted(groups.length, 'field')}
          </button>
        )}
      </h3>
      {groups.length === 0 && <p className="quiet">No state changed.</p>}
      {isOpen && (
        <dl className="diff">
          {groups.slice(0, SHOWN).map(({ name, path, before, after }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd className="data">
                <span className="quiet">{fieldValue(path, before)} → </span>
                {fieldValue(path, after)}
              </dd>
            </div>
          ))}
        </dl>
      )}
      {isOpen && groups.length > SHOWN && (
        <p className="quiet">and {groups.length - SHOWN} more, in the Node tab</p>
      )}
    </section>
  )
}

/** What changed alike in several fields of a record is one line: "n1 sent index n2, n3 4 → 5". */
function alike(changes: readonly FieldChange[]) {
  const groups = new Map<
    string,
    { name: string; readonly path: string } & Pick<FieldChange, 'before' | 'after'>
  >()
  for (const { node, path, before, after } of changes) {
    const owner = path.slice(0, path.lastIndexOf('.'))
    const key = JSON.stringify([node, owner, before, after])
    const found = groups.get(key)
    const isNested = owner.includes('.')
    if (found !== undefined && isNested) found.name += `, ${fieldName(path).split(' ').at(-1)}`
    else
      groups.set(isNested ? key : `${node} ${path}`, {
        name: `${node} ${fieldName(path)}`,
        path,
        before,
        after,
      })
  }
  return [...groups.values()]
}

/** From the event back to a cause the person knows: their own hand, a timer, or the start. */
function Why() {
  const { player, view } = useWorkspace()
  const { frame } = useLab()
  const { lines: chain, asked } = useChain()
  const [isAll, setAll] = useState(false)
  const [isDetailed, setDetailed] = useState(false)
  const isBefore = useLabPart(({ beat, say }) => beat === 0 && say !== null)
  const here = chain.findIndex(({ row }) => row === frame.row)
  const shown = isAll || chain.length <= 4 ? chain : chain.slice(0, Math.max(3, here + 2))
  return (
    <section aria-labelledby="why-title">
      <div className="why-head">
        <h3 id="why-title">Why</h3>
        <button
          type="button"
          className="plain quiet"
          aria-pressed={isDetailed}
          onClick={() => setDetailed(!isDetailed)}
        >
          Details
        </button>
      </div>
      {asked !== null && asked.title !== null && (
        <p className="asked">
          <span className="data">{asked.title}</span>
          <button type="button" className="plain quiet" onClick={() => view.set({ asked: null })}>
            this event instead
          </button>
        </p>
      )}
      {chain.length === 0 || isBefore ? (
        <p className="quiet">Nothing has happened yet. Press the button above to begin.</p>
      ) : (
        <ol className="chain">
          {shown.map((line) => (
            <Link
              key={line.row}
              line={line}
              isHere={line.row === frame.row}
              isDetailed={isDetailed}
              isTold={line.row === frame.row || (asked !== null && line === chain[0])}
              onGo={() => player.seek({ row: line.row })}
            />
          ))}
          {shown.length < chain.length && (
            <li data-kind="more">
              <button type="button" className="plain quiet" onClick={() => setAll(true)}>
                {chain.length - shown.length} more, back to “{chain.at(-1)?.text}”
              </button>
            </li>
          )}
        </ol>
      )}
      {frame.ties > 1 && isDetailed && (
        <p className="quiet">{frame.ties} events share this microsecond; the seed orders them.</p>
      )}
    </section>
  )
}

interface LinkProps {
  readonly line: FeedLine
  readonly isHere: boolean
  /** With its reasons. */
  readonly isTold: boolean
  /** With the rule of the paper, and the message as it was sent. */
  readonly isDetailed: boolean
  readonly onGo: () => void
}

function Link({ line, isHere, isTold, isDetailed, onGo }: LinkProps) {
  const isFault = useLabPart(
    ({ run }) =>
      line.kind === 'intervention' &&
      run.landmarks.some(({ row, kind }) => row === line.row && kind === 'fault'),
  )
  const kind = line.kind === 'intervention' ? (isFault ? 'fault' : 'hand') : isHere ? 'here' : 'past'
  return (
    <li data-kind={kind} {...(line.hue !== null && { 'data-hue': line.hue })}>
      {isHere ? (
        <p className="strong">{line.text}</p>
      ) : (
        <button type="button" className="plain" onClick={onGo}>
          {line.text}
        </button>
      )}
      <time className="data">{clock(line.atUs).replace(' ms', '')}</time>
      {isTold && (line.also.length > 0 || (isDetailed && line.rule !== null)) && (
        <p className="soft">
          {line.also.map((sentence) => (
            <span key={sentence}>{sentence}. </span>
          ))}
          {isDetailed && line.rule !== null && <span className="rule">{line.rule}</span>}
        </p>
      )}
      {isTold && isDetailed && line.detail !== null && <p className="data quiet">{line.detail}</p>}
    </li>
  )
}

function summary(promises: readonly PromisePicture[], isHarmed: boolean): string {
  const broken = promises.filter((promise) => promise.broken !== null).length
  if (broken > 0) return `${broken} broken`
  if (isHarmed) return 'do not cover this'
  const made = promises.filter((promise) => promise.notMade === null).length
  return made < promises.length ? `${made} hold, ${promises.length - made} not offered` : `all ${made} hold`
}

function Promises({ promises, isHarmed }: { promises: readonly PromisePicture[]; isHarmed: boolean }) {
  const { player } = useWorkspace()
  const [isOpen, setOpen] = useState(false)
  const isWhole = promises.every(({ broken }) => broken === null)
  const gaps = notMade(promises)
  const sorted = promises
    .filter(({ broken, notMade }) => broken !== null || notMade === null)
    .sort((a, b) => Number(b.broken !== null) - Number(a.broken !== null))
  return (
    <section aria-labelledby="promises-title" className="guarantees">
      <h3 id="promises-title">
        Guarantees <span className={isWhole ? 'quiet' : 'broken'}>{summary(promises, isHarmed)}</span>
      </h3>
      <button
        type="button"
        className="plain promises-more"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {isOpen ? 'Hide' : 'Show all'}
      </button>
      <ul className="promises" data-folded={isOpen ? undefined : true}>
        {sorted.map(({ id, title, formal, paper, broken }) =>
          broken === null ? (
            <li key={id} title={`${formal}, ${paper}`}>
              {title}
              <span className="vh"> holds ({formal.split(':')[0]})</span>
            </li>
          ) : (
            <li key={id} className="broken">
              <span>
                {title}: {broken.detail} <span className="quiet">({formal.split(':')[0]})</span>
              </span>
              <button type="button" className="plain data" onClick={() => player.seek({ row: broken.row })}>
                <span className="vh">Go to the violation: </span>
                {clock(broken.atUs)}
              </button>
            </li>
          ),
        )}
        {gaps.map(({ why, titles }) => (
          <li key={why} className="not-made">
            <span>
              Not guaranteed, because {why}: <span className="quiet">{titles.join('; ')}</span>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** What the settings do not promise, by the reason. */
function notMade(promises: readonly PromisePicture[]) {
  const groups = new Map<string, string[]>()
  for (const { notMade: why, title, broken } of promises)
    if (why !== null && broken === null) groups.set(why, [...(groups.get(why) ?? []), title])
  return [...groups].map(([why, titles]) => ({ why, titles }))
}
