import type { TypeProvider } from '../check/declarations.ts'
import { type Type, types } from '../check/types.ts'
import { reservedWords } from '../syntax/grammar.ts'

/** Field types by struct name. */
export type Structs = ReadonlyMap<string, ReadonlyMap<string, Type>>

const { bool, dyn, int, string, timestamp } = types
const stringList = types.list(string)

const fields = (entries: Readonly<Record<string, Type>>): ReadonlyMap<string, Type> =>
  new Map(Object.entries(entries))

const kubernetesType = (name: string): Type => types.struct(`kubernetes.${name}`)

export const requestType = kubernetesType('AdmissionRequest')
export const namespaceType = kubernetesType('Namespace')

/**
 * Types of `request` and `namespaceObject`. As upstream, the namespace declares `UID` and timestamps that do
 * not match its actual values, so using them fails. Source: apiserver, `pkg/admission/plugin/cel/compile.go`.
 */
export const admissionStructs: Structs = new Map([
  ['kubernetes.GroupVersionKind', fields({ group: string, version: string, kind: string })],
  ['kubernetes.GroupVersionResource', fields({ group: string, version: string, resource: string })],
  [
    'kubernetes.UserInfo',
    fields({ username: string, uid: string, groups: stringList, extra: types.map(string, stringList) }),
  ],
  [
    'kubernetes.AdmissionRequest',
    fields({
      kind: kubernetesType('GroupVersionKind'),
      resource: kubernetesType('GroupVersionResource'),
      subResource: string,
      requestKind: kubernetesType('GroupVersionKind'),
      requestResource: kubernetesType('GroupVersionResource'),
      requestSubResource: string,
      name: string,
      namespace: string,
      operation: string,
      userInfo: kubernetesType('UserInfo'),
      dryRun: bool,
      options: dyn,
    }),
  ],
  [
    'kubernetes.Namespace',
    fields({
      metadata: kubernetesType('NamespaceMetadata'),
      spec: kubernetesType('NamespaceSpec'),
      status: kubernetesType('NamespaceStatus'),
    }),
  ],
  [
    'kubernetes.NamespaceMetadata',
    fields({
      name: string,
      generateName: string,
      namespace: string,
      labels: types.map(string, string),
      annotations: types.map(string, string),
      UID: string,
      creationTimestamp: timestamp,
      deletionGracePeriodSeconds: int,
      deletionTimestamp: timestamp,
      generation: int,
      resourceVersion: string,
      finalizers: stringList,
    }),
  ],
  ['kubernetes.NamespaceSpec', fields({ finalizers: stringList })],
  [
    'kubernetes.NamespaceStatus',
    fields({ conditions: types.list(kubernetesType('NamespaceCondition')), phase: string }),
  ],
  [
    'kubernetes.NamespaceCondition',
    fields({ status: string, type: string, lastTransitionTime: timestamp, message: string, reason: string }),
  ],
])

/** A field whose name is a reserved word is declared as `__name__`. */
export function createTypeProvider(structs: Structs, allowReservedWords = false): TypeProvider {
  return {
    findStruct: name => (structs.has(name) ? types.struct(name) : undefined),
    findField: (struct, field) => {
      const structFields = structs.get(struct)
      return (
        structFields?.get(field) ??
        (allowReservedWords && reservedWords.has(field) ? structFields?.get(`__${field}__`) : undefined)
      )
    },
  }
}

/** Returns a provider that uses the first match. */
export function combineProviders(...providers: readonly TypeProvider[]): TypeProvider {
  return {
    findStruct: name => findFirst(providers, provider => provider.findStruct(name)),
    findField: (struct, field) => findFirst(providers, provider => provider.findField(struct, field)),
  }
}

function findFirst<T>(
  providers: readonly TypeProvider[],
  find: (provider: TypeProvider) => T | undefined,
): T | undefined {
  for (const provider of providers) {
    const found = find(provider)
    if (found !== undefined) return found
  }
  return undefined
}
