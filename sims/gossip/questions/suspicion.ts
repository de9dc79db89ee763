// How SWIM's failure detector treats a healthy member that pauses or loses one link.

import * as kit from '../../../src/kit/index.ts'
import { formatDuration } from '../../../src/kit/util/seconds.ts'
import { probe, TIMING } from '../scenarios/common.ts'
import type { Story, System } from '../system.ts'

export interface Variables {
  readonly fault: 'pause' | 'cut'
  readonly faultMs: number
  readonly hasIndirectProbes: boolean
  readonly suspicionMs: number
}

const FAULT_MS = 300
const PERIOD_MS = 200
/** Long enough after the fault for a refutation to reach every member. */
const SETTLE_MS = 2_000

const ANSWERS = {
  alive: 'It stays listed as alive',
  cleared: 'It is suspected, and then cleared',
  dead: 'It is declared dead',
}

const formatMs = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${ms / 1_000} s`)

export const suspicion: kit.Family<Variables, System> = {
  id: 'gossip/suspicion',
  version: 1,
  draw(random) {
    const fault = random.pick(['pause', 'pause', 'cut'] as const)
    return {
      fault,
      faultMs: random.pick(fault === 'pause' ? [100, 1_000, 1_000, 5_000] : [1_000, 5_000]),
      hasIndirectProbes: random.pick([true, false]),
      suspicionMs: random.pick([0, 2_000, 2_000, 3_000, 3_000]),
    }
  },
  build: ({ fault, faultMs, hasIndirectProbes, suspicionMs }) => ({
    scenario: 'gossip/own',
    topology: 'n*4',
    change: {
      settings: {
        ...TIMING,
        periodUs: PERIOD_MS * kit.MS,
        ackTimeoutUs: 50 * kit.MS,
        indirectProbes: hasIndirectProbes ? 2 : 0,
        suspicionUs: suspicionMs * kit.MS,
      },
      add: [
        fault === 'pause'
          ? { id: 'fault', atUs: FAULT_MS * kit.MS, do: { kind: 'pause', node: 'n4' } }
          : kit.cut('fault', FAULT_MS, { name: 'n1–n4 link down', links: kit.between(['n1'], ['n4']) }),
        probe(FAULT_MS + 1, 'n4'),
        kit.heal('heal', FAULT_MS + faultMs, 'fault'),
      ],
    },
    unusedParts: ['probing', 'updates to send'],
    askMs: FAULT_MS + 3,
    endMs: FAULT_MS + faultMs + SETTLE_MS,
    given: [
      `Each SWIM member probes one peer every ${PERIOD_MS} ms, and waits that long for an ack.`,
      hasIndirectProbes ? 'If the ack is late, others probe on its behalf.' : 'There are no indirect probes.',
      suspicionMs > 0
        ? `A suspect has ${formatMs(suspicionMs)} to refute the suspicion.`
        : 'There is no suspicion phase.',
    ].join(' '),
    question: `${fault === 'pause' ? 'n4 pauses' : 'The link between n1 and n4 fails'} for ${formatMs(faultMs)}, just as n1 probes n4. What happens to n4?`,
    options: Object.values(ANSWERS),
    reason: explain({ fault, faultMs, hasIndirectProbes, suspicionMs }),
  }),
  premise: (story) =>
    findDeath(story) !== null ||
    kit.nodesRunning(story.nodes, 'member').every(({ memory }) => memory?.members.n4?.status === 'alive'),
  measure(story) {
    const after = ({ atUs }: { atUs: number }) => formatDuration(atUs - FAULT_MS * kit.MS)
    const death = findDeath(story)
    if (death !== null) {
      const says = `${death.node} declared n4 dead after ${after(death)}, although n4 had not crashed.`
      return { answer: ANSWERS.dead, says, atUs: death.atUs }
    }
    const suspected = story.first('suspects', isAboutN4)
    if (suspected !== null) {
      const { node } = suspected
      const cleared = story.first(
        'hears',
        (note) => note.node === node && isAboutN4(note) && note.fields.status === 'alive',
      )!
      const says = `${node} suspected n4 after ${after(suspected)}, and heard its refutation after ${after(cleared)}.`
      return { answer: ANSWERS.cleared, says, atUs: cleared.atUs }
    }
    const isAckOfProbe = (note: Note) => note.node === 'n1' && isAboutN4(note)
    const [ack] = (['acked', 'ackedIndirectly'] as const)
      .flatMap((code) => story.first(code, isAckOfProbe, (FAULT_MS + 1) * kit.MS) ?? [])
      .sort((a, b) => a.row - b.row)
    const route = ack!.code === 'ackedIndirectly' ? ` through ${ack!.fields.from}` : ''
    const says = `n1 got n4’s ack${route} after ${after(ack!)}. Nobody suspected n4.`
    return { answer: ANSWERS.alive, says, atUs: ack!.atUs }
  },
}

type Note = kit.StoryNote<
  System,
  'acked' | 'ackedIndirectly' | 'suspects' | 'hears' | 'declaresDead' | 'confirmsDead'
>

function isAboutN4({ fields }: Note): boolean {
  return fields.member === 'n4'
}

function findDeath(story: Story): Note | null {
  return story.first('declaresDead', isAboutN4) ?? story.first('confirmsDead', isAboutN4)
}

function explain({ fault, faultMs, hasIndirectProbes, suspicionMs }: Variables): string {
  if (fault === 'cut' && hasIndirectProbes)
    return 'Only one link is down. With indirect probes, other members ping n4 and relay its ack, so the probe succeeds.'
  if (faultMs < PERIOD_MS)
    return `The pause is shorter than the ${PERIOD_MS} ms that a probe waits, so the late ack still counts.`
  const failure =
    fault === 'cut'
      ? 'Without indirect probes, one bad link fails the probe.'
      : `A paused member acks no probe, ${hasIndirectProbes ? 'direct or indirect, ' : ''}so n4 looks crashed.`
  if (suspicionMs === 0)
    return `${failure} With no suspicion phase, one failed probe causes a false positive.`
  if (fault === 'cut')
    return `${failure} But gossip takes the suspicion to n4 through other members, and brings its refutation back before the timeout.`
  return faultMs < suspicionMs
    ? `${failure} It resumes within the suspicion timeout, and refutes the suspicion with a higher incarnation number.`
    : `${failure} The pause outlasts the suspicion timeout, so n4 cannot refute in time: a false positive.`
}
