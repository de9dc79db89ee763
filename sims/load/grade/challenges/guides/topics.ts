// How a mock interview recognizes a typed question, and which lesson covers it. `Topic` explains the keywords.

import type { Topic } from '../../../../../src/kit/challenge/brief.ts'

const LOSE = 'lose|loses|losing|lost|loss|drop*|disappear*|vanish*|gone|forget*|wipe*'
const FAIL = 'fail*|crash*|die|dies|dead|down|outage*|offline|unavailable|restart*|error*|break*|falls_over'
const DATABASE = 'database*|db|primary|master|replica*|disk*|storage|datastore|postgres*|mysql'
const RECORD =
  'data|write*|record*|sale*|order*|purchase*|assignment*|link*|url*|history|post*|payment*|ride*|trip*|booking*|message*'
const TIMEOUT = 'timeout*|time_out|times_out|timed_out|timing_out'
const PROVIDER = 'provider*|psp|processor*|gateway*|stripe|bank*|third_party|external'
const CONCURRENT = 'concurren*|simultaneous*|race|races|contention|conflict*|same_time|at_once|compet*'
const CONSISTENT = 'consisten*|correctness|invariant*'
const PEAK = 'peak*|spike*|spiky|surge*|burst*|rush|busiest|busy_hour'
const REPEATED = 'retry|retries|retried|resend*|resubmit*|idempoten*|duplicate*|dedup*'

export const LOAD_WORDS =
  'traffic|load|qps|rps|tps|throughput|scale|volume|dau|mau|per_second|per_day|daily|ratio|heavy|how_many|how_big'

/** Features that candidates often ask about, and that no challenge requires. */
export const EXTRA_WORDS =
  'expir*|ttl|retention|retain*|custom|vanity|analytic*|statistic*|guess*|abuse|spam|moderat*|search*|attachment*|coupon*|currenc*'

export const SERVER_LOSS: Topic = {
  topic: 'availability',
  keywords: [
    'availab*',
    'uptime|downtime|99|always_work*|sla|slo|nines|ha|redundan*|spof|single_point|fault_toleran*|resilien*',
    `server*|node*|instance*|machine*|host*|service*|api|system+${FAIL}`,
    'tolera*|surviv*|handle|plan|expect*|kind*|mode*|scenario*+failure*|crash*|fault*|outage*',
    'go_down|goes_down|stay_up|always_up|always_on|24_7|load_balancer|reliability|robust*|self_heal*|recover*',
    'how_reliable+it|system|service|we',
    `site|app|backend|box|something|anything|component*+${FAIL}`,
    'multiple|several|second|spare+server*|instance*',
  ],
  lesson: 'load/slow-one',
}

export const DATA_LOSS: Topic = {
  topic: 'durability',
  keywords: [
    'durab*|persist*|rpo|backup*|failover*|fail_over|fails_over|replicat*|disaster',
    `${LOSE}+${RECORD}`,
    `${DATABASE}+${LOSE}|${FAIL}`,
    'disk*|primary|master|history',
    'database*|db+server*|node*|instance*|machine*',
    'permanent*|forever|final|corrupt*',
    `surviv*|safe*|outliv*+${RECORD}`,
    `surviv*|outliv*+${RECORD}+${FAIL}`,
    `confirmed|acknowledged|committed|saved+${LOSE}`,
  ],
  lesson: 'replication/sync-vs-async',
}

export const BROKER_LOSS: Topic = {
  topic: 'message brokers',
  keywords: [
    'broker*|kafka|queue*|rabbit*|sqs|pubsub|pub_sub|message_bus|event_log',
    `broker*|kafka|queue*+${LOSE}|${FAIL}|durab*|persist*|reliab*|rely|trust*|message*`,
    `broker*|kafka|queue*+${LOSE}`,
  ],
  lesson: 'kafka/acks',
}

export const CACHE_RESTART: Topic = {
  topic: 'caches',
  keywords: [
    'cach*|redis|memcache*|in_memory|evict*',
    `cach*|redis|memcache*+${LOSE}|${FAIL}|durab*|persist*|reliab*|rely|trust*|empty|cold`,
  ],
  lesson: 'load/write-policies',
}

export const LOST_RESPONSE: Topic = {
  topic: 'the network and retries',
  keywords: [
    'network*|connection*|connectivity|packet*|flaky|unreliable',
    REPEATED,
    TIMEOUT,
    `response*|reply|replies|request*|ack*|connection*+${LOSE}|never`,
    'click*|press*|tap|taps|submit*+twice|double|again',
    'again|twice|two_times|refresh*+request*|send*|sent|client*|buy*|hit*|call*',
    'hear_back|hears_back|no_response|no_answer|no_reply|signal|wifi|partition*',
  ],
  lesson: 'transactions/unknown-payment',
}

export const PARTIAL_FAILURE: Topic = {
  topic: 'partial failures',
  keywords: [
    'halfway|half_way|midway|mid|partial*|partway|in_the_middle|atomic*|rollback|roll_back|transaction*',
    `halfway|half|midway|mid|partial*|partway|middle|between|after|step*+${FAIL}`,
    `push|notif*+${FAIL}`,
    'interrupt*|incomplete|half_done|all_or_nothing|saga*|compensat*',
    `but|then+${FAIL}`,
  ],
  lesson: 'events/offset-after',
}

export const OVERSELLING: Topic = {
  topic: 'stock and overselling',
  keywords: [
    'oversel*|oversold|over_sell*|undersel*|unsold|overbook*|refund*|sold_out|sell_out',
    'stock|inventory|unit|units|quantity|exact*|accura*',
    'sell*+more|many',
    'how_many+item*',
    'last|same+item*|one|product*',
    CONCURRENT,
    CONSISTENT,
    PEAK,
    'supply|limited|number_of_items|ran_out|run_out|runs_out|fulfil*|negative|together|first_come|fair*',
    'more+order*|buyer*|purchase*+than',
    'how_many+product*|ticket*|available',
    'two|multiple|several+buyer*|people|user*|customer*',
  ],
  lesson: 'isolation/lost-update',
}

export const DOUBLE_BOOKING: Topic = {
  topic: 'competing riders',
  keywords: [
    'same|one|single+driver*|car',
    'two|2|several|multiple|both+rider*|passenger*|people|user*|ride*',
    'double|twice+book*|assign*|match*|dispatch*',
    'stale|outdated|up_to_date|lag*|exclusive*',
    CONCURRENT,
    CONSISTENT,
    PEAK,
    'driver*+taken|busy|already|free|available|lock*|reserv*|claim*|twice|two|location*|position*',
  ],
  lesson: 'isolation/lost-update',
}

export const COLLISIONS: Topic = {
  topic: 'collisions',
  keywords: [
    'colli*|unique*|clash*|duplicate*|reuse*|overwrit*|keyspace|random*',
    'same|long|length|many|space|size+code*|id|ids|key*|alias*|hash*|short_url|short_link',
    CONCURRENT,
    CONSISTENT,
    PEAK,
    'character*|base62|alphabet|how_long|how_short',
    'wrong|different|another|someone+url*|page|site|link*',
    'generat*+code*|id|ids|key*',
  ],
  lesson: 'isolation/lost-update',
}

export const CLOCKS: Topic = {
  topic: 'clocks',
  keywords: [
    'clock*',
    'ntp|skew*|drift*|timestamp*|monotonic*|snowflake',
    'time+sync*|back*|trust*|rely|accurate',
  ],
  lesson: 'multileader/intro',
}

export const ORDERING: Topic = {
  topic: 'message order',
  keywords: [
    'order*|reorder*|sequen*|fifo|causal*|sort*|chronolog*',
    'out_of_order|in_order',
    ...CLOCKS.keywords,
    CONSISTENT,
    'before|after|above|earlier+repl*|question|answer*|previous|another',
  ],
  lesson: 'kafka/ordering',
}

export const PRESENCE: Topic = {
  topic: 'presence',
  keywords: [
    'presence|online|heartbeat*|last_seen|status|green_dot|disconnect*',
    'went|goes|go|show*|mark*|detect*+offline',
    'ping*|who_is_active|idle|away|keepalive|keep_alive|sign_off|log_off|logs_off',
  ],
  lesson: 'gossip/slow-or-dead',
}

export const DELIVERY: Topic = {
  topic: 'delivery',
  keywords: [
    'deliver*|arriv*|receiv*|recipient*|push|notif*',
    'least_once|most_once|exactly_once|real_time|realtime',
    REPEATED,
    'message*+fast|quick*|soon|delay*|latency',
    `push|notif*+${FAIL}`,
    'guarantee*|in_transit|reach*|gets_it|get_it|receipt*|missed|not_connected',
    `in_transit|on_the_way+${LOSE}`,
  ],
  lesson: 'events/offset-after',
}

export const FAN_OUT: Topic = {
  topic: 'followers and freshness',
  keywords: [
    'celeb*|influencer*|famous|popular|viral|hot|skew*',
    'follower*|fanout|fan_out',
    `fresh*|stale*|delay*|lag|eventual*|real_time|realtime|${CONSISTENT}`,
    'post*+soon|quick*|fast|appear*|show*|visible|burst*|often',
    'up_to_date|immediate*|instant*|right_away|propagat*',
    'how_long|when+see|sees|appear*|show*|reach*',
  ],
  lesson: 'hashing/celebrity',
}

export const READ_PEAK: Topic = {
  topic: 'the peak of reads',
  keywords: [
    'read|reads|reader*|refresh*',
    PEAK,
    'followee*|follow|follows|following',
    `read*|feed*+${PEAK}|many|load|traffic|often|heavy|ratio`,
    'feed*|timeline*+load*|open*|view*|merge*|per_second',
  ],
  lesson: 'load/busy',
}

export const DOUBLE_CHARGE: Topic = {
  topic: 'retries and double charges',
  keywords: [
    ...LOST_RESPONSE.keywords,
    'exactly_once',
    'charg*|pay*|bill*+twice|double|once',
    `${PROVIDER}+respon*|repl*|answer*|reliab*`,
    CONSISTENT,
    'charg*|pay*|bill*+two_times|multiple_times|again',
  ],
  lesson: 'transactions/unknown-payment',
}

export const PROVIDER_OUTAGE: Topic = {
  topic: 'provider outages',
  keywords: [
    `${PROVIDER}+${FAIL}|availab*|uptime|sla`,
    'async*|synchronous*|background|immediate*|eventual*|pending|wait*',
    'confirm*|accept*|respond*+before|first|later|wait*',
    'right_away|instant*|straight_away|real_time|charge_later|defer*',
  ],
  lesson: 'transactions/no-conductor-2',
}

export const LATE_CHARGE: Topic = {
  topic: 'late charges',
  keywords: [
    'late|delayed|in_flight|overtake*',
    `${TIMEOUT}|gave_up|give_up+still|later|after|anyway|go_through|goes_through|succe*|mean*`,
    `${PROVIDER}+slow*|latency|long|hang*`,
  ],
  lesson: 'transactions/unknown-payment',
}

export const AUDIT: Topic = {
  topic: 'auditing',
  keywords: [
    'audit*|ledger*|reconcil*|complian*|accounting|bookkeep*|trace*|trail|regulat*',
    'record*|log|track*|store|history+every|each|all|need|keep',
    'database*|db+down|unavailable|outage*',
    'database_is_down|db_is_down',
    'financ*|report*|dispute*|chargeback*|legal|pci|receipt*',
    'payment*|transaction*|charge*+history|log|logged|list|track*',
  ],
  lesson: 'transactions/no-conductor-2',
}
