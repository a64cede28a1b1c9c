/** A cluster that consists of a test's objects and nothing else. */

import {
  createDefaultNamespace,
  createDefaultServiceAccount,
  withControlPlaneFields,
} from '#shared/admission/trace/controlPlaneDefaults.ts'
import type { ClusterState, Operation, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  at,
  guessResourceName,
  identityOf,
  type KubeObject,
  listAt,
  objectOf,
  parseApiVersion,
  type ResourceInfo,
  textAt,
} from '#shared/kube/index.ts'
import { decideByRbac } from '#shared/rbac/authorize.ts'
import type { SuiteSource } from './suite.ts'

export interface TestCluster extends ClusterState {
  resourceOf(object: KubeObject): ResourceInfo
}

const gvkOf = ({ apiVersion, kind }: KubeObject): TraceRequest['kind'] => ({
  ...parseApiVersion(apiVersion),
  kind,
})

const groupKindKey = ({ group, kind }: Pick<ResourceInfo, 'group' | 'kind'>): string => `${group}/${kind}`

function findCrd(crds: readonly KubeObject[], { group, version, kind }: TraceRequest['kind']) {
  const crd = crds.find(
    ({ spec }) => textAt(spec, 'group') === group && textAt(spec, 'names', 'kind') === kind,
  )
  return { crd, version: listAt(crd, 'spec', 'versions').find(item => textAt(item, 'name') === version) }
}

function inferResource(
  object: KubeObject,
  crds: readonly KubeObject[],
  otherVersion: ResourceInfo | undefined,
): ResourceInfo {
  const gvk = gvkOf(object)
  if (otherVersion !== undefined) return { ...otherVersion, ...gvk, preferred: false }
  const { crd, version } = findCrd(crds, gvk)
  return {
    ...gvk,
    resource: textAt(crd, 'spec', 'names', 'plural') || guessResourceName(gvk.kind),
    namespaced: crd ? textAt(crd, 'spec', 'scope') === 'Namespaced' : identityOf(object).namespace !== '',
    singular: gvk.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: [],
    preferred: true,
    subresources: at(version, 'subresources', 'status')
      ? [{ name: 'status', kind: gvk.kind, verbs: [] }]
      : [],
  }
}

/** The cluster serves the kinds of `requestObjects`, but does not store those objects. */
export function createTestCluster(
  { builtIns, now }: SuiteSource,
  storedObjects: readonly KubeObject[],
  requestObjects: readonly KubeObject[],
): TestCluster {
  const resources = [...builtIns.resources]
  const crds = storedObjects.filter(({ kind }) => kind === 'CustomResourceDefinition')
  const resourceOf = (object: KubeObject): ResourceInfo => {
    const gvk = gvkOf(object)
    const versions = resources.filter(({ group, kind }) => kind === gvk.kind && group === gvk.group)
    const existing = versions.find(({ version }) => version === gvk.version)
    if (existing !== undefined) return existing
    const info = inferResource(object, crds, versions[0])
    resources.push(info)
    return info
  }
  for (const object of [...storedObjects, ...requestObjects]) resourceOf(object)
  const normalized = storedObjects.map(object =>
    withControlPlaneFields(resourceOf(object).namespaced ? withDefaultNamespace(object) : object),
  )
  const byKind = Map.groupBy(normalized, object => groupKindKey(gvkOf(object)))
  const cluster: TestCluster = {
    minor: 36, // Kubernetes 1.36
    now,
    servedApis: { resources, failedGroups: new Set(), assumeComplete: true },
    resourceOf,
    objects: query => {
      const { kind, namespace, name } = query
      const items = (byKind.get(groupKindKey(query)) ?? []).filter(item => {
        const identity = identityOf(item)
        return (
          (namespace === '' || identity.namespace === namespace) && (name === '' || identity.name === name)
        )
      })
      if (items.length === 0 && kind === 'Namespace' && name !== '') items.push(createDefaultNamespace(name))
      if (items.length === 0 && kind === 'ServiceAccount' && name === 'default')
        items.push(createDefaultServiceAccount(namespace))
      return { state: 'known', items, staleSince: null }
    },
    schema: kind => {
      const isBuiltIn = builtIns.resources.some(
        ({ group, version }) => group === kind.group && version === kind.version,
      )
      const schema = isBuiltIn ? builtIns.schema(kind) : null
      if (schema !== null) return { state: 'known', ...schema }
      const { version } = findCrd(crds, kind)
      const root = at(version, 'schema', 'openAPIV3Schema')
      if (root === undefined)
        return {
          state: 'unreadable',
          error: { kind: 'gone', message: `The test has no CRD for ${kind.kind}.` },
        }
      const metadata = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
      const properties = {
        ...objectOf(at(root, 'properties')),
        apiVersion: { type: 'string' },
        kind: { type: 'string' },
        metadata,
      }
      return { state: 'known', root: 'root', schemas: { root: { ...objectOf(root), properties } } }
    },
    authorize: query => decideByRbac(cluster, query).result,
    webhookResponse: () => null,
  }
  return cluster
}

export function withDefaultNamespace(object: KubeObject): KubeObject {
  return identityOf(object).namespace === ''
    ? { ...object, metadata: { ...object.metadata, namespace: 'default' } }
    : object
}

export interface TestRequestOptions {
  readonly operation?: Operation
  readonly oldObject?: KubeObject | undefined
  readonly user?: TraceRequest['user']
}

/** `oldObject` defaults to `object`. */
export function createTestRequest(
  cluster: TestCluster,
  object: KubeObject,
  options: TestRequestOptions,
): TraceRequest {
  const { operation = 'CREATE', oldObject = object, user = { username: '', groups: [] } } = options
  const { group, version, resource, kind } = cluster.resourceOf(object)
  const { namespace, name } = identityOf(object)
  return {
    operation,
    verb: operation.toLowerCase(),
    resource: { group, version, resource },
    kind: { group, version, kind },
    subresource: '',
    namespace,
    name,
    object: operation === 'DELETE' ? null : objectOf(object),
    oldObject: operation === 'CREATE' || operation === 'CONNECT' ? null : objectOf(oldObject),
    options: null,
    user,
    dryRun: false,
    isObjectKnown: true,
  }
}
