import type { Terminal, Tone } from '#shared/ipc/index.ts'

/** Describes why a terminal ended. */
export interface ExitStatus {
  readonly tone: Tone
  readonly title: string
  readonly detail: string
}

/** Returns null while the terminal is running. */
export function describeExit(terminal: Terminal): ExitStatus | null {
  const detail = terminal.reason?.message ?? ''
  switch (terminal.phase) {
    case 'connecting':
    case 'open':
      return null
    case 'ended':
      return { ...describeExitCode(terminal.exitCode), ...(detail === '' ? {} : { detail }) }
    case 'lost':
      if (isReadOnlyError(terminal))
        return { tone: 'warning', title: 'Gatehouse closed the terminal.', detail }
      return {
        tone: 'bad',
        title: 'Connection lost.',
        detail: detail === '' ? 'The process may still be running.' : detail,
      }
    case 'failed':
      return { tone: 'bad', title: 'Cannot open the terminal.', detail }
  }
}

/** Reconnecting is not possible if the context has become read-only. */
export function canReconnect(terminal: Terminal): boolean {
  return terminal.canReopen && !isReadOnlyError(terminal)
}

function isReadOnlyError({ reason }: Terminal): boolean {
  return reason?.reason === 'ProtectedContext'
}

/** By shell convention, codes above 128 indicate a signal. */
function describeExitCode(code: number | undefined): ExitStatus {
  if (code === undefined) return { tone: 'unknown', title: 'Exited with an unknown code.', detail: '' }
  if (code === 0) return { tone: 'good', title: 'Exited with code 0.', detail: '' }
  return {
    tone: 'warning',
    title: `Exited with code ${code}.`,
    detail: exitCodeHints[code] ?? describeSignal(code),
  }
}

const exitCodeHints: Readonly<Record<number, string>> = {
  126: 'The command is not executable.',
  127: 'The command was not found.',
  130: 'Interrupted (SIGINT), for example by Ctrl+C.',
  137: 'Killed (SIGKILL). The process ran out of memory, the Pod was deleted, or the process was killed manually.',
  143: 'Terminated (SIGTERM), for example because the Pod was deleted.',
}

function describeSignal(code: number): string {
  return code > 128 && code < 193 ? `Terminated by signal ${code - 128}.` : ''
}
