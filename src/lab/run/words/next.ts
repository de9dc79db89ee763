// The label of the one thing to press wherever a story has no action of its own to offer. The page tells by it where one stands.

export const NEXT = 'Next'
