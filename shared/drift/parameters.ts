import { findContextConfigMaps } from '#shared/admission/engines/kyverno/context.ts'
import { buildParamQuery } from '#shared/admission/model/params.ts'
import { readBinding, readPolicy } from '#shared/admission/model/policies.ts'
import { formatSelectorQuery } from '#shared/admission/model/selectors.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { at, type Fields, type KubeObject, listAt, parseApiVersion } from '#shared/kube/index.ts'
import { normalizeParameter } from './normalize.ts'
import type { Part } from './part.ts'
import { findObjectLookups, findUsedFields } from './policyReads.ts'
import type { DriftQuery, DriftReader } from './reader.ts'
import { type RelatedParts, type Subject, subjectId } from './subject.ts'

type ParameterQuery = DriftQuery & { readonly isPerNamespace?: boolean }

/** Where a binding finds its parameters. `policy` and `binding` are the two specs. */
export function findParameterQueries(
  reader: DriftReader,
  policy: unknown,
  binding: unknown,
): readonly ParameterQuery[] {
  const [paramKind, paramRef] = [at(policy, 'paramKind'), at(binding, 'paramRef')]
  if (!paramKind || !paramRef) return []
  const object = { apiVersion: '', kind: '', metadata: { name: '' }, spec: { paramKind, paramRef } }
  const parsed = readPolicy(object)
  const query = buildParamQuery(parsed, readBinding(object), reader.source.servedApis.resources)
  if (query.type === 'kindNotServed') {
    const wholeKind = { ...parseApiVersion(query.kind.apiVersion), kind: query.kind.kind }
    // Without discovery, it is unknown whether each namespace has its own parameters.
    return [wholeKind, { ...wholeKind, isPerNamespace: true }]
  }
  if (query.type !== 'lookup') return []
  const {
    resource: { group, version, kind },
    namespace,
    name,
    selector,
    perNamespace,
  } = query
  const labelSelector = (selector && formatSelectorQuery(selector)) ?? ''
  return [{ group, version, kind, namespace, name, labelSelector, isPerNamespace: perNamespace }]
}

/** The parameters of Kyverno's CEL rules, and the objects that its rules load by a fixed name. */
export function findKyvernoQueries(reader: DriftReader, policy: KubeObject): readonly ParameterQuery[] {
  const celRules = listAt(policy, 'spec', 'rules').map(rule => at(rule, 'validate', 'cel'))
  const configMaps = findContextConfigMaps(policy).flatMap(({ namespace, name }) => {
    const isPerNamespace = namespace.includes('{{')
    const query = { group: '', kind: 'ConfigMap', namespace: isPerNamespace ? '' : namespace, name }
    return name.includes('{{') ? [] : { ...query, isPerNamespace }
  })
  const lookups = findObjectLookups(policy.spec).flatMap(({ apiVersion, resource, namespace, name }) => {
    const { group, version } = parseApiVersion(apiVersion)
    const info = reader.source.servedApis.resources.find(
      item => item.group === group && item.resource === resource,
    )
    return info === undefined || name === '' ? [] : { group, version, kind: info.kind, namespace, name }
  })
  return [...celRules.flatMap(cel => findParameterQueries(reader, cel, cel)), ...configMaps, ...lookups]
}

/** One function for each set of used fields, because parts are cached by function. */
const normalizers = new Map<string, (object: KubeObject) => Fields>()

function getNormalizer(usedFields: readonly string[]): (object: KubeObject) => Fields {
  return getOrCreate(normalizers, usedFields.join(), () => object => normalizeParameter(object, usedFields))
}

export function readParameters(
  reader: DriftReader,
  policy: Part,
  queries: readonly ParameterQuery[],
): Subject['related'] {
  if (queries.length === 0) return {}
  const normalize = getNormalizer(findUsedFields(policy))
  const normalizeAsReleased = getNormalizer(
    ['metadata', 'status'].filter(field => new RegExp(`params\\W{1,4}${field}`).test(policy.json)),
  )
  const toPart = (object: KubeObject): Part => ({
    ...reader.toPart(object, normalize),
    ...(normalize !== normalizeAsReleased && { released: reader.toPart(object, normalizeAsReleased) }),
  })
  const read = (isPerNamespace: boolean): RelatedParts => {
    const lists = queries
      .filter(query => Boolean(query.isPerNamespace) === isPerNamespace)
      .map(query => reader.list(query))
    const parts = lists.flatMap(({ items }) => items.map(toPart))
    return {
      parts: [...new Map(parts.map(part => [subjectId(part), part])).values()],
      gap: lists.find(({ gap }) => gap)?.gap ?? '',
    }
  }
  return { parameter: read(false), 'namespace parameter': read(true) }
}
