// An exercise's request buttons.

import type { Sandbox } from '../../src/kit/index.ts'
import type { ExerciseSpec } from './system.ts'

export function createSandbox({ workload: { actions }, requirements }: ExerciseSpec): Sandbox {
  return {
    guarantee: `${requirements[0]!.title}.`,
    requests: actions.map(({ name, title, isRead }) => ({
      action: name,
      title,
      icon: isRead ? 'read' : 'write',
    })),
    figures: [],
  }
}
