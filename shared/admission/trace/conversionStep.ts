import { formatGvk } from '#shared/admission/model/statuses.ts'
import { readClientConfig } from '#shared/admission/model/webhooks.ts'
import { findCrd } from '#shared/apiserver/request/findCrd.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import { at, fieldsOf, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { findServiceError } from './serviceError.ts'
import type { TraceRun } from './traceRun.ts'

/** Adds a trace step for the CRD's conversion webhook if the request does not use the storage version. */
export function runConversion(run: TraceRun): void {
  const { resource, kind, operation, object, oldObject } = run.request
  if (run.denial !== null || !isCustomGroup(resource.group)) return
  // Policy tests (offline) and the sample cluster (`hasRealResponses`) have no conversion webhooks.
  if (run.engines.offlineState !== undefined || run.engines.hasRealResponses) return
  const { name, crd } = findCrd(resource, run.clusterWithoutErrorLog)
  const conversion = at(crd, 'spec', 'conversion')
  if (textAt(conversion, 'strategy') !== 'Webhook') return
  const storageVersion = textAt(
    listAt(crd, 'spec', 'versions').find(version => at(version, 'storage')),
    'name',
  )
  const storedVersions = stringsOf(at(crd, 'status', 'storedVersions'))
  const deletesStoredVersion = operation === 'DELETE' && storedVersions.includes(resource.version)
  if (storageVersion === resource.version || deletesStoredVersion) return
  const clientConfig = readClientConfig(fieldsOf(at(conversion, 'webhook', 'clientConfig')))
  const failure = findServiceError(
    { name, client: clientConfig, timeoutSeconds: { value: 30, isExplicit: true } },
    run.clusterWithoutErrorLog,
  )
  const step = {
    phase: 'builtIn',
    kind: 'ConversionWebhook',
    name,
    round: 0,
    certainty: 'predicted',
  } as const
  const explanation = `The CRD’s webhook must convert the object between ${resource.version} and the storage version ${storageVersion}.`
  if (failure !== null) {
    const status = {
      code: 500,
      reason: '',
      message: `conversion webhook for ${formatGvk(kind)} failed: ${failure.message}`,
    }
    run.addStep({ ...step, outcome: 'denied', reason: `${explanation} ${failure.assumption}`, status })
    run.deny(status, 'the conversion webhook')
    return
  }
  const call = { configuration: name, webhook: name, index: 0, round: 0, kind, resource, object, oldObject }
  const assumesSuccess = run.cluster.webhookResponse({ ...call, phase: 'validating' })?.type === 'responded'
  if (assumesSuccess)
    run.addStep({ ...step, outcome: 'passed', reason: `${explanation} It is assumed to succeed.` })
  else run.addStep({ ...step, outcome: 'called', certainty: 'unknown', reason: explanation })
}
