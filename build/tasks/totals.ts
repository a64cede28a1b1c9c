// Adds up the saved totals of the named test runs.
import { addTotals, emptyTotals, readTotals, reportTotals } from '../tally.ts'

const parts = await Promise.all(process.argv.slice(2).map(readTotals))
await reportTotals('all', parts.reduce(addTotals, emptyTotals))
