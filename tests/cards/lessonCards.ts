// The cards at each step of a lesson, for tests of what a reader sees there.

import type { NodePicture } from '../../src/kit/pictures/picture.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { createLocalLab } from '../../src/lab/remote/local.ts'

/** The node's card at each step. */
async function cardsAtSteps(sim: Sim, scenario: string, node: string): Promise<NodePicture[]> {
  const lab = createLocalLab([sim])
  await lab.open(scenario)
  await lab.predict('skip')
  const cards: NodePicture[] = []
  for (const { row } of lab.getState().run!.beats) {
    await lab.seek({ row })
    cards.push(lab.getState().frame!.cluster.nodes.find(({ id }) => id === node)!)
  }
  return cards
}

export async function statusesAtSteps(sim: Sim, scenario: string, node: string): Promise<(string | null)[]> {
  return (await cardsAtSteps(sim, scenario, node)).map(({ detail }) => detail)
}
