// Units of simulated time, which is counted in microseconds.

export const MS = 1_000
export const S = 1_000_000
