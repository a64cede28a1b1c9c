import { expect, it } from 'vitest'
import { AppError } from '#shared/errors/index.ts'
import { type ProcessTarget, parseExitStatus, toProcessError } from './outcome.ts'

const target: ProcessTarget = { context: 'c', namespace: 'n', pod: 'p', container: 'main', program: 'bash' }
const statusJson = (value: object): string => JSON.stringify({ metadata: {}, ...value })
const parse = (text: string) => {
  const outcome = parseExitStatus(text, target)
  return outcome instanceof AppError ? outcome.body : outcome
}

it('parses success and non-zero exit codes', () => {
  expect(parse(statusJson({ status: 'Success' }))).toEqual({ code: 0 })
  const causes = [{ reason: 'ExitCode', message: '137' }]
  const failed = {
    status: 'Failure',
    reason: 'NonZeroExitCode',
    message: 'command terminated with non-zero exit code',
  }
  expect(parse(statusJson({ ...failed, details: { causes } }))).toEqual({ code: 137 })
  expect(parse(statusJson(failed))).toMatchObject({ kind: 'serverFault', reason: 'NonZeroExitCode' })
})

it.each([
  // containerd with runc, CRI-O with crun, and the old docker shim
  [
    'Internal error occurred: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "1f": OCI runtime exec failed: exec failed: unable to start container process: exec: "bash": executable file not found in $PATH: unknown',
    'CommandNotFound',
    'bash was not found in container main of Pod p.',
  ],
  [
    'Internal error occurred: error executing command in container: exec failed: exec: "/bin/bash": stat /bin/bash: no such file or directory',
    'CommandNotFound',
    'bash was not found in container main of Pod p.',
  ],
  [
    'Internal error occurred: error executing command in container: exec failed: "bash": permission denied',
    'CommandNotRunnable',
    'bash in container main of Pod p is not executable.',
  ],
  [
    'Internal error occurred: unable to upgrade connection: container not found ("main")',
    'ContainerNotRunning',
    'Container main of Pod p is not running.',
  ],
  [
    'cannot exec into a container in a completed pod; current phase is Succeeded',
    'ContainerNotRunning',
    'Container main of Pod p is not running.',
  ],
  ['container main is not valid for pod p', 'ContainerNotFound', 'Pod p has no container main.'],
  ['pod p does not have a host assigned', 'NotScheduled', 'Pod p is not scheduled to a node yet.'],
])('classifies "%s" as %s', (message, reason, expectedMessage) => {
  const { body } = toProcessError({ kind: 'serverFault', message }, target)
  expect(body).toMatchObject({ reason, message: expectedMessage, causes: [message], context: 'c' })
  expect(parse(statusJson({ status: 'Failure', message }))).toMatchObject({
    reason,
    message: expectedMessage,
  })
})

it("keeps the server's message for unrecognized errors", () => {
  expect(parse(statusJson({ status: 'Failure', message: 'the node is on fire', reason: 'Fire' }))).toEqual({
    kind: 'serverFault',
    context: 'c',
    resource: 'pod p in namespace n',
    message: 'the node is on fire',
    reason: 'Fire',
  })
})

it.each(['', 'not JSON', '[]', '"x"', 'null'])(
  'reports an unknown outcome for the invalid status %j',
  text => {
    expect(parse(text)).toMatchObject({ kind: 'unreachable', reason: 'OutcomeUnknown' })
  },
)
