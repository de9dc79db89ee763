// `window.netsplit`: the lab by hand from the console, for talks, embedding and tests. Times are milliseconds here,
// because people type them. What cannot be taken rejects with a sentence, and the run is as it was; only `load` opens what it
// can of a damaged link, and says in `trouble` what is wrong with it.

import type { Command } from '../../../kit/engineTypes.ts'
import type { RunOutcome } from '../../../kit/outcome/outcome.ts'
import { type Account, withoutFuture } from '../../explain/account/picture.ts'
import { type ExportedFile, type Format, formatNamed } from '../../explain/export/format.ts'
import type { Target } from '../../run/timeline/seek.ts'
import { standstill } from '../../session/standstill.ts'
import type { LabState } from '../../session/state.ts'
import type { Lab } from '../lab.ts'
import { unlessStopped } from '../unlessStopped.ts'
import { directionOf, type Place, stepsOf, targetOf, type Unit } from './handleInput.ts'

/** Where the run stands, small enough to read in a console. */
export interface Glance {
  readonly scenario: string
  readonly seed: string
  readonly ms: number
  readonly event: number
  readonly events: number
  readonly says: string
  readonly fingerprint: string
  /** What is wrong with what was loaded, or why it went no further. */
  readonly trouble: string | null
}

export interface Netsplit {
  /** A scenario id, a link, or the text of a saved run. */
  load(text: string): Promise<Glance>
  /** One event on; `step(-1)` one back; `step(1, 'beat')`, `step(1, 'landmark')`. */
  step(by?: number, unit?: Unit): Promise<Glance>
  /** A time in ms, `{ row }`, `{ ms }`, or 'start', 'end', 'opening'. */
  seek(to: Place): Promise<Glance>
  /**
   * On to the next 'leader change', 'commit', 'client error', 'violation', 'divergence', or to a field taking a value:
   * `until('n3 memory.role = leader')`, with =, ≠ (or !=), >, < or changes. `until('commit', -1)` looks back.
   */
  until(wish: string, step?: 1 | -1): Promise<Glance & { readonly until: string }>
  /** Shows what one node knows, and nothing else: `seeAs('n3')`; `seeAs(null)` shows everything. */
  seeAs(node: string | null): Promise<Glance>
  /** `inject({ kind: 'crash', node: 'n1' })` */
  inject(command: Command): Promise<Glance>
  /** The same run with the one thing changed that its scenario names; `contrast(false)` goes back. */
  contrast(isOn?: boolean): Promise<Glance>
  undo(): Promise<Glance>
  redo(): Promise<Glance>
  /** State of one node, or of all, as plain JSON. */
  state(node?: string): Promise<unknown>
  /** What clients experienced from the start of the run up to the playhead. */
  outcome(): Promise<RunOutcome>
  /** Each action up to the playhead, with what it caused. */
  account(): Promise<Account>
  fingerprint(): Promise<string>
  /** The link to this moment, as a fragment. */
  link(): Promise<string>
  /** The whole run as 'run' (which `load` takes), 'jsonl', 'edn', 'history' or 'shiviz'. */
  export(format: Format): Promise<ExportedFile>
  /** Ids of everything that can be loaded. */
  scenarios(): Promise<readonly string[]>
  readonly lab: Lab
}

/** What the handle is given by a page: to open with what a link says of the view, and to link to what is on show. */
interface Page {
  open(text: string): Promise<LabState>
  link(): Promise<string>
  /** Playing would move what a program has put in its place. */
  pause?(): void
}

export function createHandle(lab: Lab, page: Page = lab): Netsplit {
  const sure = <T>(answer: Promise<T>) => unlessStopped(lab, answer)
  /** Trouble from before says nothing of this. */
  async function taken(action: () => Promise<LabState>): Promise<Glance> {
    page.pause?.()
    lab.dismiss()
    const state = await sure(action())
    if (state.trouble !== null) throw new Error(state.trouble.sentence)
    return glance(state)
  }
  /** Goes there, so many times; where that is not possible, `trouble` says why. */
  async function go(target: Target, count = 1): Promise<Glance> {
    let why: string | null = null
    const all = async () => {
      for (let n = 0; n < count && why === null; n++) {
        const before = lab.getState()
        why = standstill(target, before, await lab.seek(target))
      }
      return lab.getState()
    }
    return { ...(await taken(all)), trouble: why }
  }
  return {
    load: async (text) => glance(await sure(page.open(text))),
    async step(by = 1, unit = 'event') {
      const { count, step } = stepsOf(by, unit)
      return go(step, count)
    },
    seek: async (to) => go(targetOf(to)),
    async until(wish, direction = 1) {
      const step = directionOf(direction)
      page.pause?.()
      const { kind, says, state } = await sure(lab.runUntil(wish, { step }))
      if (kind === 'problem' || kind === 'stopped') throw new Error(says)
      return { ...glance(state), until: says }
    },
    seeAs: (node) => taken(() => lab.seeAs(node)),
    inject: (command) => taken(() => lab.inject(command)),
    contrast: (isOn) => taken(() => lab.contrast(isOn)),
    undo: () => taken(() => lab.undo()),
    redo: () => taken(() => lab.redo()),
    async state(node) {
      const found = await sure(lab.state(node))
      const isKnown = node === undefined || lab.getState().frame.cluster.nodes.some(({ id }) => id === node)
      if (!isKnown) throw new Error(`there is no node ${node}`)
      return found
    },
    outcome: () => sure(lab.outcome()),
    account: async () => withoutFuture(await sure(lab.account()), lab.getState().frame.row),
    fingerprint: () => sure(lab.fingerprint()),
    link: () => sure(page.link()),
    async export(name) {
      const format = formatNamed(name)
      if (!format.ok) throw new Error(format.error)
      return sure(lab.export(format.value))
    },
    scenarios: async () =>
      (await sure(lab.gallery())).flatMap(({ scenarios }) => scenarios.map(({ id }) => id)),
    lab,
  }
}

function glance({ scenario, seed, frame, trouble }: LabState): Glance {
  return {
    scenario: scenario.id,
    seed,
    ms: frame.atUs / 1000,
    event: frame.row,
    events: frame.rows,
    says: frame.now?.text ?? 'before the first event',
    fingerprint: frame.fingerprint,
    trouble: trouble?.sentence ?? null,
  }
}
