// Actions that save a run in each file format, and that open a chosen or dropped file. The lab parses the opened run
// and reports any errors.

import { fileText } from '../../document/links/fileText.ts'
import { FORMAT_TITLES, FORMATS, type Format } from '../../lab/explain/export/format.ts'
import { linkHere, openLink } from '../state/openLink.ts'
import { routeStore } from '../state/route.ts'
import { findOpenRecord } from '../state/work/autosave.ts'
import { library, loadMyWork } from '../state/work/myWork.ts'
import { createId } from '../state/work/record.ts'
import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'
import { importStore, isImportable, openImport } from './openImport.ts'

/**
 * File size limits. A saved run is only a few kilobytes, but an export of My work can hold thousands of
 * documents.
 */
const MAX_BYTES = 2_000_000
const MAX_WORK_FILE_BYTES = 200_000_000
/**
 * Delay before a download URL is revoked. Some browsers start reading the URL only after the `click()` call has
 * returned.
 */
const REVOKE_DELAY_MS = 10_000
const DIAGRAM_FILE = /\.(?:mmd|mermaid|excalidraw|drawio)\b/i
const WORK_FILE = /"format":\s*"netsplit-shelf"/

export function saveActions(workspace: Workspace): readonly Action[] {
  const hasNotes = workspace.lab.getState().story !== null
  const titles = { ...FORMAT_TITLES, ...(hasNotes && { run: `${FORMAT_TITLES.run}, with your notes` }) }
  const asFiles = FORMATS.map((format) =>
    action({
      id: `page.save.${format}`,
      title: titles[format],
      full: `Save as: ${titles[format]}`,
      group: 'Page',
      run: () => void save(workspace, format),
    }),
  )
  const keep = action({
    id: 'page.keep',
    title: 'Save to My work',
    group: 'Page',
    run: async () => {
      if (await saveToMyWork(workspace)) workspace.view.set({ notice: 'Saved in My work' })
    },
  })
  return [keep, ...asFiles]
}

/**
 * A design, cluster or story becomes a document that follows its edits. Any other run is saved as it is now. Resolves to
 * whether it has been stored.
 */
async function saveToMyWork(workspace: Workspace): Promise<boolean> {
  const { kind } = await workspace.lab.describeWork()
  if (kind === 'run' || workspace.parent) return saveSnapshot(workspace)
  const record = findOpenRecord((await workspace.lab.keep()).session)
  return record !== undefined && library.confirm(record)
}

export async function saveSnapshot(workspace: Workspace): Promise<boolean> {
  const [{ title, about }, link] = await Promise.all([
    workspace.lab.describeWork(),
    linkHere(workspace),
    loadMyWork(),
  ])
  return library.confirm(
    library.save({ id: createId(), revision: null }, title, { kind: 'run', about, link }),
  )
}

export function openFileAction(workspace: Workspace): Action {
  return action({ id: 'page.file', title: 'Open a file', group: 'Page', run: () => chooseFile(workspace) })
}

async function save(workspace: Workspace, format: Format): Promise<void> {
  const { name, text } = await workspace.lab.export(format)
  download(workspace, name, new Blob([text], { type: 'text/plain' }))
}

export async function saveCandidateFile(workspace: Workspace): Promise<void> {
  const { name, text } = await workspace.lab.candidateFile()
  download(workspace, name, new Blob([text], { type: 'text/plain' }))
}

export function download({ view }: Workspace, name: string, content: Blob): void {
  const url = URL.createObjectURL(content)
  const anchor = document.createElement('a')
  anchor.href = url
  anchor.download = name
  anchor.click()
  setTimeout(() => URL.revokeObjectURL(url), REVOKE_DELAY_MS)
  view.set({ notice: `Saved as ${name}` })
}

function chooseFile(workspace: Workspace): void {
  const input = document.createElement('input')
  input.type = 'file'
  input.onchange = () => void openFile(workspace, input.files?.[0])
  input.click()
}

export async function openFile(workspace: Workspace, file: File | undefined): Promise<void> {
  const { view } = workspace
  view.set({ notice: '' })
  if (file === undefined) return
  if (file.size > MAX_WORK_FILE_BYTES)
    return view.set({ notice: `${file.name} is larger than the limit of 200 MB` })
  const bytes = new Uint8Array(await file.arrayBuffer())
  let decoded = fileText(bytes)
  if (!decoded.ok)
    decoded = (await import('../../design/import/drawioPng.ts')).readDrawioPng(bytes) ?? decoded
  if (!decoded.ok) return view.set({ notice: `${file.name}: ${decoded.error}` })
  const text = decoded.value
  if (text.trim() === '') return view.set({ notice: `${file.name} is empty` })
  if (WORK_FILE.test(text)) {
    const { importWorkFile } = await import('../state/work/importFile.ts')
    return importWorkFile(file.name, text, (notice) => view.set({ notice }))
  }
  if (importStore.get().request !== null || DIAGRAM_FILE.test(file.name) || isImportable(text))
    return openImport(text, { title: file.name.replace(/(?:\.\w+)+$/, '') })
  const progress = await tryImportProgress(file.name, text)
  if (progress !== null) view.set({ notice: progress })
  else if (file.size > MAX_BYTES) view.set({ notice: `${file.name} is too large to be a saved run` })
  else if (await openText(workspace, text)) await saveToMyWork(workspace.parent ?? workspace)
}

/** Returns what was loaded, or null if the text is not a progress file. */
async function tryImportProgress(name: string, text: string): Promise<string | null> {
  if (!text.includes('progress')) return null
  const { importProgressFile } = await import('../state/study/progressFile.ts')
  return importProgressFile(name, text)
}

/** Opens a saved run or a scenario id from any page. Resolves to whether it opened without a problem. */
export async function openText(from: Workspace, text: string): Promise<boolean> {
  const { trouble } = await openLink(from.parent ?? from, text)
  // Only the lab shows its alert.
  if (trouble?.isKept && routeStore.get().route?.page !== 'lab') from.view.set({ notice: trouble.sentence })
  return trouble === null
}
