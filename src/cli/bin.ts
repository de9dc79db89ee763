// Entry point of the built command-line tool.

import { main } from './main.ts'

await main(process.argv.slice(2))
