/**
 * Formats a time as "3.6 s". It rounds down, like the clock in the playback controls, so that a time reads the same
 * everywhere.
 */
export function formatSeconds(us: number): string {
  return `${(Math.floor(us / 100_000) / 10).toFixed(1)} s`
}
