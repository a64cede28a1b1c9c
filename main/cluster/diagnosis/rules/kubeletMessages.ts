/** One-sentence summaries of exit codes and image pull errors. */

/** Shells use 126 and 127. A code above 128 is 128 plus the number of a signal. */
const exitMeanings: ReadonlyMap<number, string> = new Map([
  [0, 'its command finished, but the restartPolicy expects it to keep running'],
  [126, 'its command is not executable'],
  [127, 'its command or a shared library was not found'],
  [132, 'an instruction that the CPU does not support (SIGILL)'],
  [134, 'the process aborted (SIGABRT)'],
  [135, 'a bus error (SIGBUS)'],
  [137, 'it was killed (SIGKILL), usually after a failed probe or for lack of memory'],
  [139, 'a segmentation fault (SIGSEGV)'],
  [143, 'it was asked to stop (SIGTERM)'],
])

const pullErrors: readonly (readonly [RegExp, string])[] = [
  [/no such host|dial tcp: lookup /, 'The node cannot resolve the registry’s host name.'],
  [/x509:/, 'The node does not accept the registry’s certificate.'],
  [/toomanyrequests|429 Too Many/, 'The registry’s rate limit was reached.'],
  [/no match for platform|no matching manifest/, 'The image is not built for the node’s platform.'],
  [/no space left/, 'The node’s disk is full.'],
  [
    /pull access denied|403 Forbidden/,
    'The registry denied access: the repository is private or does not exist.',
  ],
  [/unauthorized|no basic auth/i, 'The registry requires valid credentials (401 Unauthorized).'],
  [/: not found|manifest unknown|code = NotFound/, 'The registry has no image with this name and tag.'],
  [
    /i\/o timeout|connection refused|no route to host|network is unreachable/,
    'The node cannot reach the registry.',
  ],
]

export function describeExit(code: number | undefined): string {
  if (code === undefined) return 'The container is in CrashLoopBackOff.'
  const meaning = exitMeanings.get(code)
  return meaning
    ? `The container exited with code ${code}: ${meaning}.`
    : `The container exited with code ${code}.`
}

/** Empty for an unknown error. */
export function describePullError(message: string): string {
  return pullErrors.find(([pattern]) => pattern.test(message))?.[1] ?? ''
}
