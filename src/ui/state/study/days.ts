// Calendar days. They are stored as local dates ("2027-01-31"), and counted as days since 1970.

const DAY_MS = 86_400_000

export function toDay(date: string): number {
  return Date.parse(date) / DAY_MS
}

export function toDate(day: number): string {
  return new Date(day * DAY_MS).toISOString().slice(0, 10)
}

/** The day on the user's own calendar. */
export function getToday(now = new Date()): number {
  return Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()) / DAY_MS
}

export function formatDay(day: number, options: Intl.DateTimeFormatOptions): string {
  return new Date(day * DAY_MS).toLocaleDateString('en-US', { ...options, timeZone: 'UTC' })
}
