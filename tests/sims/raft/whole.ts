// Raft with all its stories: by itself it has only the one that the page opens with.

import { SIMS } from '../../../src/app/registry.ts'

export const sim = SIMS.find(({ id }) => id === 'raft')!
