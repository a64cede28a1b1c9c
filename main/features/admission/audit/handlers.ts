import type { OpenContexts } from '#main/cluster/api/index.ts'
import { streamChanges } from '#main/cluster/live/index.ts'
import type { Watches } from '#main/cluster/watch/index.ts'
import { writeNewFile } from '#main/platform/diagnostics/newFile.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { SnapshotChecks } from '../snapshotChecks.ts'
import { AuditSession } from './auditSession.ts'
import type { OpenAudits } from './openAudits.ts'

export interface AuditSources extends SnapshotChecks {
  readonly contexts: OpenContexts
  readonly watches: Pick<Watches, 'objects'>
  readonly clock: Clock
  readonly opa: Pick<Opa, 'evaluate'>
  readonly audits: OpenAudits
}

export function auditHandlers(deps: AuditSources) {
  const { contexts, audits, fromSnapshot } = deps
  const getAudit = (run: string): AuditSession => {
    const audit = audits.get(run)
    if (audit === undefined)
      throw new AppError({
        kind: 'gone',
        message: 'The audit results are no longer available. Run the audit again.',
      })
    return audit
  }
  return {
    'admission.audit': (request, notify) =>
      streamChanges(notify, markChanged => {
        const onChange = (): void => {
          markChanged()
          audits.notifyChanged()
        }
        const api = contexts.get(request.context)
        const audit = new AuditSession(
          { ...deps, api, isSnapshot: fromSnapshot(api.context), onChange },
          request,
        )
        audits.add(audit, request)
        return {
          take: () => audit.view(),
          update: () => audit.cancel(),
          close() {
            audits.delete(audit)
            audit.close()
          },
        }
      }),
    'admission.exportAudit': async ({ run, format }, signal) => getAudit(run).exportFile(format, signal),
    'admission.saveAudit': async ({ run, format, folder }, signal) => {
      const { name, text } = await getAudit(run).exportFile(format, signal)
      return { path: await writeNewFile({ folder, name, content: text, description: 'The audit' }) }
    },
  } satisfies Partial<HandlersOf<'admission'>>
}
