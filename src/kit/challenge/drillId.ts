// Ids for the faults that a drill injects. These faults are stored in the same way as user-injected faults, including
// in links and run files, so only the id tells them apart.

export const createDrillId = (index: number): string => `drill${index + 1}`

export const isDrillId = (id: string): boolean => /^drill\d+$/.test(id)
