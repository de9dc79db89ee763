// The sandbox as text, for checking "What happened" against a run's history and events: `npm run experiment`.

import { parseArgs } from 'node:util'
import { SIMS } from '../../src/app/registry.ts'
import type { Session } from '../../src/lab/session/session.ts'
import { formatExperiment, runExperiment, USAGE } from './experiment.ts'

const formatMs = (us: number | null) => (us === null ? '…' : (us / 1000).toFixed(1))

async function listMenus(session: Session, system: string): Promise<string[]> {
  const { guarantee, controls, triggers, incidents } = await session.sandbox()
  const { rules, settings } = SIMS.find(({ id }) => id === system)!
  const list = (verb: string, items: readonly { id: string; title: string }[]) =>
    items.map(({ id, title }) => `  ${verb} ${id}: ${title}`)
  const listItems = (node: string | null) =>
    list(
      `do ${node ?? '-'}`,
      session.menu(node).filter(({ command }) => ['tell', 'align', 'degrade', 'plan'].includes(command.kind)),
    )
  return [
    guarantee ?? '',
    ...session.state.frame.cluster.nodes.flatMap(({ id, glyph }) => [`${id} (${glyph})`, ...listItems(id)]),
    ...listItems(null),
    ...controls.flatMap(({ title, options }) => [
      title,
      ...options.map(
        ({ name, label, isChosen }) =>
          `  option ${name}${label ? ` (button: ${label})` : ''}${isChosen ? ' (selected)' : ''}`,
      ),
    ]),
    'Other controls',
    ...list('trigger', triggers),
    ...list(
      'incident',
      incidents.filter(({ faults }) => faults.length > 0),
    ),
    ...list('off', rules),
    ...list(
      'set',
      settings.map(({ key, title }) => ({ id: `${key} ${session.state.frame.settings[key]}`, title })),
    ),
  ]
}

async function listHistory(session: Session): Promise<string[]> {
  return (await session.judge()).ledger.map(
    ({ client, label, answer, outcome, broken, invokedUs, completedUs }) =>
      `${formatMs(invokedUs)} to ${formatMs(completedUs)} ${client} ${label}: ${answer} (${outcome}) ${broken ? `[${[broken.word, broken.truth ?? []].flat().join(': ')}]` : ''}`,
  )
}

function listEvents(session: Session, period: string): string[] {
  const [fromMs = 0, toMs = Infinity] = period.split('-').map(Number)
  return session
    .feed(0, session.state.frame.row + 1)
    .filter(({ atUs }) => atUs >= fromMs * 1000 && atUs <= toMs * 1000)
    .map(({ atUs, text, also }) => [formatMs(atUs), text, ...also].join(' | '))
}

async function main(): Promise<string> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { history: { type: 'boolean' }, menu: { type: 'boolean' }, events: { type: 'string' } },
  })
  const [system, script] = positionals
  if (system === undefined) return USAGE
  const session = await runExperiment(system, script ?? '2000')
  if (values.menu || script === undefined) return (await listMenus(session, system)).join('\n')
  if (values.history) return (await listHistory(session)).join('\n')
  return values.events ? listEvents(session, values.events).join('\n') : formatExperiment(session)
}

main().then(console.log, (error: Error) => {
  console.error(error.message)
  process.exitCode = 2
})
