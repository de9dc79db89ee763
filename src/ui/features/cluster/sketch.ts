// The cluster being edited. An edit is shown immediately and then sent to the lab. If the edited cluster cannot run, it
// is kept here as a draft, with its error, until a later edit makes it valid.

import type { Cluster, ClusterKit } from '../../../kit/cluster/cluster.ts'
import { readCluster, writeCluster } from '../../../kit/cluster/text.ts'
import { type Grammar, LATEST_GRAMMAR } from '../../../kit/topology/grammar.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { LineEdit, LineProblem } from '../../../lab/session/state.ts'
import { createStore, type Store } from '../../base/store.ts'
import { EMPTY } from './edits.ts'

interface Draft extends LineEdit {
  readonly line: string
  readonly problem?: LineProblem
}

export class Sketch {
  /** `undone` holds the drafts that redo can restore. */
  readonly store: Store<{ readonly drafts: readonly Draft[]; readonly undone: readonly Draft[] }>
  private readonly lab: Lab
  private queue: Promise<void> = Promise.resolve()
  private isSending = false

  constructor(lab: Lab) {
    this.lab = lab
    this.store = createStore({ drafts: [] as readonly Draft[], undone: [] as readonly Draft[] })
    let before = lab.getState()
    lab.subscribe(() => {
      const now = lab.getState()
      const isOther = now.line?.text !== before.line?.text || now.scenario.id !== before.scenario.id
      before = now
      if (isOther && !this.isSending) this.store.set({ drafts: [], undone: [] })
    })
  }

  get kit(): ClusterKit {
    return this.lab.getState().sim.kit!
  }

  get line(): string {
    return this.store.get().drafts.at(-1)?.line ?? this.lab.getState().line?.text ?? ''
  }

  get grammar(): Grammar {
    return this.lab.getState().line?.grammar ?? LATEST_GRAMMAR
  }

  get cluster(): Cluster {
    const read = readCluster(this.line, this.kit, this.grammar)
    return read.ok ? read.value : EMPTY
  }

  get problem(): LineProblem | null {
    return this.store.get().drafts.at(-1)?.problem ?? null
  }

  /** Applies an edit. If the result cannot be written as valid text, returns an error message and changes nothing. */
  edit(title: string, cluster: Cluster, renamed: LineEdit['renamed'] = {}): string | null {
    const { settings = [] } = this.cluster
    return (
      this.write(
        writeCluster({ ...cluster, settings: cluster.nodes.length === 0 ? [] : settings }, this.kit),
        { title, renamed },
      )?.error ?? null
    )
  }

  write(line: string, edit: LineEdit): LineProblem | null {
    const read = readCluster(line, this.kit, this.grammar)
    if (!read.ok && line !== '') return read
    if (line === this.line) return null
    const draft = { ...edit, line }
    this.store.set({ drafts: [...this.store.get().drafts, draft], undone: [] })
    void this.inTurn(() => this.send(draft))
    return null
  }

  undo(): Promise<void> {
    return this.inTurn(async () => {
      const { drafts, undone } = this.store.get()
      if (drafts.length === 0) await this.lab.undo()
      else this.store.set({ drafts: drafts.slice(0, -1), undone: [...drafts.slice(-1), ...undone] })
    })
  }

  redo(): Promise<void> {
    return this.inTurn(async () => {
      const { drafts, undone } = this.store.get()
      if (undone.length > 0) this.store.set({ drafts: [...drafts, undone[0]!], undone: undone.slice(1) })
      else if (drafts.length === 0) await this.lab.redo()
    })
  }

  settled(): Promise<void> {
    return this.queue
  }

  /**
   * Queues a job. The job runs even if the previous job failed, because the lab may have been restarted since that
   * failure.
   */
  private inTurn(job: () => Promise<void>): Promise<void> {
    this.queue = this.queue.then(job, job)
    return this.queue
  }

  private async send(draft: Draft): Promise<void> {
    const problem = await this.lab.checkLine(draft.line)
    const { drafts } = this.store.get()
    if (problem !== null)
      return this.store.set({ drafts: drafts.map((each) => (each === draft ? { ...each, problem } : each)) })
    const sent = drafts.slice(0, drafts.indexOf(draft) + 1)
    if (sent.length === 0) return
    const { line, ...edit } = draft
    this.isSending = true
    try {
      await this.lab.setLine(line, { ...edit, renamed: composeRenames(sent) })
    } finally {
      this.isSending = false
    }
    this.store.set({ drafts: this.store.get().drafts.slice(sent.length) })
  }
}

/** Composes the renames of several edits into one map from original to final names. */
function composeRenames(edits: readonly LineEdit[]): Record<string, string> {
  const names = new Map<string, string>()
  for (const [from, to] of edits.flatMap(({ renamed = {} }) => Object.entries(renamed))) {
    const first = [...names].find(([, now]) => now === from)?.[0]
    if (first !== undefined || !names.has(from)) names.set(first ?? from, to)
  }
  return Object.fromEntries(names)
}

const sketches = new WeakMap<Lab, Sketch>()

/**
 * Returns the cluster being edited in this lab. It is cached, so that drafts are kept when the user leaves the editor
 * to view the run.
 */
export function sketchOf(lab: Lab): Sketch {
  const sketch = sketches.get(lab) ?? new Sketch(lab)
  sketches.set(lab, sketch)
  return sketch
}
