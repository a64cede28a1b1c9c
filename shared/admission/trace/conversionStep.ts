import { kindText } from '#shared/admission/model/statuses.ts'
import { readClient } from '#shared/admission/model/webhooks.ts'
import { customDefinition } from '#shared/apiserver/request/customDefinition.ts'
import { isCustomGroup } from '#shared/apiserver/request/served.ts'
import { at, fieldsOf, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import type { Run } from './run.ts'
import { serviceFault } from './serviceFault.ts'

/** Calls the CRD's conversion webhook if the request's version differs from the stored one. */
export function runConversion(run: Run): void {
  const { resource, kind, operation, object, oldObject } = run.request
  if (run.ended !== null || !isCustomGroup(resource.group)) return
  // Policy tests and the sample cluster have no conversion webhooks to call.
  if (run.engines.offline !== undefined || run.engines.isAnswered) return
  const { name, definition } = customDefinition(resource, run.quietWorld)
  const conversion = at(definition, 'spec', 'conversion')
  if (textAt(conversion, 'strategy') !== 'Webhook') return
  const storage = textAt(
    listAt(definition, 'spec', 'versions').find(each => at(each, 'storage')),
    'name',
  )
  const stored = stringsOf(at(definition, 'status', 'storedVersions'))
  const isReadAsStored = operation === 'DELETE' && stored.includes(resource.version)
  if (storage === resource.version || isReadAsStored) return
  const client = readClient(fieldsOf(at(conversion, 'webhook', 'clientConfig')))
  const fault = serviceFault({ name, client, timeoutSeconds: { value: 30, given: true } }, run.quietWorld)
  const step = {
    phase: 'builtIn',
    kind: 'ConversionWebhook',
    name,
    round: 0,
    certainty: 'predicted',
  } as const
  const need = `The CRD’s webhook must convert the object between ${resource.version} and the storage version ${storage}.`
  if (fault !== null) {
    const status = {
      code: 500,
      reason: '',
      message: `conversion webhook for ${kindText(kind)} failed: ${fault.message}`,
    }
    run.add({ ...step, outcome: 'denied', reason: `${need} ${fault.assumption}`, status })
    run.end(status, 'the conversion webhook')
    return
  }
  const call = { configuration: name, webhook: name, index: 0, round: 0, kind, resource, object, oldObject }
  const isAssumed = run.world.webhookAnswer({ ...call, phase: 'validating' })?.type === 'answered'
  if (isAssumed) run.add({ ...step, outcome: 'passed', reason: `${need} It is assumed to succeed.` })
  else run.add({ ...step, outcome: 'called', certainty: 'unknown', reason: need })
}
