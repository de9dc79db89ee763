// Types of the helper that plain Node runs before anything is compiled.
export const PLAIN_WINDOW: string
export function installedChromium(...preferred: readonly string[]): string | null
export const SHELL: string
