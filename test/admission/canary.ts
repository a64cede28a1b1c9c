import { setTimeout as sleep } from 'node:timers/promises'
import type { KubeObject } from '#shared/kube/index.ts'
import { toApiPath } from './apiPath.ts'
import { fieldsOf } from './json.ts'
import { type ObjectWriter, until } from './objectWriter.ts'
import type { ApiServer, ApiServerResponse } from './server.ts'

/** Each admission kind targets a different resource, so the canaries do not interfere. */
const targets = {
  ValidatingAdmissionPolicy: { resource: 'configmaps', kind: 'ConfigMap' },
  MutatingAdmissionPolicy: { resource: 'limitranges', kind: 'LimitRange' },
  ValidatingWebhookConfiguration: { resource: 'secrets', kind: 'Secret' },
  MutatingWebhookConfiguration: { resource: 'serviceaccounts', kind: 'ServiceAccount' },
} as const

type Kind = keyof typeof targets

const apiVersion = 'admissionregistration.k8s.io/v1'

/**
 * Waits for previously written admission objects to take effect, by writing a canary of each kind and probing
 * until it is active. The API server loads objects in write order.
 * @param tag makes the canary names unique
 */
export async function waitForAdmissionSync(
  server: ApiServer,
  writer: ObjectWriter,
  tag: string,
): Promise<void> {
  const namespace = `canary-${tag}`
  await writer.put({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } })
  const kinds = Object.keys(targets) as Kind[]
  await Promise.all(
    kinds.map(async kind => {
      for (const object of createCanaries(kind, namespace)) await writer.put(object)
      await until(
        `${kind} takes effect`,
        () => probe(server, kind, namespace),
        response => isActive(kind, response),
      )
    }),
  )
  const canaries = kinds.flatMap(kind => createCanaries(kind, namespace)).reverse()
  for (const object of canaries) await writer.remove(object)
  // Namespaces and parameters use separate informers, which the canaries do not exercise.
  await sleep(300)
}

function createCanaries(kind: Kind, name: string): readonly KubeObject[] {
  const rules = [
    { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: [targets[kind].resource] },
  ]
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': name } }
  const binding = (spec: object): KubeObject => ({
    apiVersion,
    kind: `${kind}Binding`,
    metadata: { name },
    spec: { policyName: name, ...spec },
  })
  const policy = (spec: object): KubeObject => ({
    apiVersion,
    kind,
    metadata: { name },
    spec: { matchConstraints: { resourceRules: rules, namespaceSelector }, ...spec },
  })
  if (kind === 'ValidatingAdmissionPolicy')
    return [policy({ validations: [{ expression: 'false' }] }), binding({ validationActions: ['Deny'] })]
  if (kind === 'MutatingAdmissionPolicy') {
    const expression = '[JSONPatch{op: "add", path: "/metadata/annotations", value: {"canary": "1"}}]'
    const mutations = [{ patchType: 'JSONPatch', jsonPatch: { expression } }]
    return [policy({ reinvocationPolicy: 'Never', mutations }), binding({})]
  }
  const webhook = {
    name: 'canary.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    failurePolicy: 'Fail',
    clientConfig: { url: 'https://127.0.0.1:1/' },
    rules,
    namespaceSelector,
  }
  return [{ apiVersion, kind, metadata: { name }, webhooks: [webhook] }]
}

function probe(server: ApiServer, kind: Kind, namespace: string): Promise<ApiServerResponse> {
  const { resource, kind: targetKind } = targets[kind]
  return server.call('POST', toApiPath({ group: '', version: 'v1', resource, namespace }), {
    body: { apiVersion: 'v1', kind: targetKind, metadata: { name: 'probe', namespace } },
    query: { dryRun: 'All' },
  })
}

function isActive(kind: Kind, { code, body }: ApiServerResponse): boolean {
  if (kind !== 'MutatingAdmissionPolicy') return code >= 400 && code !== 404
  return code === 201 && fieldsOf(fieldsOf(fieldsOf(body).metadata).annotations).canary === '1'
}

/**
 * Returns no-op policies, named `keeper`, that keep ConfigMap in use as a param kind. The API server
 * permanently stops watching a built-in param kind as soon as no binding uses it (kubernetes#130887).
 */
export function keepAlivePolicies(): readonly KubeObject[] {
  const rules = [
    {
      apiGroups: ['keeper.example.com'],
      apiVersions: ['v1'],
      operations: ['CREATE'],
      resources: ['keepers'],
    },
  ]
  const commonSpec = {
    paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
    matchConstraints: { resourceRules: rules },
  }
  const binding = { policyName: 'keeper', paramRef: { selector: {}, parameterNotFoundAction: 'Allow' } }
  const mutation = {
    patchType: 'JSONPatch',
    jsonPatch: { expression: '[JSONPatch{op: "test", path: "/kind", value: "Keeper"}]' },
  }
  return [
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name: 'keeper' },
      spec: { ...commonSpec, validations: [{ expression: 'true' }] },
    },
    {
      apiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name: 'keeper' },
      spec: { ...binding, validationActions: ['Deny'] },
    },
    {
      apiVersion,
      kind: 'MutatingAdmissionPolicy',
      metadata: { name: 'keeper' },
      spec: { ...commonSpec, reinvocationPolicy: 'Never', mutations: [mutation] },
    },
    {
      apiVersion,
      kind: 'MutatingAdmissionPolicyBinding',
      metadata: { name: 'keeper' },
      spec: binding,
    },
  ]
}
