import type { AccessParams } from '#renderer/routing/index.ts'
import type { AccessQuery } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

export interface TabProps<Result> {
  readonly context: ContextId
  readonly params: AccessParams
  readonly onChange: (changes: Partial<AccessParams>) => void
  readonly result: Result
  /** The data that the result depends on, and that is unreadable, stale or malformed. */
  readonly gaps: readonly string[]
}

export interface QueryTabProps<Result> extends TabProps<Result> {
  readonly query: AccessQuery
}

export const readVerbs = 'get,list,watch'
