import type { Sources } from '#main/cluster/live/index.ts'
import { tokenizeCel } from '#shared/admission/model/celTokens.ts'
import { buildParamQuery, type ParamLookup } from '#shared/admission/model/params.ts'
import { policyKind, readBinding, readPolicy } from '#shared/admission/model/policies.ts'
import type { PolicyParameters } from '#shared/ipc/index.ts'
import { identityOf, itemsOf, type KubeObject, toResource } from '#shared/kube/index.ts'
import { admissionGroup } from '#shared/policy/audit/clusterState.ts'
import { toCatalogRules } from '#shared/policy/catalog/nativeRules.ts'
import { type ParameterObject, toParameterValues } from '#shared/policy/catalog/parameterValues.ts'
import { hideSecretData, isSecretResource } from '#shared/secrets/index.ts'
import { readParameters } from './policies.ts'

/** Keeps the message within the protocol's limit. */
const maxObjects = 400

/** Reads the values of the parameter objects of one policy, such as `validating/replica-limit`. */
export function readPolicyParameters(sources: Sources, policyId: string): PolicyParameters {
  const flavor = policyId.startsWith('mutating/') ? 'mutating' : 'validating'
  const object = itemsOf(sources.readKind(admissionGroup, policyKind(flavor))).find(
    ({ metadata }) => `${flavor}/${metadata.name}` === policyId,
  )
  if (object === undefined) return []
  const policy = readPolicy(object)
  const tokens = toCatalogRules(policy).flatMap(({ code }) => tokenizeCel(code?.text ?? ''))
  const usedNames = new Set(tokens.map(({ text }) => text.replace(/^['"]|['"]$/g, '')))
  const objects = itemsOf(sources.readKind(admissionGroup, `${policyKind(flavor)}Binding`))
    .map(readBinding)
    .filter(({ policyName }) => policyName === policy.name)
    .map(binding => buildParamQuery(policy, binding, sources.servedApis.resources))
    .flatMap(query => (query.type === 'lookup' ? readObjects(sources, query, usedNames) : []))
  return [...new Map(objects.map(item => [`${item.ref.namespace}/${item.ref.name}`, item])).values()].slice(
    0,
    maxObjects,
  )
}

function readObjects(
  sources: Sources,
  lookup: ParamLookup,
  usedNames: ReadonlySet<string>,
): readonly ParameterObject[] {
  const resource = toResource(lookup.resource)
  const isSecret = isSecretResource(resource)
  return itemsOf(readParameters(sources, lookup, isSecret ? 'metadata' : 'object')).map(object => {
    const { namespace, name } = identityOf(object)
    const values = isSecret ? null : toParameterValues(getContent(object), usedNames)
    return { ref: { resource, namespace, name }, values }
  })
}

function getContent({
  apiVersion: _version,
  kind: _kind,
  metadata: _metadata,
  ...content
}: KubeObject): unknown {
  return hideSecretData(content)
}
