// Plays through a set list. A candidate's copy of the list accumulates the candidate's answers and branches, so that
// all of them can be sent back in one link. An author's list is not modified.

import type { LabState } from '../../../lab/session/state.ts'
import type { StoredSession } from '../../../lab/session/storedSession.ts'
import { writeAddress } from '../../state/hooks/useRoute.ts'
import { opened, openLink } from '../../state/openLink.ts'
import { presentationStore } from '../../state/presentation/talk.ts'
import { setListPosition } from '../../state/setList/position.ts'
import { answerStatusText, type SetList, writeSetList } from '../../state/setList/setList.ts'
import type { Workspace } from '../../state/workspace.ts'

export interface Tour {
  /** Opens the story at index `at`. If `kept` holds state saved before a reload, the story resumes from it. */
  readonly enter: (at: number, kept: StoredSession | null) => Promise<void>
  readonly list: () => Promise<SetList>
  readonly address: () => Promise<string>
}

export function createTour(workspace: Workspace, given: SetList, left: AbortSignal): Tour {
  const { lab } = workspace
  const items = [...given.items]
  let here: { readonly at: number; readonly state: LabState | null } = { at: 0, state: null }

  async function list(): Promise<SetList> {
    const { at, state } = here
    if (state?.isHanded && !state.trouble?.isKept && opened.get().state === state) {
      const link = await lab.link()
      items[at] = { ...items[at]!, link, answer: answerStatusText(lab.getState()) }
    }
    return { title: given.title, items: [...items] }
  }

  const address = async () => writeSetList(await list(), here.at)
  const go = async (at: number) => (setListPosition.get().isTurning ? undefined : enter(at, null))

  async function enter(at: number, kept: StoredSession | null): Promise<void> {
    setListPosition.set({ isTurning: true })
    await list()
    if (left.aborted) return
    const state = await openLink(workspace, items[at]!.link, kept)
    here = { at, state }
    if (presentationStore.get().talk !== null && kept === null && !state.isHanded) await lab.rehearse()
    const link = await address()
    if (left.aborted) return
    writeAddress(lab, link)
    const nextTitle = items[at + 1]?.title ?? null
    setListPosition.set({ place: { at, count: items.length, nextTitle, go }, isTurning: false })
  }

  return { enter, list, address }
}
