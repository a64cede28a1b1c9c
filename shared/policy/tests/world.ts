/** A cluster that consists of a test's objects and nothing else. */

import { bareNamespace, defaultServiceAccount, reconciled } from '#shared/admission/trace/reconciled.ts'
import type { Operation, TraceRequest, World } from '#shared/apiserver/request/types.ts'
import {
  at,
  identityOf,
  type KubeObject,
  listAt,
  objectOf,
  parseApiVersion,
  type ResourceInfo,
  resourceOfKind,
  textAt,
} from '#shared/kube/index.ts'
import { decideByRbac } from '#shared/rbac/authorize.ts'
import type { SuiteSource } from './suite.ts'

export interface TestWorld extends World {
  resourceOf(object: KubeObject): ResourceInfo
}

const typeOf = ({ apiVersion, kind }: KubeObject): TraceRequest['kind'] => ({
  ...parseApiVersion(apiVersion),
  kind,
})

const keyOf = ({ group, kind }: Pick<ResourceInfo, 'group' | 'kind'>): string => `${group}/${kind}`

function inferResource(
  object: KubeObject,
  definitions: readonly KubeObject[],
  builtIn: ResourceInfo | undefined,
): ResourceInfo {
  const type = typeOf(object)
  if (builtIn !== undefined) return { ...builtIn, ...type, preferred: false }
  const definition = definitions.find(
    each =>
      textAt(each, 'spec', 'group') === type.group && textAt(each, 'spec', 'names', 'kind') === type.kind,
  )
  const version = listAt(definition, 'spec', 'versions').find(each => textAt(each, 'name') === type.version)
  return {
    ...type,
    resource: textAt(definition, 'spec', 'names', 'plural') || resourceOfKind(type.kind),
    namespaced: definition
      ? textAt(definition, 'spec', 'scope') === 'Namespaced'
      : identityOf(object).namespace !== '',
    singular: type.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    verbs: [],
    preferred: true,
    subresources: at(version, 'subresources', 'status')
      ? [{ name: 'status', kind: type.kind, verbs: [] }]
      : [],
  }
}

/** @param requested Request objects. They are not stored, but their kinds are served. */
export function testWorld(
  { builtIns, now }: SuiteSource,
  stored: readonly KubeObject[],
  requested: readonly KubeObject[],
): TestWorld {
  const resources = [...builtIns.resources]
  const definitions = stored.filter(({ kind }) => kind === 'CustomResourceDefinition')
  const resourceOf = (object: KubeObject): ResourceInfo => {
    const type = typeOf(object)
    const versions = resources.filter(({ group, kind }) => kind === type.kind && group === type.group)
    const known = versions.find(({ version }) => version === type.version)
    if (known !== undefined) return known
    const info = inferResource(object, definitions, versions[0])
    resources.push(info)
    return info
  }
  for (const object of [...stored, ...requested]) resourceOf(object)
  const placed = stored.map(object =>
    reconciled(resourceOf(object).namespaced ? inNamespace(object) : object),
  )
  const byKind = Map.groupBy(placed, object => keyOf(typeOf(object)))
  const world: TestWorld = {
    minor: 36,
    now,
    served: { resources, failedGroups: new Set(), isComplete: true },
    resourceOf,
    objects: wanted => {
      const { kind, namespace, name } = wanted
      const items = (byKind.get(keyOf(wanted)) ?? []).filter(item => {
        const own = identityOf(item)
        return (namespace === '' || own.namespace === namespace) && (name === '' || own.name === name)
      })
      if (items.length === 0 && kind === 'Namespace' && name !== '') items.push(bareNamespace(name))
      if (items.length === 0 && kind === 'ServiceAccount' && name === 'default')
        items.push(defaultServiceAccount(namespace))
      return { state: 'known', items, staleSince: null }
    },
    schema: kind => {
      const isBuiltIn = builtIns.resources.some(
        ({ group, version }) => group === kind.group && version === kind.version,
      )
      const schema = isBuiltIn ? builtIns.schema(kind) : null
      if (schema !== null) return { state: 'known', ...schema }
      const definition = definitions.find(
        each =>
          textAt(each, 'spec', 'group') === kind.group && textAt(each, 'spec', 'names', 'kind') === kind.kind,
      )
      const version = listAt(definition, 'spec', 'versions').find(
        each => textAt(each, 'name') === kind.version,
      )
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
    authorize: question => decideByRbac(world, question).answer,
    webhookAnswer: () => null,
  }
  return world
}

export function inNamespace(object: KubeObject): KubeObject {
  return identityOf(object).namespace === ''
    ? { ...object, metadata: { ...object.metadata, namespace: 'default' } }
    : object
}

export interface RequestParts {
  readonly operation?: Operation
  readonly oldObject?: KubeObject | undefined
  readonly user?: TraceRequest['user']
}

/** `oldObject` defaults to `object`. */
export function testRequest(world: TestWorld, object: KubeObject, parts: RequestParts): TraceRequest {
  const { operation = 'CREATE', oldObject = object, user = { username: '', groups: [] } } = parts
  const { group, version, resource, kind } = world.resourceOf(object)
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
