// What holds on every seed in the lessons of outages.facts.ts.

import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'replication/outage-github-2018': [
    {
      text: 'The failover strands an acknowledged write, and moves the primary west',
      holds: showsSteps('replication/outage-github-2018', 0),
    },
  ],
  'raft/outage-cloudflare-2020': [
    {
      text: 'n1 starts an election, and its term deposes the healthy leader through n2',
      holds: showsSteps('raft/outage-cloudflare-2020', 0),
    },
  ],
  'load/outage-dynamodb-2015': [
    {
      text: 'Retries keep the metadata service overloaded long after the disruption',
      holds: showsSteps('load/outage-dynamodb-2015', 0),
    },
  ],
  'load/outage-slack-2022': [
    {
      text: 'The database stays overloaded long after the last cache node is replaced',
      holds: showsSteps('load/outage-slack-2022', 0),
    },
  ],
  'load/outage-gitlab-2017': [
    {
      text: 'The restore loses six seconds of acknowledged writes',
      holds: showsSteps('load/outage-gitlab-2017', 0),
    },
  ],
  'kafka/outage-jepsen-2013': [
    {
      text: 'Records that only the leader had are acknowledged, then lost in an unclean election',
      holds: showsSteps('kafka/outage-jepsen-2013', 0),
    },
  ],
}
