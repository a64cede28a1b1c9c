import { Observable } from '#shared/async/index.ts'
import type { AuditRequest } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import type { AuditSession } from './auditSession.ts'

/** The audits whose streams are open. */
export class OpenAudits {
  readonly #requests = new Map<AuditSession, AuditRequest>()
  /** Changes when an audit starts, progresses or closes. */
  readonly revision = new Observable(0)

  add(audit: AuditSession, request: AuditRequest): void {
    this.#requests.set(audit, request)
    this.notifyChanged()
  }

  delete(audit: AuditSession): void {
    this.#requests.delete(audit)
    this.notifyChanged()
  }

  notifyChanged(): void {
    this.revision.set(this.revision.get() + 1)
  }

  get(runId: string): AuditSession | undefined {
    return [...this.#requests.keys()].find(audit => audit.runId === runId)
  }

  /** Returns the context's most recent audit, ignoring private, background and draft audits. */
  latest(context: ContextId): AuditSession | undefined {
    return [...this.#requests].findLast(
      ([, { context: id, draft, isPrivate, isBackground }]) =>
        id === context && draft === undefined && !isPrivate && !isBackground,
    )?.[0]
  }
}
