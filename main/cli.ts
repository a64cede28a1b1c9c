import { escapeWrites, reportOutputErrors, runCommandLine } from './cli/index.ts'

reportOutputErrors(process.stdout)
reportOutputErrors(process.stderr)
if (process.stdout.isTTY) escapeWrites(process.stdout)
escapeWrites(process.stderr)
process.exitCode = await runCommandLine(process.argv.slice(2))
