import { reportOutputErrors } from './cli/outputErrors.ts'
import { runCommandLine } from './cli/program.ts'
import { escapeWrites } from './cli/terminal.ts'

reportOutputErrors(process.stdout)
reportOutputErrors(process.stderr)
if (process.stdout.isTTY) escapeWrites(process.stdout)
escapeWrites(process.stderr)
process.exitCode = await runCommandLine(process.argv.slice(2))
