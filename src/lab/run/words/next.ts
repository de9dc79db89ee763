// The label of the primary button when the story offers no action of its own. The page checks for this label to detect
// that the story has no action.

export const NEXT = 'Next'
