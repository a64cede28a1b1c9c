// Runs a child process, forwarding signals to it and propagating its exit code.
import { spawn } from 'node:child_process'
import { constants } from 'node:os'

let child = null
/** Exit code for the last signal received, or 0 if there was none. */
let signalExitCode = 0

/** Forwards termination signals to the child, since supervisors signal only the parent process. */
export function forwardSignals() {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, () => {
      signalExitCode = 128 + constants.signals[signal]
      // On Windows the console signals every attached process, and kill() would force-terminate the child.
      if (process.platform !== 'win32') child?.kill(signal)
    })
}

/** Runs a program and resolves with its exit code, or 128 + the signal number if it was killed. */
export function run(program, args, options) {
  if (signalExitCode !== 0) return Promise.resolve(signalExitCode)
  return new Promise((resolve, reject) => {
    child = spawn(program, args, options)
    child.once('error', reject)
    child.once('exit', (code, signal) => resolve(signal === null ? code : 128 + constants.signals[signal]))
  })
}
