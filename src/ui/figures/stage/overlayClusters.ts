// Overlays two runs in one picture. If a node's state differs between the runs, its card shows both states.

import type { ClusterPicture, NodePicture } from '../../../kit/pictures/picture.ts'

export function overlayClusters(
  here: ClusterPicture,
  other: ClusterPicture,
  otherName: string,
): ClusterPicture {
  const nodes = here.nodes.map((node) => {
    const twin = other.nodes.find(({ id }) => id === node.id)
    const isSame = twin === undefined || summarize(twin) === summarize(node)
    return isSame ? node : { ...node, detail: `${otherName}: ${summarize(twin)}` }
  })
  return { ...here, nodes }
}

function summarize({ caption, status, value }: NodePicture): string {
  const state = status === 'up' || caption.includes(status) ? caption : `${status}, ${caption}`
  return [state, value].filter(Boolean).join(', ')
}
