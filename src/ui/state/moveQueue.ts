// Runs a lesson's Next and Back commands one at a time, because each starts where the previous one ended.

let last: Promise<unknown> = Promise.resolve()
let pending = 0

export function queueMove(move: () => Promise<unknown>): void {
  pending += 1
  last = last.then(move, move).finally(() => {
    pending -= 1
  })
}

export function hasPendingMoves(): boolean {
  return pending > 0
}

export async function finishMoves(): Promise<void> {
  await Promise.allSettled([last])
}
