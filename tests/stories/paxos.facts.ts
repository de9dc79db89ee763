// What each sentence of the Paxos lessons asserts about its run, read from the acceptors' logs and the client history.

import * as intro from '../../sims/paxos/scenarios/intro.ts'
import { always, type Fact, type Facts, guaranteesHold, type Moment, required } from './facts.ts'

const ACCEPTORS = ['a1', 'a2', 'a3']
type LogRecord = { key: string; ballot: number; value: number | null }

const logOf = (m: Moment, id: string): LogRecord[] => m.node(id).disk.log
const holders = (m: Moment, key: string, value: number) =>
  ACCEPTORS.filter((id) => logOf(m, id).findLast((r) => r.key === key && r.value !== null)?.value === value)
const allPromised = (m: Moment, ballot: number) =>
  ACCEPTORS.every((id) => logOf(m, id).some((r) => r.ballot === ballot))
const nothingAccepted = (m: Moment) => ACCEPTORS.every((id) => logOf(m, id).every((r) => r.value === null))
const attempt = (m: Moment, id: string, key = 'x') => m.node(id).memory.attempts[key]
const isIn = (m: Moment, id: string, phase: string, ballot: number, key = 'x') =>
  attempt(m, id, key)?.phase === phase && attempt(m, id, key).ballot === ballot
const proposes = (m: Moment, id: string, value: number) =>
  attempt(m, id).phase === 'accept' && attempt(m, id).value === value
const request = (m: Moment, client: string, key = 'x') =>
  m.operations.find((o) => o.client === client && o.key === key)
const isOk = (m: Moment, client: string, key = 'x') => request(m, client, key)?.outcome === 'ok'
const down = (m: Moment) => ['p1', ...ACCEPTORS].filter((id) => !m.node(id).up).join()
const leads = (m: Moment, id: string) => m.node(id).memory.term !== null
const follows = (rule: string) => (m: Moment) => m.story.follows(rule)

const bobDeclined = (m: Moment) => request(m, 'c2')?.outcome === 'fail' && request(m, 'c2')?.result === 1
const bothOk: Fact = (m) =>
  isOk(m, 'c1') && isOk(m, 'c2') && m.story.violations.some(({ invariant }) => invariant === 'agreement')

export const facts: Facts = {
  'paxos/intro': {
    steps: [
      nothingAccepted,
      (m) => request(m, 'c1')?.value === 1 && isIn(m, 'p1', 'prepare', 1),
      (m) => allPromised(m, 1) && nothingAccepted(m),
      (m) => proposes(m, 'p1', 1) && ACCEPTORS.filter((id) => logOf(m, id).length > 0).length >= 2,
      (m) => holders(m, 'x', 1).length === 3,
      (m) => isOk(m, 'c1') && holders(m, 'x', 1).length >= 2,
      (m) => down(m) === 'a3' && request(m, 'c1', 'y') === undefined,
      (m) => attempt(m, 'p1', 'y').phase === 'prepare',
      (m) => holders(m, 'y', 2).join() === 'a1,a2' && request(m, 'c1', 'y')?.outcome === 'ok',
      (m) => isIn(m, 'p1', 'prepare', 1, '*'),
      (m) => leads(m, 'p1') && isIn(m, 'p1', 'accept', 1, 'y'),
    ],
    question: (m) => down(m) === 'a3',
    feedback: [always, (m) => down(m) === 'a3'],
    followUp: [
      (m) => down(m) === 'p1' && holders(m, 'x', 1).length === 3,
      (m) => isIn(m, 'p1', 'prepare', 2) && attempt(m, 'p1').preferred === 2,
      (m) => proposes(m, 'p1', 1) && attempt(m, 'p1').preferred === 2,
      (m) =>
        m.operations[1]?.result === 1 &&
        logOf(m, 'a1').at(-1)?.ballot === 2 &&
        holders(m, 'x', 1).length === 3,
    ],
    atEnd: {
      guaranteesHold,
      'Y is chosen without a3, in a ballot of its own': ({ story }) =>
        intro.chosenWithoutA3(story) !== null && story.truth.ballotCount === 2,
    },
  },
  'paxos/adopt': {
    steps: [
      (m) => down(m) === 'a3' && m.node('c1').memory.proposer !== m.node('c2').memory.proposer,
      (m) =>
        holders(m, 'x', 1).join() === 'a1,a2' &&
        m.node('a1').memory.accepted.x.ballot === m.told.fields?.ballot,
      (m) =>
        down(m) === 'p1,a1' &&
        holders(m, 'x', 1)
          .filter((id) => m.node(id).up)
          .join() === 'a2',
      (m) => isIn(m, 'p2', 'prepare', 2) && attempt(m, 'p2').preferred === 2,
      (m) =>
        ['a2', 'a3'].every((id) => m.node(id).memory.promised.x === 2) && holders(m, 'x', 1).includes('a2'),
      (m) => proposes(m, 'p2', 1) && attempt(m, 'p2').preferred === 2,
      required((m) => bobDeclined(m) && holders(m, 'x', 1).includes('a3')),
      (m) => proposes(m, 'p2', 2) && holders(m, 'x', 1).includes('a2'),
      bothOk,
    ],
    question: (m) => attempt(m, 'p2').ballot > m.node('p1').disk.ballot,
    feedback: [follows('ignoresAccepted'), follows('ignoresAccepted'), (m) => down(m) === 'p1,a1'],
    atEnd: { guaranteesHold },
  },
  'paxos/power-failure': {
    steps: [
      (m) => ACCEPTORS.every((id) => logOf(m, id).length === 0),
      (m) => holders(m, 'x', 1).length === 3 && m.story.follows('skipsFsync'),
      (m) => isOk(m, 'c1') && m.atUs - request(m, 'c1')!.invokedUs === m.told.fields?.latencyUs,
      (m) => down(m) === 'p1,a1,a2,a3',
      (m) => ACCEPTORS.every((id) => m.node(id).memory.accepted.x.value === 1),
      (m) => proposes(m, 'p2', 1) && request(m, 'c2')?.value === 2,
      required(bobDeclined),
      (m) => holders(m, 'x', 1).length > 0 && !m.story.follows('skipsFsync'),
      (m) => ACCEPTORS.every((id) => m.node(id).up && logOf(m, id).length === 0),
      (m) => proposes(m, 'p2', 2) && nothingAccepted(m),
      bothOk,
    ],
    question: (m) => down(m) === 'p1,a1,a2,a3',
    feedback: [always, follows('skipsFsync')],
    atEnd: { guaranteesHold },
  },
  'paxos/dueling-proposers': {
    steps: [
      (m) => m.operations.length === 0,
      (m) => isIn(m, 'p1', 'prepare', 1) && isIn(m, 'p2', 'prepare', 2),
      (m) => allPromised(m, 2) && nothingAccepted(m),
      (m) => isIn(m, 'p1', 'prepare', 3),
      (m) => allPromised(m, 3) && nothingAccepted(m),
      (m) =>
        down(m) === '' &&
        [1, 2].every((value) => holders(m, 'x', value).length < 2) &&
        m.node('p1').disk.ballot + 1 >= Number(m.told.fields?.ballots),
      required((m) => down(m) === 'p1' && holders(m, 'x', Number(m.told.fields?.value)).length >= 2),
      (m) => isOk(m, 'c2', 'y') && !leads(m, 'p2') && m.atUs - request(m, 'c2', 'y')!.invokedUs < 100_000,
      (m) => attempt(m, 'p2').phase === 'forwarded' && m.node('p2').disk.ballot === 0,
      (m) => m.node('p2').disk.ballot === 0 && holders(m, 'x', Number(m.told.fields?.value)).length >= 2,
      (m) => down(m) === 'p1' && attempt(m, 'p2', '*').phase === 'prepare',
    ],
    question: (m) => m.story.settings.backoffUs === 0,
    feedback: [always, follows('ignoresPromise'), nothingAccepted],
    atEnd: { guaranteesHold },
  },
}
