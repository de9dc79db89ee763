// Re-exports `firstWhere` for the systems and the UI, which must not import from the engine.

export { firstWhere } from '../../engine/firstWhere.ts'
