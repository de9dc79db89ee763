// Ids for the faults of a drill. These faults are stored like the user's own, so only the id distinguishes them,
// including in links and run files.

export const createDrillId = (index: number): string => `drill${index + 1}`

export const isDrillId = (id: string): boolean => /^drill\d+$/.test(id)
