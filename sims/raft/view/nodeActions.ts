// The operator actions currently available for a server. Admin requests are sent through a client.

import { type NodeAction, nextRead, type Order } from '../../../src/kit/index.ts'
import { isBarred, isMember } from '../protocol/configuration.ts'
import type { Members } from '../protocol/state.ts'
import { isRunning } from '../protocol/state.ts'
import type { NodeActionsView, NodeView, RunningServer, ServerView } from '../system.ts'
import { isDiskFull, latestConfiguration, serversIn } from './members.ts'

type Request = Omit<NodeAction, 'command'> & { readonly order: Order }

export function nodeActions(node: NodeView, view: NodeActionsView): readonly NodeAction[] {
  if (node.process !== 'server') return []
  const client = view.nodes.find(({ process, up, paused }) => process === 'client' && up && !paused)
  const asked =
    client === undefined ? [] : requests(node, view).map((request) => toNodeAction(client, request))
  return [...asked, ...(isRunning(node) && isUsable(node, view) ? diskActions(node) : [])]
}

function toNodeAction({ id }: NodeView, { order, ...action }: Request): NodeAction {
  return { ...action, command: { kind: 'tell', node: id, order } }
}

function isUsable({ disk, plan }: ServerView, { broken }: NodeActionsView): boolean {
  return !isBarred(disk, { plan, broken })
}

function diskActions(node: RunningServer): readonly NodeAction[] {
  const { id, disk, memory } = node
  const snapshot = toNodeAction(node, { id: 'compact', title: 'Take a snapshot', order: { name: 'compact' } })
  const command = {
    kind: 'degrade',
    name: 'short of disk space',
    node: id,
    plan: { logLimit: disk.log.length },
  } as const
  const hasNews = memory.lastApplied > (disk.snapshot?.lastIndex ?? 0)
  return [
    ...(hasNews ? [snapshot] : []),
    ...(isDiskFull(node) ? [] : [{ id: 'fill-disk', title: 'Fill its disk', command }]),
  ]
}

function requests(node: ServerView, view: NodeActionsView): readonly Request[] {
  const { id } = node
  const servers = serversIn(view.nodes)
  const members = latestConfiguration(servers)
  const usable = servers.filter((each) => isUsable(each, view))
  const [votes, belongs, isFit] = [members.voters.includes(id), isMember(members, id), usable.includes(node)]
  const leads = node.memory?.role === 'leader'
  const answersReads = leads || view.settings.reads === 'follower' || view.settings.reads === 'local'
  const spare = usable.filter((each) => each.up && !isMember(members, each.id)).sort(unusedFirst)[0]
  const ask = (name: string, title: string, more = {}) => ({
    id: name,
    title,
    order: { name, server: id, ...more },
  })
  return [
    isFit && votes && !leads && ask('transfer', 'Transfer leadership here'),
    isFit && !belongs && ask('add', 'Add to the cluster'),
    isFit && !belongs && ask('learner', 'Add as a learner'),
    isFit && members.learners.includes(id) && ask('promote', 'Promote to voter'),
    votes && spare !== undefined && ask('replace', `Replace with ${spare.id}`, { by: spare.id }),
    belongs && !(votes && members.voters.length === 1) && ask('remove', 'Remove from the cluster'),
    servers.length > 1 && change(members, servers),
    node.up &&
      isFit &&
      belongs &&
      answersReads && {
        id: 'read-at',
        title: 'Read from this server',
        order: { ...nextRead(view.history), to: id },
      },
  ].filter((request) => request !== false)
}

/** Sorts unused spares before removed servers, which have a higher term and were probably removed for a reason. */
function unusedFirst(a: ServerView, b: ServerView): number {
  return a.disk.currentTerm - b.disk.currentTerm
}

function change({ voters }: Members, servers: readonly ServerView[]): Request {
  return {
    id: 'change',
    title: 'Change several voters',
    order: { name: 'change', voters: [...voters] },
    choice: {
      field: 'voters',
      label: 'The new voters',
      help: 'New servers catch up first. Joint consensus then changes all at once, and voters that are left out leave the cluster.',
      among: servers.map(({ id }) => id),
    },
  }
}
