// Compares the totals of the run with those of a rerun that lacks one action.

import { formatThousands } from '../../../kit/util/result.ts'
import type { ControlRun } from '../../../lab/explain/account/picture.ts'
import { formatSeconds } from '../../base/format.ts'

export function TotalsTable({ untilUs, totals }: ControlRun) {
  return (
    // The totals change every second during playback, which is too often to announce.
    <table className="soft sandbox-totals" aria-live="off">
      <caption>{`Totals at ${formatSeconds(untilUs)}, with and without this action`}</caption>
      <thead>
        <tr>
          <td />
          <th scope="col">With</th>
          <th scope="col">Without</th>
        </tr>
      </thead>
      <tbody>
        {totals.map(({ topic, title, count, without }) => (
          <tr key={topic}>
            <th scope="row">{title}</th>
            <td>{formatThousands(count)}</td>
            <td>{formatThousands(without)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
