import type { FindingObject } from '#shared/admission/findings/types.ts'
import { exactOrWildcard, type Rule } from '#shared/admission/model/rules.ts'
import { crdRef, getCrdVersions } from '#shared/kinds/index.ts'
import { itemsOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { bindingRef, type CheckInput, type FindingDraft, policyRef, webhookRef } from '../checkInput.ts'

export function crdObject(name: string): FindingObject {
  return { kind: 'CustomResourceDefinition', ref: crdRef(name) }
}

export function checkStoredVersions({ sources }: CheckInput): readonly FindingDraft[] {
  return itemsOf(sources.crds).flatMap(crd => {
    const { stored, storage } = getCrdVersions(crd)
    const stale = stored.filter(version => version !== storage)
    if (stale.length === 0 || storage === '') return []
    return {
      id: 'crd-stored-versions-stale',
      objects: [{ ...crdObject(crd.metadata.name), field: 'status.storedVersions' }],
      evidence: [
        `The storage version is ${storage}, but objects may still be stored as ${stale.join(', ')}.`,
      ],
    }
  })
}

export function checkMissingVersions({ sources, webhooks, policies }: CheckInput): readonly FindingDraft[] {
  const { mayLackCrds, assumeComplete } = sources.servedApis
  const crdsByGroup = Map.groupBy(itemsOf(sources.crds), crd => textAt(crd, 'spec', 'group'))
  const findCrds = (group: string, resource: string): readonly KubeObject[] => {
    const crds = crdsByGroup.get(group) ?? []
    if (resource === '*') return mayLackCrds && !assumeComplete ? [] : crds
    return crds.filter(crd => crd.metadata.name === `${resource}.${group}`)
  }
  const matchers = [
    ...webhooks.webhooks.map(entry => [entry.webhook, webhookRef(entry, 'rules')] as const),
    ...policies.policies.map(
      entry => [entry.policy.match, policyRef(entry, 'spec.matchConstraints')] as const,
    ),
    ...policies.bindings.map(
      entry => [entry.binding.match, bindingRef(entry, 'spec.matchResources')] as const,
    ),
  ]
  return matchers.flatMap(([match, object]) => {
    // With complete discovery, `rules-not-served` reports rules that match exactly.
    if (match === null || (match.matchPolicy.value === 'Exact' && !mayLackCrds)) return []
    const groups = new Set(
      match.rules.flatMap(rule => rule.apiGroups).filter(group => crdsByGroup.has(group)),
    )
    return [...groups].flatMap(group => {
      const rules = match.rules.filter(rule => exactOrWildcard(rule.apiGroups, group))
      const resources = new Set(rules.filter(rule => rule.apiGroups.includes(group)).flatMap(resourcesOf))
      return [...resources].flatMap((resource): readonly FindingDraft[] => {
        const crds = findCrds(group, resource)
        const defined = [...new Set(crds.flatMap(crd => getCrdVersions(crd).defined))]
        if (defined.length === 0) return []
        const covering = rules.filter(rule => exactOrWildcard(resourcesOf(rule), resource))
        const listed = [...new Set(covering.flatMap(rule => rule.apiVersions))]
        if (listed.length === 0 || defined.some(version => exactOrWildcard(listed, version))) return []
        const name = `${resource}.${group}`
        const objects = [object, ...crds.map(crd => crdObject(crd.metadata.name))]
        const evidence = [`The rules list ${listed.join(', ')}, but ${name} has only ${defined.join(', ')}.`]
        return [{ id: 'rules-version-missing', objects, evidence, discriminator: name }]
      })
    })
  })
}

const resourcesOf = (rule: Rule): readonly string[] => rule.resources.map(name => name.replace(/\/.*/, ''))
