// What a system's catalog imports. It is separate from the kit's index, so that the page loads no simulation code for it.

export * from './catalog.ts'
