// The messages and timers that wait for the user in manual mode. Rows are keyed by position, so that the focus stays in
// the list when a move removes its row.

import { AlarmClock, Copy } from 'lucide-react'
import { pluralize } from '../../../kit/system/words.ts'
import type { ManualPicture, WaitingMessage } from '../../../lab/run/frame.ts'
import { useNodeLabels } from '../../state/hooks/useNodeLabels.ts'
import { useWorkspace } from '../../state/workspace.ts'
import { listDeliveries, onMessage } from './moves.ts'
import './moves.css'

export function MoveList({ manual }: { readonly manual: ManualPicture }) {
  const { lab } = useWorkspace()
  const withLabels = useNodeLabels()
  const deliveries = listDeliveries(manual)
  return (
    <div className="moves">
      <header>
        <h3 id="moves-messages">
          {manual.messages.length === 0
            ? 'No messages in flight'
            : `${pluralize(manual.messages.length, 'message')} in flight`}
        </h3>
        <button
          type="button"
          className="btn outlined"
          aria-disabled={deliveries.length === 0}
          onClick={() => void lab.injectAll('Deliver all', deliveries)}
        >
          Deliver all
        </button>
      </header>
      {manual.messages.length + manual.timers.length === 0 && <p>Send a request to start something.</p>}
      <ul className="moves-messages" aria-labelledby="moves-messages">
        {manual.messages.map((message, i) => (
          <Message key={i} message={message} />
        ))}
      </ul>
      {manual.timers.length > 0 && <h3>Fire a timer</h3>}
      <ul className="moves-timers" aria-label="Timers">
        {manual.timers.map(({ node, name, title }, i) => (
          <li key={i}>
            <button
              type="button"
              className="btn outlined"
              aria-label={`Fire ${withLabels(node)} ${title}`}
              onClick={() => void lab.inject({ kind: 'timer', node, timer: name })}
            >
              <AlarmClock size={14} aria-hidden />{' '}
              <span>
                <b>{withLabels(node)}</b> {title}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

function Message({ message }: { readonly message: WaitingMessage }) {
  const { lab } = useWorkspace()
  const withLabels = useNodeLabels()
  const { from, to, caption, hue, isCut } = message
  const name = withLabels(`${caption}, ${from} to ${to}`)
  return (
    <li data-hue={hue ?? undefined}>
      <p>
        <b>{withLabels(`${from} → ${to}`)}</b>
        <span className="data">{withLabels(caption)}</span>
      </p>
      <button
        type="button"
        className="primary"
        aria-label={isCut ? `Link cut: ${name}` : `Deliver ${name}`}
        aria-disabled={isCut}
        onClick={() => isCut || void lab.inject(onMessage('deliver', message))}
      >
        {isCut ? 'Link cut' : 'Deliver'}
      </button>
      <button
        type="button"
        className="btn outlined"
        aria-label={`Drop ${name}`}
        onClick={() => void lab.inject(onMessage('drop', message))}
      >
        Drop
      </button>
      <button
        type="button"
        className="btn ic"
        title="Duplicate"
        aria-label={`Duplicate ${name}`}
        onClick={() => void lab.inject(onMessage('duplicate', message))}
      >
        <Copy size={16} aria-hidden />
      </button>
    </li>
  )
}
