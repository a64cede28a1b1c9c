/** ExpansionTemplates derive objects, such as a Pod, from a workload. Source: gatekeeper, pkg/expansion. */

import { findUnknownField } from '#shared/admission/model/knownFields.ts'
import type { Rule } from '#shared/admission/model/rules.ts'
import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  apiVersionOf,
  at,
  type Fields,
  fieldsOf,
  type GroupVersionKind,
  isMapping,
  type JsonObject,
  type KubeObject,
  listAt,
  objectOf,
  textAt,
} from '#shared/kube/index.ts'
import type { CheckOutcome, EngineContext } from '../model.ts'
import { notEvaluated, objectRequiredOutcome } from '../outcomes.ts'
import { appliesTo, matchesKinds, toResourceRules } from './match.ts'

/** Cycles and very branched templates reach this limit. */
const maxDerivedObjects = 30

const knownFields = {
  '': 'applyTo enforcementAction generatedGVK templateSource',
  applyTo: 'groups kinds versions',
}

function getGeneratedKind(template: KubeObject): GroupVersionKind {
  const generated = at(template, 'spec', 'generatedGVK')
  return {
    group: textAt(generated, 'group'),
    version: textAt(generated, 'version'),
    kind: textAt(generated, 'kind'),
  }
}

const expands = (template: KubeObject, kind: GroupVersionKind): boolean =>
  appliesTo(at(template, 'spec', 'applyTo'), kind)

/** The templates that lead to a kind that the constraint matches, directly or through other templates. */
export function findRelevantTemplates(
  match: Fields,
  templates: readonly KubeObject[],
): readonly KubeObject[] {
  if (match.source === 'Original') return []
  const relevant = new Set(templates.filter(template => matchesKinds(match, getGeneratedKind(template))))
  for (const later of relevant)
    for (const earlier of templates) if (expands(later, getGeneratedKind(earlier))) relevant.add(earlier)
  return [...relevant]
}

export const getExpandedResources = (templates: readonly KubeObject[]): readonly Rule[] =>
  templates.flatMap(template => toResourceRules(at(template, 'spec', 'applyTo'), {}))

function deriveObject(template: KubeObject, parent: TraceRequest): JsonObject | null {
  const parentObject = parent.object ?? parent.oldObject
  const source = at(parentObject, ...textAt(template, 'spec', 'templateSource').split('.'))
  if (!isMapping(source)) return null
  const generated = getGeneratedKind(template)
  const name = textAt(parentObject, 'metadata', 'name')
  const owners =
    name === '' ? [] : [{ apiVersion: apiVersionOf(parent.kind), kind: parent.kind.kind, name, uid: '' }]
  const ownerReferences = [...listAt(source, 'metadata', 'ownerReferences'), ...owners]
  const metadata = {
    ...fieldsOf(source.metadata),
    name: `${name}-${generated.kind}`.toLowerCase(),
    ...(parent.namespace !== '' && { namespace: parent.namespace }),
    ...(ownerReferences.length > 0 && { ownerReferences }),
  }
  return objectOf({ ...source, apiVersion: apiVersionOf(generated), kind: generated.kind, metadata })
}

/** Gatekeeper reviews a derived object with the operation of the request, but without its user or old object. */
function deriveContext(template: KubeObject, object: JsonObject, parent: EngineContext): EngineContext {
  const isDelete = parent.request.operation === 'DELETE'
  const request: TraceRequest = {
    ...parent.request,
    kind: getGeneratedKind(template),
    resource: { group: '', version: '', resource: '' },
    subresource: '',
    name: textAt(object, 'metadata', 'name'),
    object: isDelete ? null : object,
    oldObject: isDelete ? object : null,
    options: null,
    dryRun: false,
    user: { username: '', groups: [] },
  }
  return { ...parent, request, matchInput: { ...parent.matchInput, request, object, isGenerated: true } }
}

/** Gatekeeper applies its mutators to derived objects, and Gatehouse does not evaluate mutators. */
const mayBeMutated = (context: EngineContext): boolean =>
  context.installation.policies.some(({ checks }) =>
    checks.some(
      ({ rule, evaluate }) => rule.type === 'mutate' && evaluate(context)[0]?.outcome !== 'notMatched',
    ),
  )

/** Reviews each object that the templates derive from the request. */
export function reviewDerivedObjects(
  templates: readonly KubeObject[],
  original: EngineContext,
  review: (context: EngineContext, template: KubeObject) => CheckOutcome,
): readonly CheckOutcome[] {
  const outcomes: CheckOutcome[] = []
  const contexts = [original]
  for (const parent of contexts)
    for (const template of templates.filter(item => expands(item, parent.request.kind))) {
      const { name } = template.metadata
      const giveUp = (reason: string): readonly CheckOutcome[] => [
        { ...notEvaluated(reason, ''), isActionUnknown: true },
      ]
      if (!parent.request.isObjectKnown) return [{ ...objectRequiredOutcome(''), isActionUnknown: true }]
      if (contexts.length > maxDerivedObjects)
        return giveUp(`ExpansionTemplates derive more than ${maxDerivedObjects} objects from this workload.`)
      const unknownField = findUnknownField(template.spec, 'spec', knownFields)
      if (unknownField !== undefined)
        return giveUp(`Gatehouse does not know the field ${unknownField} of ExpansionTemplate ${name}.`)
      const object = deriveObject(template, parent.request)
      if (object === null)
        return giveUp(`The templateSource of ExpansionTemplate ${name} is not in the object.`)
      const context = deriveContext(template, object, parent)
      if (mayBeMutated(context))
        return giveUp(`A mutator may change the object that ExpansionTemplate ${name} derives.`)
      contexts.push(context)
      outcomes.push(markImplied(review(context, template), name))
    }
  return outcomes
}

function markImplied({ evidence: _derivedFields, ...outcome }: CheckOutcome, template: string): CheckOutcome {
  const addPrefix = (message: string): string => `[Implied by ${template}] ${message}`
  return {
    ...outcome,
    reason: addPrefix(outcome.reason),
    ...(outcome.messages && { messages: outcome.messages.map(addPrefix) }),
  }
}
