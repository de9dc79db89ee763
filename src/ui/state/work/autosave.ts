// Saves the open session's document. The lab decides what an edit is (`LabState.work`). This module only knows which
// record the session belongs to.

import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { LabState } from '../../../lab/session/state.ts'
import { createStore, useStore } from '../../base/store.ts'
import { pendingEdits } from '../pendingEdits.ts'
import type { View } from '../view.ts'
import { useLabPart, useWorkspace, type Workspace } from '../workspace.ts'
import type { DocumentRef } from './library.ts'
import { library, loadMyWork, recentDocuments } from './myWork.ts'
import { createId, MAX_TITLE_LENGTH } from './record.ts'
import type { RunContent, WorkRecord } from './schema.ts'

export interface SessionDocument extends DocumentRef {
  /** `LabState.origin` of the run from which the document started. */
  readonly origin: string
}

interface Binding {
  readonly session: number
  readonly document: SessionDocument
  /** What the session held when it was opened or last saved. */
  readonly content: RunContent | null
}

export const bindingStore = createStore({ binding: null as Binding | null })

export function createDocument(origin: string): SessionDocument {
  return { id: createId(), revision: null, origin }
}

/** Assigns the session that `opened` began to a document. A document without a record is saved as soon as there is one. */
export function bind(workspace: Workspace, opened: LabState, document: SessionDocument): void {
  const content = document.revision === null ? null : toContent(opened, workspace.view.get())
  bindingStore.set({ binding: { session: opened.session, document, content } })
  if (document.revision !== null) recentDocuments.add(document.id)
  saveEdits(workspace)
}

export function startAutosave(workspace: Workspace): void {
  const { lab, view } = workspace
  for (const source of [lab, view]) source.subscribe(() => saveEdits(workspace))
  addEventListener('beforeunload', (event) => {
    // A field applies its text when it loses the focus.
    document.querySelector<HTMLElement>('input:focus, textarea:focus')?.blur()
    if (pendingEdits.get().count > 0 || lab.isEditing() || library.isWriting) event.preventDefault()
  })
  let announced: WorkRecord | null = null
  library.store.subscribe(() => {
    const { conflictCopy } = library.store.get()
    if (conflictCopy === announced) return
    announced = conflictCopy
    view.set({
      notice: `Another tab changed this document. Your version is saved as “${conflictCopy!.title}”`,
    })
  })
}

function saveEdits({ lab, view }: Workspace): void {
  const { binding } = bindingStore.get()
  const state = lab.getState()
  if (state.work === null || binding?.session !== state.session) return
  const content = toContent(state, view.get())!
  if (isSameJson(content, binding.content)) return
  void loadMyWork()
  const { origin } = binding.document
  const document = { ...library.save(binding.document, state.work.title, content, origin), origin }
  bindingStore.set({ binding: { ...binding, document, content } })
  recentDocuments.add(document.id)
}

function toContent(
  { work, isHanded }: LabState,
  { revealed, unparsedText, interview }: View,
): RunContent | null {
  if (work === null) return null
  const { kind, about, link } = work
  return {
    kind,
    about,
    link,
    ...(isHanded && revealed.length > 0 && { revealed: [...revealed] }),
    ...(unparsedText !== null && { unparsedText }),
    ...(interview && { interview }),
  }
}

/** Saves text that has been typed, but not applied, with the document. */
export function setUnparsedText(
  { lab, view }: Pick<Workspace, 'lab' | 'view'>,
  unparsedText: string | null,
): void {
  view.set({ unparsedText })
  if (unparsedText !== null && lab.getState().work === null) void lab.keep()
}

/** Makes the open session a document if it is not one yet, and gives it a title. */
export async function keepAs({ lab }: Workspace, title?: string): Promise<void> {
  const { session } = lab.getState().work === null ? await lab.keep() : lab.getState()
  const record = findOpenRecord(session)
  if (record && title)
    library.write({ type: 'rename', id: record.id, title: title.slice(0, MAX_TITLE_LENGTH) })
}

export function findOpenRecord(session: number): WorkRecord | undefined {
  const { binding } = bindingStore.get()
  return binding?.session === session ? library.find(binding.document) : undefined
}

export function useOpenRecord(): WorkRecord | undefined {
  const { parent } = useWorkspace()
  const session = useLabPart((state) => state.session)
  useStore(bindingStore)
  useStore(library.store)
  return parent ? undefined : findOpenRecord(session)
}
