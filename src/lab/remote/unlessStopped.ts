// For those who have no button to press: where the lab has stopped, an answer that does not come is an error that says why.

import type { Lab } from './lab.ts'

export function unlessStopped<T>(lab: Lab, answer: Promise<T>): Promise<T> {
  return new Promise((settle, fail) => {
    const look = () => {
      const { stopped } = lab.getState()
      if (stopped !== null) fail(new Error(stopped))
    }
    const end = lab.subscribe(look)
    answer.then(settle, fail).finally(end)
    look()
  })
}
