// What holds on every seed in the lessons of events.facts.ts.

import * as burst from '../../sims/events/scenarios/burst.ts'
import { isOk, MS, operation, shownAt, tookUs } from '../../sims/events/scenarios/cluster.ts'
import * as projectorStops from '../../sims/events/scenarios/projectorStops.ts'
import * as rebuild from '../../sims/events/scenarios/rebuild.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'events/projector-stops': [
    guaranteesHold,
    {
      text: 'Every write is done',
      holds: (story) => isOk(story, 'c1', 0) && isOk(story, 'c2', 0) && isOk(story, 'c1', 2),
    },
    {
      text: 'Alice reads $100 twice, which is old',
      holds: (story) => projectorStops.resultOf(story, 'c1', 1) === 100 && story.count('staleRead') === 2,
    },
    {
      text: 'Bob reads $150 at the other model',
      holds: (story) => projectorStops.resultOf(story, 'c2', 1) === 150,
    },
    {
      text: 'In the end Read model A shows $30',
      holds: (story) => shownAt(story, 'r1') === 30 && projectorStops.resultOf(story, 'c1', 4) === 30,
    },
  ],
  'events/stale-decision': [
    guaranteesHold,
    { text: 'c1 is rejected', holds: (story) => operation(story, 'c1', 2)?.result === 'refused' },
    { text: 'c2 has its money', holds: (story) => isOk(story, 'c2', 0) },
    { text: 'There are 20 left', holds: (story) => shownAt(story, 'r1') === 20 },
  ],
  'events/as-of': [
    guaranteesHold,
    { text: 'c2 reads 70 at r2', holds: (story) => operation(story, 'c2', 0)?.result === 70 },
    { text: 'c1 reads 120 at r1', holds: (story) => operation(story, 'c1', 4)?.result === 120 },
    {
      text: 'In the end r2 shows 120 too',
      holds: (story) => shownAt(story, 'r2') === 120 && operation(story, 'c2', 1)?.result === 120,
    },
  ],
  'events/burst': [
    guaranteesHold,
    { text: 'r1 falls behind by more than 25 events', holds: (story) => burst.maxBacklog(story) > 25 },
    {
      text: 'Every write is answered within 45 ms',
      holds: (story) => story.history.every((one) => one.f === 'read' || tookUs(one) < burst.QUICK_US),
    },
    {
      text: 'It needs half a second more than the burst, and then has all',
      holds: (story) =>
        (burst.last(story)?.atUs ?? 0) > (burst.BURST_END_MS + 500) * MS && burst.isCaughtUp(story),
    },
  ],
  'events/offset-after': [
    guaranteesHold,
    { text: 'Event 1 takes effect twice', holds: (story) => story.count('effectTwice') === 1 },
    { text: 'The read model shows $250', holds: (story) => shownAt(story, 'r1') === 250 },
  ],
  'events/one-record': [
    guaranteesHold,
    {
      text: 'r1 applies event 1 twice, and the first time is undone with its offset',
      holds: (story) => story.count('applies', ({ fields }) => fields.upTo === 1) === 2,
    },
    { text: 'r1 shows 150', holds: (story) => shownAt(story, 'r1') === 150 },
  ],
  'events/exactly-once': [
    guaranteesHold,
    { text: 'Both are told', holds: (story) => isOk(story, 'c1', 0) && isOk(story, 'c2', 0) },
    { text: 'Both ask twice', holds: (story) => story.count('retries') === 2 },
    { text: 'There is one event of each', holds: showsSteps('events/exactly-once', 7) },
  ],
  'events/rebuild': [
    guaranteesHold,
    { text: 'c1 reads less than half while it lasts', holds: (story) => rebuild.during(story) < 400 },
    {
      text: 'It takes more than half a second, 2 ms for each event and the way for each 40',
      holds: (story) =>
        (rebuild.end(story)?.atUs ?? 0) > 600 * MS && (rebuild.end(story)?.atUs ?? 0) < 900 * MS,
    },
    {
      text: 'In the end r1 and r2 show the same: 810',
      holds: (story) => shownAt(story, 'r1') === 810 && shownAt(story, 'r2') === 810,
    },
  ],
}
