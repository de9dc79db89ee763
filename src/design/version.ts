// The version of the design format. It has its own file because the first load needs it, to recognize design text.

export const DESIGN_VERSION = 5
export const READABLE_VERSIONS = [3, 4, DESIGN_VERSION] as const
