import { getListError, itemsOf, listAt, textAt } from '#shared/kube/index.ts'
import type { EngineObjects } from './model.ts'

/**
 * The namespace of the Service behind an engine's webhooks. Undefined if there is no such Service, and null if the
 * webhooks could not be read.
 * @param namePattern matches the name of one of the engine's webhooks or webhook configurations
 */
export function findWebhookNamespace(source: EngineObjects, namePattern: RegExp): string | null | undefined {
  const result = source.objects({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind: 'ValidatingWebhookConfiguration',
    namespace: '',
    name: '',
  })
  if (result.state === 'loading' || getListError(result) !== null) return null
  return itemsOf(result)
    .flatMap(item =>
      listAt(item, 'webhooks').filter(
        webhook => namePattern.test(item.metadata.name) || namePattern.test(textAt(webhook, 'name')),
      ),
    )
    .map(webhook => textAt(webhook, 'clientConfig', 'service', 'namespace'))
    .find(Boolean)
}
