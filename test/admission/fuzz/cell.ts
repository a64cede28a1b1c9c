import type { KubeObject } from '#shared/kube/index.ts'
import type { ScriptedResponse } from '../../cluster/harness/index.ts'
import type { CaseRequest } from '../case.ts'
import { generateAdmissionObject } from './invalidObjects.ts'
import { customGroup, type FuzzKind, generateLabels, generateObject, kinds } from './kinds.ts'
import {
  type CellScope,
  generateMutatingPolicy,
  generateValidatingPolicy,
  generateWebhooks,
} from './policies.ts'
import { Random } from './random.ts'

/** An isolated fuzz scenario: random objects, policies and webhooks, and the requests to send. */
export interface Cell {
  /** Generation is deterministic for a given seed. */
  readonly seed: number
  readonly name: string
  readonly objects: readonly KubeObject[]
  /** Written after the objects. */
  readonly policies: readonly KubeObject[]
  readonly responses: Readonly<Record<string, ScriptedResponse>>
  readonly requests: readonly CellRequest[]
}

type Fields = Readonly<Record<string, unknown>>

export type CellRequest = Omit<CaseRequest, 'expect'>

/** A user with limited permissions in each cell. */
const developer = { user: 'fuzz-developer', groups: ['fuzz:developers'] }

export function generateCell(seed: number, requestCount: number): Cell {
  const random = new Random(seed)
  const name = `fz${seed}`
  const scope = { name, kinds: random.sample(kinds, 3) }
  const objects = generateObjects(random, name)
  const admission = generatePolicies(random, scope)
  const isMutated = admission.policies.some(({ kind }) => kind.startsWith('Mutating'))
  const requests = random.times(requestCount, index => generateRequest(random, scope, `r${index}`, isMutated))
  return { seed, name, objects, ...admission, requests }
}

/** Mostly immutable kinds, whose updates fail for reasons unrelated to admission. */
const immutableKinds: readonly string[] = ['Pod', 'Job', 'PersistentVolumeClaim']

function generateObjects(random: Random, cell: string): readonly KubeObject[] {
  const labels = { 'fuzz-cell': cell, ...random.maybe(0.6, () => ({ env: random.pick(['prod', 'test']) })) }
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: cell, labels } }
  const storedObjects = kinds
    .filter(({ kind, version }) => kind !== 'Namespace' && version !== (kind === 'Widget' ? 'v2' : ''))
    .filter(({ group, version }) => group !== 'autoscaling' || version === 'v2')
    .map(kind => validObject(kind, { name: storedName(kind, cell), namespace: cell }, random, cell))
  const paramLabels = { 'param-of': cell, ...random.maybe(0.5, () => ({ tier: random.pick(['web', 'db']) })) }
  const params = ['param-a', 'param-b'].flatMap(name => [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, namespace: cell, labels: paramLabels },
      data: { max: random.pick(['1', '4', 'x']), level: random.pick(['low', 'high']) },
    },
    {
      apiVersion: `${customGroup}/v1`,
      kind: 'Widget',
      metadata: { name, namespace: cell, labels: paramLabels },
      spec: { size: random.pick([1, 5]), names: ['stored', 'new-a'] },
    },
  ])
  const limit = {
    apiVersion: `${customGroup}/v1`,
    kind: 'Limit',
    metadata: { name: `${cell}-a`, labels: paramLabels },
    spec: { size: random.pick([1, 5]), names: random.sample(['stored', 'new-a']) },
    data: { max: '3' },
  }
  const pluginConfig = generatePluginConfig(random, cell, labels)
  return [namespace, ...storedObjects, ...params, limit, ...createRbac(cell), ...pluginConfig]
}

/** Configures the built-in admission plugins. Written last, since they could reject other objects. */
function generatePluginConfig(
  random: Random,
  cell: string,
  labels: Readonly<Record<string, string>>,
): readonly KubeObject[] {
  const namespaced = (name: string) => ({ name, namespace: cell })
  const objects: KubeObject[] = []
  if (random.chance(0.2)) {
    const level = () => random.pick(['privileged', 'baseline', 'restricted'])
    const podSecurityLabels = Object.fromEntries(
      random
        .sample(['enforce', 'warn', 'audit'])
        .map(mode => [`pod-security.kubernetes.io/${mode}`, level()]),
    )
    objects.push({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: cell, labels: { ...labels, ...podSecurityLabels } },
    })
  }
  if (random.chance(0.15))
    objects.push({
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: namespaced('limits'),
      spec: {
        limits: [
          {
            type: 'Container',
            ...random.maybe(0.6, () => ({ default: { cpu: '500m', memory: '256Mi' } })),
            ...random.maybe(0.5, () => ({ max: { cpu: random.pick(['500m', '2']) } })),
            ...random.maybe(0.4, () => ({ min: { memory: random.pick(['16Mi', '64Mi']) } })),
          },
          ...(random.chance(0.4) ? [{ type: 'PersistentVolumeClaim', max: { storage: '600Mi' } }] : []),
        ],
      },
    })
  if (random.chance(0.12))
    objects.push({
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: namespaced('quota'),
      spec: {
        hard: random.pick<Readonly<Record<string, string>>>([
          { pods: '1' },
          { 'requests.cpu': '2' },
          { 'count/configmaps': '4', secrets: '10' },
          { 'count/widgets.fuzz.example.com': '3', services: '5' },
          { 'requests.storage': '2Gi' },
        ]),
      },
    })
  return objects
}

/** Generates an object that passes validation, so it can be stored. */
function validObject(...[kind, metadata, random, cell]: Parameters<typeof generateObject>): KubeObject {
  const object = generateObject(kind, metadata, random, cell)
  if (kind.kind === 'Widget') return { ...object, spec: { size: 5, colour: random.pick(['red', 'blue']) } }
  if (kind.kind !== 'Pod') return object
  const {
    serviceAccountName: _,
    priorityClassName: __,
    runtimeClassName: ___,
    ...spec
  } = object.spec as Fields
  return { ...object, spec }
}

function createRbac(cell: string): readonly KubeObject[] {
  const apiVersion = 'rbac.authorization.k8s.io/v1'
  const rules = [
    { apiGroups: [''], resources: ['configmaps'], verbs: ['create', 'update', 'patch'] },
    { apiGroups: ['apps'], resources: ['deployments', '*/scale'], verbs: ['*'] },
    { apiGroups: [customGroup], resources: ['widgets'], verbs: ['update'], resourceNames: ['stored'] },
  ]
  const metadata = { name: 'developers', namespace: cell }
  const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'developers' }
  const subjects = [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'fuzz:developers' }]
  return [
    { apiVersion, kind: 'Role', metadata, rules },
    { apiVersion, kind: 'RoleBinding', metadata, roleRef, subjects },
  ]
}

function generatePolicies(random: Random, scope: CellScope): Pick<Cell, 'policies' | 'responses'> {
  const { name } = scope
  const hasMutating = random.chance(0.45)
  const webhookConfigs = random.times(random.pick([0, 1, 2]), index =>
    generateWebhooks(random, scope, `${name}-w${index}`),
  )
  return {
    responses: Object.fromEntries(webhookConfigs.flatMap(({ responses }) => Object.entries(responses))),
    policies: [
      ...webhookConfigs.map(({ object }) => object),
      ...random
        .times(random.pick([0, 1, 2, 3]), index =>
          generateValidatingPolicy(random, scope, `${name}-v${index}`),
        )
        .flat(),
      ...(hasMutating ? generateMutatingPolicy(random, scope, `${name}-m0`, false) : []),
      ...(hasMutating && random.chance(0.3) ? generateMutatingPolicy(random, scope, `${name}-m1`, true) : []),
    ],
  }
}

const storedName = ({ isNamespaced, kind }: FuzzKind, cell: string): string =>
  kind === 'Namespace' ? cell : isNamespaced ? 'stored' : `${cell}-stored`

const newName = ({ isNamespaced }: FuzzKind, cell: string, random: Random): string => {
  const name = random.pick(['new-a', 'new-b', 'a'])
  return isNamespaced ? name : `${cell}-${name}`
}

function generateRequest(random: Random, scope: CellScope, id: string, isMutated: boolean): CellRequest {
  const { name: cell } = scope
  if (random.chance(0.06)) return generateAdmissionRequest(random, cell, id)
  const kind = random.pick(random.chance(0.8) ? scope.kinds : kinds)
  const { group, version, resource, isNamespaced, subresources } = kind
  const subresource = subresources.length > 0 && random.chance(0.3) ? random.pick(subresources) : ''
  const common = {
    id,
    group,
    version,
    resource,
    ...(isNamespaced ? { namespace: cell } : {}),
    dryRun: true,
    ...random.maybe(0.06, () => ({ as: developer })),
  }
  const name = storedName(kind, cell)
  if (subresource === 'scale') return { ...common, ...generateScaleRequest(name, cell, random) }
  if (subresource === 'eviction' || subresource === 'token')
    return { ...common, ...createSubresourceRequest(subresource, name, cell) }
  if (subresource === 'status')
    return { ...common, operation: 'patch', subresource, name, patch: generateStatusPatch(random) }
  const updateOperations =
    isMutated && immutableKinds.includes(kind.kind) ? [] : (['update', 'update', 'patch'] as const)
  switch (random.pick(['create', 'create', 'create', 'apply', 'delete', ...updateOperations] as const)) {
    case 'create': {
      if (random.chance(0.03) && isNamespaced)
        return { ...common, ...createInMissingNamespace(kind, random, cell) }
      const isGenerated = random.chance(0.08)
      const nameFields = isGenerated ? { generateName: 'generated-' } : { name: newName(kind, cell, random) }
      const object = generateObject(kind, { ...nameFields, namespace: cell }, random, cell)
      return { ...common, operation: 'create', ...(isGenerated ? {} : nameFields), object }
    }
    case 'apply': {
      const freshName = newName(kind, cell, random)
      // Apply rejects unknown fields before admission runs.
      const object = validObject(kind, { name: freshName, namespace: cell }, random, cell)
      return { ...common, operation: 'apply', name: freshName, object }
    }
    case 'update':
      return { ...common, operation: 'update', name, replaceFrom: generatePatch(kind, random, cell) }
    case 'patch':
      return { ...common, operation: 'patch', name, patch: generatePatch(kind, random, cell) }
    case 'delete':
      return random.chance(0.12) && isNamespaced && kind.kind !== 'Namespace'
        ? { ...common, operation: 'deletecollection' }
        : { ...common, operation: 'delete', name }
  }
}

function generateAdmissionRequest(random: Random, cell: string, id: string): CellRequest {
  const name = `${cell}-dry-run`
  const { resource, object } = generateAdmissionObject(random, name)
  const location = { group: 'admissionregistration.k8s.io', version: 'v1', resource, name }
  return { id, ...location, operation: 'create', dryRun: true, object }
}

function generateScaleRequest(
  name: string,
  namespace: string,
  random: Random,
): Pick<CellRequest, 'operation' | 'subresource' | 'name' | 'object'> {
  const metadata = { name, namespace }
  const object = { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata, spec: { replicas: random.int(5) } }
  return { operation: 'update', subresource: 'scale', name, object }
}

function createSubresourceRequest(
  subresource: 'eviction' | 'token',
  name: string,
  namespace: string,
): Pick<CellRequest, 'operation' | 'subresource' | 'name' | 'object'> {
  const metadata = { name, namespace }
  const object =
    subresource === 'eviction'
      ? { apiVersion: 'policy/v1', kind: 'Eviction', metadata }
      : { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', metadata, spec: { audiences: ['x'] } }
  return { operation: 'create', subresource, name, object }
}

function createInMissingNamespace(kind: FuzzKind, random: Random, cell: string) {
  const namespace = `${cell}-absent`
  const object = generateObject(kind, { name: 'new-a', namespace }, random, cell)
  return { operation: 'create', namespace, name: 'new-a', object } as const
}

const generateStatusPatch = (random: Random): unknown => ({
  metadata: { labels: { tier: random.pick(['web', 'db']) } },
  status: {
    conditions: [{ type: 'Fuzzed', status: random.pick(['True', 'False']), message: '', reason: 'Fuzz' }],
  },
})

/** Generates a merge patch that changes labels and sometimes content. */
function generatePatch(kind: FuzzKind, random: Random, cell: string): unknown {
  const labels = random.chance(0.2)
    ? { tier: null, 'fuzz-cell': random.pick([cell, null]) }
    : { ...generateLabels(random, cell), 'fuzz-cell': cell }
  const canChange = ['ConfigMap', 'Widget', 'HorizontalPodAutoscaler', 'ClusterRole', 'Lease'].includes(
    kind.kind,
  )
  const content = canChange && random.chance(0.6) ? kind.content(random) : generateReplicasPatch(kind, random)
  return { metadata: { labels }, ...content }
}

const generateReplicasPatch = ({ kind }: FuzzKind, random: Random): object =>
  kind === 'Deployment' && random.chance(0.5) ? { spec: { replicas: random.pick([0, 2, 9]) } } : {}
