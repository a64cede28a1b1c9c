import type { AppErrorBody } from '#shared/errors/index.ts'

/** Whether a webhook rejected a request for being a dry run. The API server reports this only in the message. */
export function isDryRunRejection({ message }: Pick<AppErrorBody, 'message'>): boolean {
  const reason = /admission webhook "[^"]*" (.*)/s.exec(message)?.[1] ?? ''
  return /(?<![\w"'/.-])dry[ -]?runs?(?![\w"'/-])/i.test(reason)
}
