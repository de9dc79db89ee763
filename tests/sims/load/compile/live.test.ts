// Random live edits of the challenges' model answers, checked against the guarantees and a fresh run.

import seedrandom from 'seedrandom'
import { expect, test } from 'vitest'
import { CHALLENGES } from '../../../../sims/load/grade/challenges/index.ts'
import { sim } from '../../../../sims/load/sim.ts'
import type { Design } from '../../../../src/design/design.ts'
import { setConnectionOption, setCount, setOption } from '../../../../src/design/edit.ts'
import { readRun } from '../../../../src/document/links/link.ts'
import { Session } from '../../../../src/lab/session/session.ts'
import { someStories } from '../../../effort.ts'

const STEP_US = 250_000
const EDITS = 10
/** A design may lose data or serve stale reads, but never break these. */
const MECHANICS = ['accounted', 'boundKept', 'poolKept', 'budgetKept', 'limitKept', 'probesOnly', 'someServe']
const OPTIONS = { workers: [1, 20], queueSize: [1, 500], rateLimit: [20, 500], burst: [1, 100] }
const CALL_OPTIONS = {
  retries: [0, 3],
  retryBudget: [0.1],
  timeoutUs: [5_000, 900_000],
  poolSize: [0, 2],
  breakerThreshold: [0.2],
}

async function open(link: string): Promise<Session> {
  return new Session([sim], await readRun(link, [sim]), link)
}

function drawEdit(design: Design, random: () => number) {
  const pick = <T>(list: readonly T[]) => list[Math.floor(random() * list.length)]!
  const { name, count } = pick(design.components.filter(({ kind }) => kind !== 'users'))
  const kind = pick(['servers', 'servers', 'component', 'call'])
  if (kind === 'servers') return setCount(design, name, Math.max(1, count + design.slice * pick([-1, 1, 2])))
  const [key, values] = pick(Object.entries(kind === 'call' ? CALL_OPTIONS : OPTIONS))
  const { from, to } = pick(design.connections)
  return kind === 'call'
    ? setConnectionOption(design, from, to, key, pick(values))
    : setOption(design, name, key, pick(values))
}

test.each(someStories(Object.keys(CHALLENGES), 1))(
  'live edits of %s keep the guarantees and replay',
  async (id) => {
    const random = seedrandom(id)
    const session = await open('load/own')
    const { challenge } = await CHALLENGES[id]()
    await session.setLine(challenge.answers.at(-1)!.line)
    session.seek({ us: STEP_US })
    for (let tries = 0, edits = 0; edits < EDITS && tries < 200; tries++) {
      const { design, startDesign = design, added } = session.document
      const edited = drawEdit(design!, random)
      if (!edited.ok || session.describeDesign(edited.value)!.problem !== null) continue
      const earlier = added.flatMap((each) => (each.do.kind === 'reconfigure' ? each.do : []))
      if (!sim.designs.planReconfiguration(startDesign, earlier, edited.value)?.plans.length) continue
      await session.setDesign(edited.value, { isLive: true })
      const { boxes } = session.state.frame.flow!
      const { components } = session.describeDesign()!
      expect(components.map(({ name }) => boxes.filter(({ box }) => box === name).length)).toEqual(
        components.map(({ nodes }) => nodes.length),
      )
      const { node } = boxes.at(-1)!
      if (edits % 3 === 1) await session.inject({ kind: edits % 2 ? 'pause' : 'crash', node })
      if (edits % 3 === 0) await session.inject({ kind: 'heal' })
      session.seek({ us: (++edits + 1) * STEP_US })
    }
    const { frame, trouble } = session.state
    expect([trouble, frame.atUs]).toEqual([null, (EDITS + 1) * STEP_US])
    expect(frame.promises.filter(({ id, broken }) => broken && MECHANICS.includes(id))).toEqual([])
    expect(JSON.stringify(frame.flow)).not.toMatch(/[pP]erS":null/)
    await Promise.all([
      session.charts(),
      session.account(),
      session.sandbox(),
      session.whyNot(),
      session.export('run'),
    ])
    expect((await open(await session.link())).state.frame).toMatchObject({
      fingerprint: frame.fingerprint,
      flow: frame.flow,
    })
  },
  60_000,
)
