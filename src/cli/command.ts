// The command prefix used when printing commands for the user to copy.

/** True in an installed package, and false when running the sources in a checkout. */
const IS_BUILT = !import.meta.url.endsWith('.ts')

export const COMMAND = IS_BUILT ? 'npx netsplit' : 'npm run -s netsplit --'
