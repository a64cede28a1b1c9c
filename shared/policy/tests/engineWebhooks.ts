/**
 * Policy tests run Kyverno and Gatekeeper policies behind stub webhooks, so that they run in the real
 * admission order. Each pair is a configuration name and a webhook name.
 */

import { findWebhookEngine } from '#shared/admission/engines/engine.ts'
import type { EngineState } from '#shared/admission/engines/model.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import type { KubeObject } from '#shared/kube/index.ts'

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

const isEngineConfiguration = (object: KubeObject): boolean =>
  object.kind.endsWith('WebhookConfiguration') &&
  readWebhooks(object).some(webhook => findWebhookEngine(webhook) !== null)

/** Replaces the Kyverno and Gatekeeper webhook configurations with stubs. */
export function withStubWebhooks(objects: readonly KubeObject[], state: EngineState): readonly KubeObject[] {
  const configurations = state.installations.flatMap(({ engine, policies }) =>
    (['mutating', 'validating'] as const)
      .filter(phase => policies.some(({ checks }) => checks.some(({ webhook }) => webhook?.phase === phase)))
      .map(phase => ({
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: `${phase === 'mutating' ? 'Mutating' : 'Validating'}WebhookConfiguration`,
        metadata: { name: stubWebhooks[engine][phase][0] },
        webhooks: [
          {
            name: stubWebhooks[engine][phase][1],
            clientConfig: { url: 'https://policy-test.invalid' },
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
  return [...objects.filter(object => !isEngineConfiguration(object)), ...configurations]
}
