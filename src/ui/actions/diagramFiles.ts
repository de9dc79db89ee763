// Exports the space-time diagram as an image: the visible span if the diagram is open, otherwise the whole run. The
// image includes a link to the current moment.

import { MARKS } from '../../lab/run/diagram/part.ts'
import { formatGroupedInteger, formatSimTime } from '../base/format.ts'
import { modelOf } from '../figures/diagram/model.ts'
import { wholeSpan } from '../figures/diagram/scale.ts'
import { diagramSvg, drawSheet, SHEET, type Sheet, type SheetText } from '../figures/diagram/sheet.ts'
import { lightCanvasTheme } from '../figures/shared/canvasTheme.ts'
import { fetchScaleLabel } from '../state/hooks/useScaleLabel.ts'
import { linkHere } from '../state/openLink.ts'
import { fillColumns, getCachedColumns } from '../state/runColumns.ts'
import { findOpenTab } from '../state/tabs.ts'
import type { Workspace } from '../state/workspace.ts'
import type { PictureFormat } from './diagram.ts'
import { IMAGE_MIME_TYPES } from './diagram.ts'
import { download } from './files.ts'
import { toAbsoluteLink } from './links.ts'

const PNG_SCALE = 2

export async function saveDiagram(workspace: Workspace, format: PictureFormat): Promise<void> {
  const sheet = await buildSheet(workspace)
  const name = `${workspace.lab.getState().scenario.id.replaceAll('/', '-')}.diagram.${format}`
  const content = format === 'svg' ? svgOf(sheet) : await pngOf(sheet)
  download(workspace, name, content)
}

function svgOf(sheet: Sheet): Blob {
  return new Blob([diagramSvg(sheet)], { type: IMAGE_MIME_TYPES.svg })
}

async function pngOf(sheet: Sheet): Promise<Blob> {
  // Wait for the fonts, because a canvas draws text without waiting for them to load.
  await document.fonts.ready
  const canvas = document.createElement('canvas')
  canvas.width = SHEET.width * PNG_SCALE
  canvas.height = SHEET.height * PNG_SCALE
  const pen = canvas.getContext('2d')
  if (pen === null) throw new Error('this browser gives no canvas to draw on')
  pen.scale(PNG_SCALE, PNG_SCALE)
  drawSheet(pen, sheet)
  return new Promise((resolve, reject) => {
    const take = (blob: Blob | null) =>
      blob === null ? reject(new Error('this browser made no picture of the canvas')) : resolve(blob)
    canvas.toBlob(take, IMAGE_MIME_TYPES.png)
  })
}

async function buildSheet(workspace: Workspace): Promise<Sheet> {
  const { lab, view } = workspace
  const { scenario, run, frame } = lab.getState()
  const columns = getCachedColumns(scenario)
  await fillColumns(lab, columns)
  const { mode, span, hiddenMarks, hiddenNodes, isCollapsed } = view.get().diagram
  const model = modelOf(columns, run.landmarks, {
    hiddenMarks: new Set(hiddenMarks.map((mark) => MARKS.indexOf(mark))),
    hiddenLanes: new Set(columns.nodes.flatMap(({ id }, lane) => (hiddenNodes.includes(id) ? [lane] : []))),
    isCollapsed,
  })
  return {
    model,
    mode,
    span:
      (findOpenTab(view.get(), lab.getState()) === 'messages' ? span : null) ??
      wholeSpan(columns, model.slots, mode),
    playhead: { row: Math.min(frame.row, columns.rowCount - 1), atUs: frame.atUs },
    theme: lightCanvasTheme(),
    words: await buildSheetText(workspace, columns.rowCount),
  }
}

async function buildSheetText(workspace: Workspace, rows: number): Promise<SheetText> {
  const { scenario, seed, sim, frame, story } = workspace.lab.getState()
  const broken = sim.rules.filter(({ id }) => frame.brokenRules.includes(id)).map(({ title }) => title)
  const system = (await fetchScaleLabel(workspace.lab)) ?? sim.title
  return {
    title: scenario.title,
    about: `${system} · seed ${seed} · ${formatGroupedInteger(rows)} events · at ${formatSimTime(frame.atUs)}`,
    unsafe: broken.length === 0 ? null : `unsafe variant: ${broken.join(', ')}`,
    // An image is meant to be shared, so its link omits the author's notes.
    link: toAbsoluteLink(
      await (story === null ? linkHere(workspace) : workspace.lab.link({ for: 'audience' })),
    ),
  }
}
