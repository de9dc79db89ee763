// The exports for system catalogs. They are separate from the kit's index, so that loading a catalog loads no
// simulation code.

export * from './catalog.ts'
