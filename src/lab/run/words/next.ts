// The label of the primary button when the story offers no action of its own. The page compares against it to detect
// that case.

export const NEXT = 'Next'
