import { pino } from 'pino'
import type { KnownSecrets } from './knownSecrets.ts'
import { redact, redactText } from './redact.ts'
import { createRotatingFile, type LineSink } from './rotation.ts'

type LogFields = Readonly<Record<string, unknown>>

/** A JSON Lines log. Credentials are redacted from messages and fields before they are written. */
export interface Log {
  info(message: string, fields?: LogFields): void
  warn(message: string, fields?: LogFields): void
  error(message: string, fields?: LogFields): void
  close(): void
}

type LogTarget = string | LineSink

/** A no-op log for tests and for commands that print their own errors. */
export const silentLog: Log = {
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
  close: () => undefined,
}

interface LogOptions {
  /** Size in bytes at which the file is rotated. Two older files are kept. Default 5 MB. */
  readonly maxBytes?: number
  /** Credentials to mask in every line. */
  readonly secrets?: KnownSecrets
  /** An additional sink that receives the same lines. */
  readonly extraSink?: LineSink
}

/** @param target a sink, or a file to append to. The file and its folder are created as owner-only. */
export function createLog(target: LogTarget, options: LogOptions = {}): Log {
  const sink = typeof target === 'string' ? createRotatingFile(target, options.maxBytes ?? 5_000_000) : target
  // Redact the serialized line too, to catch cases such as a token inside an escaped string.
  const destination = {
    write: (line: string) => {
      const text = redactText(line)
      const masked = options.secrets?.mask(text) ?? text
      sink.write(masked)
      options.extraSink?.write(masked)
    },
  }
  const logger = pino({ level: 'info', base: null, timestamp: pino.stdTimeFunctions.isoTime }, destination)
  const logAt = (level: 'info' | 'warn' | 'error') => (message: string, fields?: LogFields) =>
    logger[level](redact(fields ?? {}) as object, redactText(message))
  return {
    info: logAt('info'),
    warn: logAt('warn'),
    error: logAt('error'),
    close: () => {
      // Requests canceled by the shutdown still log afterward. Only errors should reopen the file.
      logger.level = 'error'
      sink.close?.()
    },
  }
}
