// The cluster being edited. An edit is shown immediately and then sent to the lab, as a draft if it cannot run.

import type { Cluster, ClusterKit } from '../../../kit/cluster/cluster.ts'
import { readCluster, writeCluster } from '../../../kit/cluster/text.ts'
import { type Grammar, LATEST_GRAMMAR } from '../../../kit/topology/grammar.ts'
import type { Lab } from '../../../lab/remote/lab.ts'
import type { LineEdit, LineProblem } from '../../../lab/session/state.ts'
import { createStore } from '../../base/store.ts'
import { announceConversion } from '../../state/conversion.ts'
import { registerEditor, trackEdit } from '../../state/pendingEdits.ts'
import type { Workspace } from '../../state/workspace.ts'
import { EMPTY } from './edits.ts'

interface Edit extends LineEdit {
  readonly title: string
  readonly line: string
}

export class Sketch {
  /** `unsent` holds the edits that the lab has not confirmed yet. `problem` is why the lab's draft cannot run. */
  readonly store = createStore({ unsent: [] as readonly Edit[], problem: null as LineProblem | null })
  private readonly lab: Lab
  private readonly view: Workspace['view']
  private queue: Promise<unknown> = Promise.resolve()

  constructor({ lab, view }: Pick<Workspace, 'lab' | 'view'>) {
    this.lab = lab
    this.view = view
    let checked: string | null = null
    const check = (): void => {
      if (this.draft === checked) return
      checked = this.draft
      void this.inTurn(async () =>
        this.store.set({ problem: this.draft === null ? null : await lab.checkLine(this.draft) }),
      )
    }
    lab.subscribe(check)
    check()
  }

  private get draft(): string | null {
    const { draft, sim } = this.lab.getState()
    return sim.kit !== null && typeof draft?.content === 'string' ? draft.content : null
  }

  get kit(): ClusterKit {
    return this.lab.getState().sim.kit!
  }

  get line(): string {
    return this.store.get().unsent.at(-1)?.line ?? this.draft ?? this.lab.getState().line?.text ?? ''
  }

  /** Only the stored text can be in grammar 1. Every edit is in the latest. */
  get grammar(): Grammar {
    const { line } = this.lab.getState()
    return line?.text === this.line ? line.grammar : LATEST_GRAMMAR
  }

  get cluster(): Cluster {
    const read = readCluster(this.line, this.kit, this.grammar)
    return read.ok ? read.value : EMPTY
  }

  get problem(): LineProblem | null {
    return this.draft === null ? null : this.store.get().problem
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

  write(line: string, details: Omit<Edit, 'line'>): LineProblem | null {
    const read = readCluster(line, this.kit, LATEST_GRAMMAR)
    if (!read.ok && line !== '') return read
    if (line === this.line) return null
    const edit = { ...details, line }
    this.store.set({ unsent: [...this.store.get().unsent, edit] })
    const dequeue = (): void => this.store.set({ unsent: this.store.get().unsent.slice(1) })
    void trackEdit(this.inTurn(() => this.send(edit).finally(dequeue)))
    return null
  }

  undo(): Promise<unknown> {
    return this.inTurn(() => this.lab.undo())
  }

  redo(): Promise<unknown> {
    return this.inTurn(() => this.lab.redo())
  }

  /** A job can queue another, so this waits until the queue stops growing. */
  async settled(): Promise<void> {
    for (let awaited = null; awaited !== this.queue; await awaited) awaited = this.queue
  }

  /**
   * Queues a job. The job runs even if the previous job failed, because the lab may have been restarted since that
   * failure.
   */
  private inTurn(job: () => Promise<unknown>): Promise<unknown> {
    this.queue = this.queue.then(job, job)
    return this.queue
  }

  private async send({ line, ...edit }: Edit): Promise<void> {
    const { lab, view } = this
    const problem = await lab.checkLine(line)
    if (problem === null) announceConversion({ lab, view })
    const renamed = composeRenames([lab.getState().draft ?? {}, edit])
    await (problem ? lab.setDraft({ content: line, renamed }, edit) : lab.setLine(line, { ...edit, renamed }))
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

export function sketchOf({ lab, view }: Pick<Workspace, 'lab' | 'view'>): Sketch {
  const sketch = sketches.get(lab) ?? new Sketch({ lab, view })
  sketches.set(lab, sketch)
  registerEditor('cluster', () => sketch.settled())
  return sketch
}
