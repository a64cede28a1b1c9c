/**
 * Policy tests and manifests have no Kyverno or Gatekeeper installation. Their policies run behind stub webhooks, so
 * that they run in the real admission order.
 */

import { readWebhooks, type Webhook } from '#shared/admission/model/webhooks.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { findWebhookEngine } from './engine.ts'
import type { Installation } from './model.ts'

const stubUrl = 'https://policy-engine.invalid'

/** Each pair is a configuration name and a webhook name. */
const stubWebhooks = {
  kyverno: {
    mutating: ['kyverno-resource-mutating-webhook-cfg', 'mutate.kyverno.svc'],
    validating: ['kyverno-resource-validating-webhook-cfg', 'validate.kyverno.svc'],
  },
  gatekeeper: {
    mutating: ['gatekeeper-mutating-webhook-configuration', 'mutation.gatekeeper.sh'],
    validating: ['gatekeeper-validating-webhook-configuration', 'validation.gatekeeper.sh'],
  },
} as const

export const isStubWebhook = (configuration: string): boolean =>
  Object.values(stubWebhooks).some(({ mutating, validating }) =>
    [mutating[0], validating[0]].some(name => name === configuration),
  )

export const isStub = ({ client }: Webhook): boolean => client.type === 'url' && client.url === stubUrl

export const isEngineConfiguration = (object: KubeObject): boolean =>
  object.kind.endsWith('WebhookConfiguration') &&
  readWebhooks(object).some(webhook => findWebhookEngine(webhook) !== null)

/** The webhook configurations that the policies of these engines need. */
export function createStubWebhooks(installations: readonly Installation[]): readonly KubeObject[] {
  return installations.flatMap(({ engine, policies }) =>
    (['mutating', 'validating'] as const)
      .filter(phase => policies.some(({ checks }) => checks.some(({ webhook }) => webhook?.phase === phase)))
      .map(phase => ({
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: `${phase === 'mutating' ? 'Mutating' : 'Validating'}WebhookConfiguration`,
        metadata: { name: stubWebhooks[engine][phase][0] },
        webhooks: [
          {
            name: stubWebhooks[engine][phase][1],
            clientConfig: { url: stubUrl },
            sideEffects: 'None',
            admissionReviewVersions: ['v1'],
            rules: [
              {
                apiGroups: ['*'],
                apiVersions: ['*'],
                resources: ['*/*'],
                operations: engine === 'kyverno' ? ['*'] : ['CREATE', 'UPDATE'],
              },
            ],
          },
        ],
      })),
  )
}
