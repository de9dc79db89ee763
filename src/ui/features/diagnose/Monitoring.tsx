// The monitoring data of an incident: client requests, and the metrics and log of one node at a time.

import { useEffect, useRef, useState } from 'react'
import { Tab, TabList, TabPanel, Tabs } from 'react-aria-components'
import type { Evidence, NodeEvidence, Solution } from '../../../lab/tools/diagnose/incident.ts'
import { Chart } from './Chart.tsx'
import { listClientMetrics, listNetworkMetrics, listNodeMetrics, listPeers, type Metric } from './metrics.ts'

interface Props {
  readonly evidence: Evidence
  readonly solution: Solution | null
}

interface Shared extends Props {
  readonly onPick: (ms: number) => void
}

export function Monitoring({ evidence, solution }: Props) {
  const [logFromMs, onPick] = useState(solution?.fromMs ?? 0)
  const props = { evidence, solution, onPick }
  const nodes = [true, false].flatMap((isServer) =>
    evidence.nodes.filter((node) => node.isServer === isServer),
  )
  const [selected, setSelected] = useState(solution?.node ?? nodes[0]!.id)
  const node = nodes.find(({ id }) => id === selected)!
  return (
    <div className="incident-monitoring">
      <section aria-labelledby="incident-clients">
        <h2 id="incident-clients">Clients</h2>
        <Charts {...props} metrics={listClientMetrics(evidence)} />
      </section>
      <Tabs selectedKey={selected} onSelectionChange={(key) => setSelected(String(key))}>
        <header>
          <h2>Nodes</h2>
          <TabList aria-label="Node to inspect" className="incident-tabs">
            {nodes.map(({ id }) => (
              <Tab key={id} id={id} className="btn">
                {id}
              </Tab>
            ))}
          </TabList>
        </header>
        <TabPanel key={selected} id={selected}>
          <NodePanel {...props} node={node} logFromMs={logFromMs} />
        </TabPanel>
      </Tabs>
    </div>
  )
}

function Charts({ evidence, solution, onPick, metrics }: Shared & { readonly metrics: readonly Metric[] }) {
  return (
    <div className="incident-charts">
      {metrics.map((metric) => (
        <Chart
          key={metric.title}
          metric={metric}
          intervalMs={evidence.intervalMs}
          fault={solution}
          onPick={onPick}
        />
      ))}
    </div>
  )
}

function NodePanel({
  node,
  logFromMs,
  ...props
}: Shared & { readonly node: NodeEvidence; readonly logFromMs: number }) {
  const { evidence, solution } = props
  const [peer, setPeer] = useState('')
  const metrics = [...listNodeMetrics(evidence, node), ...listNetworkMetrics(evidence, node, peer || null)]
  const key = [
    metrics[0]!.others.length > 0 && 'Gray lines show similar nodes.',
    solution !== null && 'The fault is shaded.',
  ]
  return (
    <>
      <div className="incident-key">
        <p className="quiet">{key.filter(Boolean).join(' ')}</p>
        <label>
          Network charts for{' '}
          <select className="text-input" value={peer} onChange={({ target }) => setPeer(target.value)}>
            <option value="">all links</option>
            {listPeers(evidence, node).map((id) => (
              <option key={id} value={id}>{`link to ${id}`}</option>
            ))}
          </select>
        </label>
      </div>
      <Charts {...props} metrics={metrics} />
      <Log node={node} fromMs={logFromMs} />
    </>
  )
}

function Log({ node, fromMs }: { readonly node: NodeEvidence; readonly fromMs: number }) {
  const list = useRef<HTMLOListElement>(null)
  const starts = node.startsMs.map((atMs) => ({ atMs, text: 'Process started' }))
  const log = [...starts, ...node.log].sort((a, b) => a.atMs - b.atMs)
  const lastBefore = log.findLastIndex(({ atMs }) => atMs < fromMs)
  useEffect(() => {
    const line = list.current!.children[lastBefore] as HTMLElement | undefined
    list.current!.scrollTop = line?.offsetTop ?? 0
  }, [lastBefore])
  return (
    <>
      <h3 id="incident-log">
        {`Log of ${node.id}`} <span className="quiet">Sampled. Press a chart to jump to that time.</span>
      </h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <ol ref={list} className="incident-log" aria-labelledby="incident-log" tabIndex={0}>
        {log.map(({ atMs, text }) => (
          <li key={`${atMs} ${text}`}>
            <time className="quiet">{`${(atMs / 1000).toFixed(3)} s`}</time> <span>{text}</span>
          </li>
        ))}
      </ol>
    </>
  )
}
