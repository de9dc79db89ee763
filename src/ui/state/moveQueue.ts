// A lesson's Next and Back run one after another, because each depends on where the previous one ends.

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
