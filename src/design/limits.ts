// The largest design that can run, and the load from which a run simulates a sample of its requests.

export const MAX_TOTAL_RATE = 10_000_000
export const MAX_TOTAL_SERVERS = 100_000
export const MAX_SHARDS = 1_000
export const MAX_PARTITIONS = 10_000
export const MAX_KEYS = 10_000_000_000
export const MAX_SAMPLE = 1_000_000

/** The most requests per second that one users node simulates. More take too long. */
export const MAX_RATE = 20_000
/** Up to this many requests per second, every request is simulated. */
export const MAX_UNSAMPLED_RATE = 5_000
