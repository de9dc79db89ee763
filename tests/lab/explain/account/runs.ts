// Plays a sandbox session from a short script, as a user would: seek, then inject.

import { SIMS } from '../../../../src/app/registry.ts'
import { type RunDocument, stockDocument } from '../../../../src/document/document.ts'
import type { Command } from '../../../../src/engine/intervention.ts'
import { between } from '../../../../src/kit/chaos/partitions.ts'
import type { Sim } from '../../../../src/kit/system/sim.ts'
import { Session } from '../../../../src/lab/session/session.ts'

export interface Setup {
  readonly line?: string
  readonly seed?: string
  readonly settings?: Readonly<Record<string, number | boolean | string>>
  readonly sims?: readonly Sim[]
}

/** A system's own cluster, or a scenario by its id. */
export function open(name: string, { line, seed, settings, sims = SIMS }: Setup = {}): Session {
  const sim = sims.find(({ id }) => id === name.split('/')[0])!
  const scenario = sim.scenarios.find(({ id }) => id === name || id === `${name}/own`)!
  const stock = { ...stockDocument({ sim, scenario }), seed: seed ?? scenario.seed }
  const isDesign = line !== undefined && sim.designs !== undefined
  const { design: _, ...withoutDesign } = stock
  const session = openDocument(isDesign ? { ...withoutDesign, v: 5, line, grammar: 2 } : stock, sims)
  if (line !== undefined && !isDesign) session.setLine(line)
  if (settings !== undefined) session.setAtStart({ settings })
  return checked(session)
}

export function openDocument(document: RunDocument, sims = SIMS): Session {
  return new Session(sims, { document, problem: null }, '')
}

/** The id of a system's newest sandbox. */
export function sandboxOf(system: string): string {
  const ids = SIMS.flatMap(({ scenarios }) => scenarios.map(({ id }) => id))
  const newest = ids
    .filter((id) => id.startsWith(`${system}/sandbox`))
    .sort()
    .at(-1)
  if (newest) return newest
  throw new Error(`"${system}" has no sandbox. Use a system such as raft or replication.`)
}

export function checked(session: Session): Session {
  if (session.trouble !== null) throw new Error(session.trouble.sentence)
  return session
}

/** Steps such as "2000 crash n1", "2500 cut n1,c1", "3000 c1 write key=x value=7", with times in ms. */
export function play(session: Session, script: string): Session {
  for (const step of script.split(';')) {
    const [ms, ...words] = step.trim().split(' ')
    session.seek({ us: Math.round(Number(ms) * 1000) })
    if (words.length > 0) session.injectAll(null, parseCommands(session, words))
    checked(session)
  }
  return session
}

export function parseCommands(session: Session, [verb = '', ...args]: readonly string[]): readonly Command[] {
  const ids = session.state.frame.nodes.map(({ id }) => id)
  const nodes = args[0]?.split(',') ?? []
  const node = nodes[0]!
  const fields = Object.fromEntries(args.slice(1).map((pair) => pair.split('=').map(parseValue)))
  const us = Number(args[1]) * 1000
  const others = ids.filter((id) => !nodes.includes(id))
  switch (verb) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return nodes.map((each) => ({ kind: verb, node: each }))
    case 'wipe':
      return [{ kind: 'crash', node, loseDisk: true }]
    case 'cut':
      return [{ kind: 'cut', name: `${nodes.join(', ')} cut off`, links: between(nodes, others) }]
    case 'sever':
      return [{ kind: 'cut', name: 'link', links: between([node], nodes.slice(1)) }]
    case 'deafen':
      return [{ kind: 'cut', name: `${node} hears nothing`, links: others.map((id) => [id, node]) }]
    case 'mute':
      return [{ kind: 'cut', name: `${node} not heard`, links: others.map((id) => [node, id]) }]
    case 'slow':
      return [{ kind: 'slow', node, serviceUs: us }]
    case 'slowDisk':
      return [{ kind: 'slowDisk', node, syncUs: us }]
    case 'noFsync':
      return [{ kind: 'lyingDisk', node }]
    case 'hold':
      return [{ kind: 'hold', links: between([node], nodes.slice(1)) }]
    case 'reorder':
      return [{ kind: 'reorder', links: 'all', probability: Number(node), extraUs: us }]
    case 'skew':
      return [{ kind: 'clock', node, offsetUs: us, driftPpm: 0 }]
    case 'lag':
      return [{ kind: 'latency', links: between(nodes, others), latency: { kind: 'constant', us } }]
    case 'loss':
    case 'duplicate':
      return [{ kind: verb, links: 'all', probability: Number(node) }]
    case 'degrade':
      return [{ kind: 'degrade', node, name: 'degraded', plan: fields }]
    case 'set':
      return [{ kind: 'set', key: node, value: parseValue(args[1]!) }]
    case 'heal':
      return [{ kind: 'heal', ...(node && { fault: node }) }]
    default:
      return [{ kind: 'tell', node: verb, order: { name: node, ...fields } }]
  }
}

export function parseValue(text: string): string | number | boolean {
  return /^(-?[\d.]+|true|false)$/.test(text) ? JSON.parse(text) : text
}
