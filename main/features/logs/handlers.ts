import { TimeSlicer } from '#main/cluster/watch/index.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { exportLog, getClipboardText, getFullLine } from './exportLog.ts'
import { saveText } from './saveText.ts'
import { LogSession, type SessionDependencies } from './session.ts'

export interface LogsOptions extends Omit<SessionDependencies, 'random' | 'slicer'> {
  /** The user's home folder. */
  readonly home: string
}

export interface Logs {
  readonly handlers: HandlersOf<'logs'>
  close(): void
}

/** Handlers for the `logs.*` methods. A session lives as long as its stream. */
export function createLogs(options: LogsOptions): Logs {
  const sessions = new Map<string, LogSession>()
  // Logs yield after only 4 ms, because rendering runs in the same event loop iteration.
  const slicer = new TimeSlicer(4)
  const dependencies = { ...options, random: Math.random, slicer }
  const getSession = (id: string): LogSession => {
    const session = sessions.get(id)
    if (session !== undefined) return session
    throw appError('gone', 'This log session has closed. Open the logs again.')
  }
  const handlers: HandlersOf<'logs'> = {
    'logs.follow': (params, notify) => {
      if (sessions.has(params.session))
        throw appError('invalid', 'A log session with this ID is already open.')
      const session = new LogSession(params, dependencies, notify)
      sessions.set(params.session, session)
      return {
        nextValue: () => session.nextValue(),
        update: update => session.update(update),
        close: () => {
          sessions.delete(params.session)
          session.close()
        },
      }
    },
    'logs.find': ({ session, from, isBackward }, signal) =>
      getSession(session).view.find(from, isBackward, signal),
    'logs.line': async ({ session, lineNumber }) => {
      const line = getFullLine(getSession(session), lineNumber)
      if (line !== null) return line
      throw appError('gone', 'This line was dropped because the log buffer is full.')
    },
    'logs.save': async ({ session: id, path, ...exportOptions }, signal) => {
      const session = getSession(id)
      const counter = { lines: 0 }
      const name = fileName(session.title, options.clock.now())
      const chunks = exportLog(session, exportOptions, { slicer, signal, counter })
      const saved = await saveText({ requestedPath: path, name, home: options.home }, chunks)
      return { ...saved, lines: counter.lines }
    },
    'logs.copy': async ({ session, start, count }) => getClipboardText(getSession(session), start, count),
  }
  return {
    handlers,
    close: () => {
      for (const session of sessions.values()) session.close()
      sessions.clear()
    },
  }
}

function fileName(title: string, now: number): string {
  const timestamp = new Date(now).toISOString().slice(0, 19).replaceAll(/[-:]/g, '').replace('T', '-')
  const safeTitle = title
    .replaceAll(/[^A-Za-z0-9.-]+/g, '-')
    .replace(/^[-.]+/, '')
    .slice(0, 80)
  return `${safeTitle || 'pods'}-${timestamp}`
}
