/**
 * The command line: `gatehouse serve`, `contexts` and `get`, each on the same engine as the
 * desktop application. Answers go to standard output, everything else to standard error.
 */

export { reportOutputErrors } from './outputErrors.ts'
export { runCommandLine } from './program.ts'
export { escapeWrites } from './terminal.ts'
