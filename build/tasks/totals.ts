// Adds up the saved totals of the named test runs.
import { add, finish, none, readTotals } from '../tally.ts'

const parts = await Promise.all(process.argv.slice(2).map(readTotals))
await finish('all', parts.reduce(add, none))
