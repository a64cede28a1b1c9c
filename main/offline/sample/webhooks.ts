import type { KubeObject } from '#shared/kube/index.ts'
import { domain, type SampleBuilder } from './builder.ts'
import { withManagerEntries } from './managedFields.ts'
import { dayMs, makeObject, type ObjectFields, selectorWith } from './objects.ts'
import { caBundle } from './platform.ts'

type Webhook = Readonly<Record<string, unknown>> & { readonly name: string; readonly clientConfig: object }

/** Includes the API server's defaults, so that the webhook looks like a stored one. */
export function makeWebhook(
  name: string,
  clientConfig: object,
  rules: readonly object[],
  overrides: Readonly<Record<string, unknown>> = {},
): Webhook {
  return {
    name: `${name}.${domain}`,
    clientConfig,
    rules: rules.map(rule => ({ scope: '*', ...rule })),
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    namespaceSelector: {},
    objectSelector: {},
    sideEffects: 'None',
    timeoutSeconds: 10,
    admissionReviewVersions: ['v1'],
    ...overrides,
  }
}

export const makeClientConfig = (namespace: string, name: string, path: string, bundle?: string): object => ({
  service: { namespace, name, path, port: 443 },
  ...(bundle === undefined ? {} : { caBundle: bundle }),
})

export const rule = (
  apiGroups: readonly string[],
  resources: readonly string[],
  operations: readonly string[],
  overrides: object = {},
): object => ({
  apiGroups,
  apiVersions: ['v1'],
  operations,
  resources,
  ...overrides,
})

const writeOperations = ['CREATE', 'UPDATE']
const nonSystemSelector = selectorWith('kubernetes.io/metadata.name', 'NotIn', ['kube-system', 'platform'])

/** Adds healthy webhooks and one example of each common misconfiguration. */
export function addWebhooks(builder: SampleBuilder): void {
  const addConfiguration = (
    phase: 'Validating' | 'Mutating',
    name: string,
    ageDays: number,
    webhooks: readonly Webhook[],
    fields: ObjectFields = {},
  ): void => {
    const createdAt = builder.ago(ageDays * dayMs)
    const object = makeObject(`${phase}WebhookConfiguration`, '', name, createdAt, {
      labels: { team: 'platform' },
      generation: 3,
      ...fields,
      webhooks,
    })
    builder.add(withWebhookManagers(object, webhooks, createdAt, builder.ago(Math.min(ageDays, 20) * dayMs)))
  }
  addConfiguration('Validating', 'policy-guard', 260, makePolicyGuardWebhooks(builder))
  addConfiguration('Validating', 'image-signatures', 40, makeSignatureWebhooks(builder))
  addConfiguration('Validating', 'ledger-guard', 160, makeLedgerWebhooks(builder))
  addConfiguration('Validating', 'tenant-quota', 377, makeQuotaWebhooks(builder))
  addConfiguration('Validating', 'compliance-audit', 90, makeAuditWebhooks())
  const caInjectionFields = {
    annotations: { 'cert-manager.io/inject-ca-from-secret': 'cert-manager/cert-manager-webhook-tls' },
  }
  const validating = makeCertManagerWebhook(builder, 'validate')
  addConfiguration('Validating', 'cert-manager-webhook', 357, [validating], caInjectionFields)
  const mutating = { ...makeCertManagerWebhook(builder, 'mutate'), reinvocationPolicy: 'Never' }
  addConfiguration('Mutating', 'cert-manager-webhook', 357, [mutating], caInjectionFields)
  addConfiguration('Mutating', 'sidecar-injector', 200, makeSidecarWebhooks(builder))
}

/** Adds managedFields in which Argo CD owns the configuration and cert-manager owns each `caBundle`. */
function withWebhookManagers(
  object: KubeObject,
  webhooks: readonly Webhook[],
  createdAt: number,
  injectedAt: number,
): KubeObject {
  const { labels, annotations } = object.metadata
  const applied = webhooks.map(webhook => ({
    ...webhook,
    clientConfig: Object.fromEntries(
      Object.entries(webhook.clientConfig).filter(([key]) => key !== 'caBundle'),
    ),
  }))
  const caBundleFields = webhooks
    .filter(webhook => 'caBundle' in webhook.clientConfig)
    .map(webhook => ({ name: webhook.name, clientConfig: { caBundle: '' } }))
  return withManagerEntries(object, [
    {
      manager: 'argocd-controller',
      operation: 'Apply',
      time: createdAt,
      fields: { metadata: { labels, annotations }, webhooks: applied },
    },
    ...(caBundleFields.length === 0
      ? []
      : [{ manager: 'cert-manager-cainjector', time: injectedAt, fields: { webhooks: caBundleFields } }]),
  ])
}

function makePolicyGuardWebhooks(builder: SampleBuilder): readonly Webhook[] {
  const bundle = caBundle(builder, 'guard')
  const optOutSelector = selectorWith('guard.lanternfish.example/skip', 'DoesNotExist')
  return [
    makeWebhook(
      'images.guard',
      makeClientConfig('platform', 'policy-guard', '/validate/images', bundle),
      [rule([''], ['pods', 'pods/ephemeralcontainers'], writeOperations, { scope: 'Namespaced' })],
      {
        namespaceSelector: nonSystemSelector,
        objectSelector: optOutSelector,
        matchConditions: [
          { name: 'not-by-nodes', expression: '!("system:nodes" in request.userInfo.groups)' },
          {
            name: 'not-static',
            expression:
              '!has(object.metadata.annotations) || !("kubernetes.io/config.mirror" in object.metadata.annotations)',
          },
        ],
        timeoutSeconds: 5,
      },
    ),
    makeWebhook(
      'workloads.guard',
      makeClientConfig('platform', 'policy-guard', '/validate/workloads', bundle),
      [
        rule(['apps'], ['deployments', 'statefulsets', 'daemonsets'], writeOperations),
        rule(['batch'], ['jobs', 'cronjobs'], writeOperations),
      ],
      {
        namespaceSelector: selectorWith('team', 'In', ['shop', 'payments']),
        failurePolicy: 'Ignore',
        timeoutSeconds: 5,
      },
    ),
  ]
}

/** A deadlock: the webhook matches its own backend's Pods, and none of them is ready. */
function makeSignatureWebhooks(builder: SampleBuilder): readonly Webhook[] {
  const clientConfig = makeClientConfig('platform', 'image-verifier', '/verify', caBundle(builder, 'guard'))
  const rules = [rule([''], ['pods'], ['CREATE'])]
  return [makeWebhook('signatures.images', clientConfig, rules, { timeoutSeconds: 15 })]
}

function makeLedgerWebhooks(builder: SampleBuilder): readonly Webhook[] {
  const clientConfig = makeClientConfig('payments', 'ledger-guard', '/volumes', caBundle(builder, 'guard'))
  const rules = [rule([''], ['persistentvolumeclaims'], ['DELETE'])]
  const overrides = { namespaceSelector: { matchLabels: { team: 'payments' } }, failurePolicy: 'Ignore' }
  return [makeWebhook('volumes.ledger', clientConfig, rules, overrides)]
}

function makeQuotaWebhooks(builder: SampleBuilder): readonly Webhook[] {
  const clientConfig = makeClientConfig('platform', 'tenant-quota', '/namespaces', caBundle(builder, 'quota'))
  const rules = [rule([''], ['namespaces'], ['CREATE', 'UPDATE'], { scope: 'Cluster' })]
  return [makeWebhook('namespaces.quota', clientConfig, rules, { sideEffects: 'NoneOnDryRun' })]
}

/** An external webhook that matches every request, with a 30-second timeout. */
function makeAuditWebhooks(): readonly Webhook[] {
  const clientConfig = { url: 'https://audit.compliance.lanternfish.example:8443/admit' }
  const rules = [rule(['*'], ['*'], ['*'], { apiVersions: ['*'] })]
  const options = { failurePolicy: 'Ignore', timeoutSeconds: 30, admissionReviewVersions: ['v1', 'v1beta1'] }
  return [makeWebhook('changes.audit', clientConfig, rules, options)]
}

function makeCertManagerWebhook(builder: SampleBuilder, path: string): Webhook {
  const bundle = caBundle(builder, 'certManager')
  const clientConfig = makeClientConfig('cert-manager', 'cert-manager-webhook', `/${path}`, bundle)
  const rules = [rule(['cert-manager.io', 'acme.cert-manager.io'], ['*/*'], writeOperations)]
  return makeWebhook('webhook', clientConfig, rules, {
    name: 'webhook.cert-manager.io',
    timeoutSeconds: 30,
    namespaceSelector: selectorWith('cert-manager.io/disable-validation', 'NotIn', ['true']),
  })
}

function makeSidecarWebhooks(builder: SampleBuilder): readonly Webhook[] {
  const bundle = caBundle(builder, 'guard')
  return [
    makeWebhook(
      'proxy.sidecar',
      makeClientConfig('platform', 'sidecar-injector', '/inject/proxy', bundle),
      [rule([''], ['pods'], ['CREATE'])],
      {
        namespaceSelector: {
          matchExpressions: [
            { key: 'team', operator: 'Exists' },
            { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['platform', 'cert-manager'] },
          ],
        },
        objectSelector: selectorWith('sidecar.lanternfish.example/inject', 'NotIn', ['false']),
        reinvocationPolicy: 'IfNeeded',
      },
    ),
    makeWebhook(
      'defaults.sidecar',
      makeClientConfig('platform', 'sidecar-injector', '/defaults', bundle),
      [rule(['apps'], ['deployments'], writeOperations)],
      {
        namespaceSelector: { matchLabels: { environment: 'production' } },
        failurePolicy: 'Ignore',
        reinvocationPolicy: 'Never',
      },
    ),
  ]
}
