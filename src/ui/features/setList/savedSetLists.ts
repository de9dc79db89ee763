// Moves set lists between the editor and My runs. Each function returns a notice for the user.

import { isSameJson } from '../../../kit/util/sameJson.ts'
import { type SetList, writeSetList } from '../../state/setList/setList.ts'
import { listOf, withList } from '../../state/shelf/shelf.ts'
import { saveShelfEntry, shelfStore, updateShelf } from '../../state/shelf/storage.ts'

export async function saveSetList(list: SetList): Promise<string> {
  const link = await writeSetList(list)
  return saveShelfEntry({ title: list.title, about: `Set list of ${list.items.length}`, link, content: link })
}

/** Loads `list` into the editor, first saving the editor's current list to My runs. */
export async function editList(list: SetList): Promise<string> {
  const before = listOf(shelfStore.get().shelf)
  if (isSameJson(before, list)) return ''
  const isBegun = before.items.length > 0
  if (isBegun) await saveSetList(before)
  updateShelf((shelf) => withList(shelf, list))
  return isBegun ? `“${before.title}” was in the editor, and is now in My runs` : ''
}
