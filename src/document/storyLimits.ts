// Size limits for custom stories. The limits are in a separate module so that the page can use them without loading the
// schema.

/** Text limits are in characters, and list limits are in items. */
export const STORY_LIMITS = {
  title: 100,
  sentence: 300,
  option: 120,
  notes: 4_000,
  options: 5,
  steps: 50,
  probeAfterUs: 60_000_000,
} as const
