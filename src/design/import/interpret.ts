// Turns a diagram into a board, and lists every guess and change made on the way.

import { type Notice, note } from '../../kit/topology/grammar.ts'
import { MAX_NODES } from '../../kit/topology/topology.ts'
import type { Result } from '../../kit/util/result.ts'
import type { Canvas } from '../canvas.ts'
import type { Flow } from '../design.ts'
import { createHints } from './access.ts'
import { ignoreDuplicates, interpretArrows } from './arrows.ts'
import { auditArrows, auditShapes } from './audit.ts'
import { type Built, buildDesign } from './build.ts'
import { type Diagram, MAX_ARROWS, TOO_LARGE } from './diagram.ts'
import { createLink, createPart, type Graph, type Link, type Part, survivorOf } from './graph.ts'
import { resolveGroups } from './groups.ts'
import type { Imported, KindGuess } from './imported.ts'
import { resolveJunctions } from './junctions.ts'
import { layOut } from './layout.ts'
import { fitTexts } from './limits.ts'
import { rateFlows } from './proposeFlows.ts'
import { mergeBrokers, mergeRepeats } from './repeats.ts'
import { mergeCopies, mergeReplicas, mergeTwins } from './replicas.ts'
import { guessRoles, settleRoles } from './roles.ts'
import { Routes } from './routes.ts'
import { addConsumers, addSources, breakCycles } from './runnable.ts'
import { mention } from './wording.ts'
import { unwrapNames } from './wrappedNames.ts'

export function interpretDiagram(drawn: Diagram): Result<Omit<Imported, 'format'>> {
  const notices = drawn.remarks.map((remark) => note(remark))
  const joined = resolveJunctions(drawn, notices)
  if (joined.edges.length > MAX_ARROWS) return TOO_LARGE
  const diagram = resolveGroups(unwrapNames(fitTexts(joined, notices)), notices)
  if (diagram.edges.length > MAX_ARROWS) return TOO_LARGE
  const graph = toGraph(diagram, notices)
  guessRoles(graph, diagram.groups)
  const shapes = graph.parts
  mergeBrokers(graph, diagram.groups)
  mergeRepeats(graph)
  mergeReplicas(graph)
  interpretArrows(graph)
  mergeTwins(graph)
  mergeCopies(graph)
  ignoreDuplicates(graph)
  breakCycles(graph)
  settleRoles(graph)
  const links = [...graph.links]
  addSources(graph)
  addConsumers(graph)
  if (graph.parts.filter(({ role }) => role !== 'note').length > MAX_NODES)
    return { ok: false, error: `The diagram is too large: a design can have ${MAX_NODES} components` }
  const { design: bare, built } = buildDesign(graph)
  const names = new Map([...built].map(([part, { component }]) => [part, component.name]))
  const routes = new Routes(bare, createHints(graph, names))
  const proposed = rateFlows(routes)
  const design = proposed.length === 0 ? bare : { ...bare, flows: proposed }
  const flows = proposed.map((flow) => ({ flow, isKept: true }))
  const { arrows, notices: changes } = auditArrows(links, names, design)
  const board = { design, canvas: layOut(diagram, graph, names) }
  const kinds = shapes.map((part) => toKindGuess(part, built.get(part)))
  const groups = drawn.groups.map((group) => ({
    ...group,
    isComponent: shapes.some(({ id }) => id === group.id),
  }))
  const guesses = { kinds, groups, arrows, flows, pages: diagram.pages, page: diagram.page }
  notices.unshift(...explainPage(diagram), ...auditShapes(shapes, names, design), ...changes)
  notices.push(
    ...explainUploads(proposed),
    ...explainMoves(diagram, shapes),
    ...explainCanvas(diagram, board.canvas),
  )
  return { ok: true, value: { board, guesses, notices } }
}

function toGraph({ nodes, edges }: Diagram, notices: Notice[]): Graph {
  const parts = new Map(nodes.map((node) => [node.id, createPart(node)]))
  const links = new Map<string, Link>()
  edges.forEach((edge, i) => {
    const link = createLink(parts.get(edge.from)!, parts.get(edge.to)!, edge)
    const id = links.has(link.id) ? `${link.id} #${i}` : link.id
    links.set(id, { ...link, id })
  })
  return { parts: [...parts.values()], links: [...links.values()], notices }
}

function toKindGuess(
  { id, label, role, reason, isCertain, mergedInto }: Part,
  built: Built | undefined,
): KindGuess {
  const product = built?.component.product
  return {
    id,
    label,
    ...(built && { name: built.component.name }),
    role,
    reason,
    isCertain,
    details: built?.details ?? [],
    mergedInto: mergedInto ? survivorOf(mergedInto).id : null,
    ...(product !== undefined && { product }),
  }
}

/** A merged component is drawn in one frame, although its boxes may have been in several zones. */
function explainMoves({ groups }: Diagram, shapes: readonly Part[]): Notice[] {
  return shapes.flatMap((part) => {
    const survivor = survivorOf(part)
    const left = groups.find(
      ({ label, members }) => label !== '' && members.includes(part.id) && !members.includes(survivor.id),
    )
    return left
      ? note(
          `${mention(part)} is no longer in ${mention(left)}. To run it there, list both places under Regions in ${mention(survivor)}.`,
        )
      : []
  })
}

function explainUploads(flows: readonly Flow[]): Notice[] {
  return flows
    .filter(({ options }) => options.newKeys)
    .map(({ name }) =>
      note(
        `Each write in “${name}” uploads a new object. To overwrite objects, turn off “Writes create new keys”.`,
      ),
    )
}

function explainPage({ pages, page }: Diagram): Notice[] {
  return pages.length > 1
    ? [note(`The file has ${pages.length} diagrams. Only “${pages[page]}” was imported.`)]
    : []
}

function explainCanvas(drawn: Diagram, { groups }: Canvas): Notice[] {
  const notices: Notice[] = []
  const empty = drawn.groups.filter(
    ({ label }) => label !== '' && !groups.some((kept) => kept.label === label),
  )
  if (empty.length > 0) notices.push(note(`Groups without components were left out: ${mention(...empty)}.`))
  const isPlaced = groups.some(({ kind }) => kind !== 'group')
  if (isPlaced)
    notices.push(
      note('Zones and regions are drawn as frames. They add no latency until you place servers in them.'),
    )
  if (drawn.edges.some(({ label }) => label !== ''))
    notices.push(note('The text on arrows guides the import, but is not kept on the canvas.'))
  return notices
}
