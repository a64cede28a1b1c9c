import { type SnapshotChecks, streamChanges, type ViewDependencies } from '#main/cluster/live/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import type { Opa } from '#main/platform/opa/opa.ts'
import { appError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import { AuditSession } from './auditSession.ts'
import type { OpenAudits } from './openAudits.ts'

export interface AuditDependencies extends ViewDependencies, SnapshotChecks {
  readonly opa: Pick<Opa, 'evaluate'>
}

export function auditHandlers(deps: AuditDependencies, audits: OpenAudits) {
  const { contexts, isSnapshot } = deps
  const getAudit = (runId: string): AuditSession => {
    const audit = audits.get(runId)
    if (audit === undefined)
      throw appError('gone', 'The audit results are no longer available. Run the audit again.')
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
          { ...deps, api, isSnapshot: isSnapshot(api.context), onChange },
          request,
        )
        audits.add(audit, request)
        return {
          nextValue: () => audit.view(),
          update: () => audit.cancel(), // The only update is a request to cancel.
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
