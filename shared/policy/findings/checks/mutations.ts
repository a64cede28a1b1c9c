import type { PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { isEmptySelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import { identityOf, itemsOf } from '#shared/kube/index.ts'
import { findAtomicField } from '../atomic.ts'
import { createBuiltInPredicate } from '../builtIn.ts'
import { setFieldOperation } from '../change.ts'
import { type CheckInput, type FindingDraft, policyRef, webhookRef } from '../checkInput.ts'
import type { FieldExpression } from '../expressions.ts'
import {
  getAppliedFields,
  getPatchOperations,
  hasNestedObjectLiterals,
  isConditional,
} from '../mutationAnalysis.ts'
import { rulesOverlap } from '../ruleSets.ts'

/** Checks the fields that mutating policies set, and the reinvocation of mutating webhooks. */
export function checkMutations(input: CheckInput): readonly FindingDraft[] {
  const policies = input.policies.policies.filter(entry => entry.policy.flavor === 'mutating')
  return [
    ...policies.flatMap(entry => [
      ...checkAtomicFields(input, entry),
      ...checkServerPanic(input, entry),
      ...checkIdempotence(input, entry),
    ]),
    ...checkConflictingWrites(
      input,
      policies.filter(entry => entry.bindings.length > 0),
    ),
    ...checkMutualReinvocation(input),
  ]
}

function getMutations(input: CheckInput, entry: PolicyEntry): readonly FieldExpression[] {
  const { expressions, minor } = input.sources
  return expressions
    .compilePolicy(entry.policy, minor)
    .expressions.filter(item => ['applyConfiguration', 'jsonPatch'].includes(item.role))
}

interface RuleResource {
  readonly group: string
  readonly resource: string
}

function resourcesOf({ policy }: PolicyEntry): readonly RuleResource[] {
  return policy.match.rules.flatMap(rule =>
    rule.apiGroups.flatMap(group => rule.resources.map(resource => ({ group, resource }))),
  )
}

function checkAtomicFields(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const crds = itemsOf(input.sources.crds)
  const isBuiltIn = createBuiltInPredicate(input.sources)
  return getMutations(input, entry)
    .filter(({ role }) => role === 'applyConfiguration')
    .flatMap(({ field, compiled }) => {
      const atomicFields = new Set<string>()
      for (const { path } of getAppliedFields(compiled)) {
        for (const { group, resource } of resourcesOf(entry)) {
          const crd = crds.find(item => identityOf(item).name === `${resource}.${group}`) ?? null
          // A custom resource may have the same name as a built-in one.
          if (crd === null && !isBuiltIn(group, resource)) continue
          const fullCrd = crd && input.sources.loadCrd?.(crd.metadata.name)
          const atomicField = findAtomicField(resource, path, (fullCrd && itemsOf(fullCrd)[0]) ?? crd)
          if (atomicField !== null) atomicFields.add(`${atomicField} of ${resource}`)
        }
      }
      if (atomicFields.size === 0) return []
      const severity = entry.policy.failurePolicy.value === 'Ignore' ? 'medium' : 'high'
      const evidence = [
        `The mutation sets atomic fields, which can only be replaced as a whole: ${[...atomicFields].join(', ')}.`,
      ]
      return [{ id: 'mutation-atomic', severity, objects: [policyRef(entry, field)], evidence } as const]
    })
}

function checkServerPanic(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  return getMutations(input, entry)
    .filter(({ role, compiled }) => role === 'jsonPatch' && hasNestedObjectLiterals(compiled))
    .map(({ field }) => ({
      id: 'mutation-panics-server',
      objects: [policyRef(entry, field)],
      evidence: [
        `In ${field}, a JSONPatch sets its value to a list or map that contains CEL Object{...} literals.`,
      ],
    }))
}

function checkIdempotence(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const { policy } = entry
  if (policy.reinvocationPolicy?.value !== 'IfNeeded' || policy.matchConditions.length > 0) return []
  return getMutations(input, entry).flatMap(({ role, field, compiled }) => {
    if (role !== 'jsonPatch' || isConditional(compiled)) return []
    const appended = getPatchOperations(compiled).filter(
      ({ op, path }) => op === 'add' && path?.endsWith('/-'),
    )
    if (appended.length === 0) return []
    const object = policyRef(entry, field)
    const target = input.getObject(object.kind, policy.name)
    return [
      {
        id: 'mutation-not-idempotent',
        objects: [object],
        evidence: [
          `The mutation appends to ${appended.map(({ path }) => path).join(', ')}, and reinvocationPolicy is IfNeeded.`,
        ],
        change: { target, operations: [setFieldOperation(target, ['spec', 'reinvocationPolicy'], 'Never')] },
      } as const,
    ]
  })
}

interface FieldWrite {
  readonly entry: PolicyEntry
  readonly field: string
  readonly value: string | null
}

function checkConflictingWrites(
  input: CheckInput,
  policies: readonly PolicyEntry[],
): readonly FindingDraft[] {
  const writesByPath = new Map<string, FieldWrite[]>()
  for (const entry of policies) {
    for (const { role, field, compiled } of getMutations(input, entry)) {
      const assignments =
        role === 'jsonPatch'
          ? getPatchOperations(compiled).flatMap(({ op, path, value }) =>
              path === null || op === 'test' || path.endsWith('/-') ? [] : [{ path: path.slice(1), value }],
            )
          : getAppliedFields(compiled).flatMap(({ path, itemKey, value }) =>
              isMergeKey(path, itemKey)
                ? []
                : [{ path: [...path, ...(itemKey === '' ? [] : [itemKey])].join('/'), value }],
            )
      for (const { path, value } of assignments)
        writesByPath.set(path, [...(writesByPath.get(path) ?? []), { entry, field, value }])
    }
  }
  return [...writesByPath].flatMap(([path, writes]) => findConflict(path, writes))
}

// A list item's `name` is its merge key, so it does not count as a write.
function isMergeKey(path: readonly string[], itemName: string): boolean {
  return itemName !== '' && path.at(-1) === 'name' && path.length > 2
}

function findConflict(path: string, writes: readonly FieldWrite[]): readonly FindingDraft[] {
  const [first, ...others] = writes
  if (first === undefined) return []
  const conflicting = others
    .slice(0, maxComparisons)
    .find(
      ({ entry, value }) =>
        entry.id !== first.entry.id &&
        (value === null || value !== first.value) &&
        policiesOverlap(first.entry, entry),
    )
  if (conflicting === undefined) return []
  const objects = [policyRef(first.entry, first.field), policyRef(conflicting.entry, conflicting.field)]
  const evidence = [
    `Policies ${first.entry.policy.name} and ${conflicting.entry.policy.name} both set ${path}.`,
  ]
  return [{ id: 'mutation-two-writers', objects, evidence, discriminator: path }]
}

// Match conditions may be mutually exclusive, so two policies that both have them are not reported.
function policiesOverlap(a: PolicyEntry, b: PolicyEntry): boolean {
  if (a.policy.matchConditions.length > 0 && b.policy.matchConditions.length > 0) return false
  return a.policy.match.rules.some(left => b.policy.match.rules.some(right => rulesOverlap(left, right)))
}

/** Limits pairwise comparisons. Real clusters have only a few reinvoked webhooks. */
const maxComparisons = 300

function checkMutualReinvocation(input: CheckInput): readonly FindingDraft[] {
  const reinvoked = input.webhooks.webhooks
    .filter(({ webhook }) => webhook.phase === 'mutating' && webhook.reinvocationPolicy?.value === 'IfNeeded')
    .slice(0, maxComparisons)
  const ungrouped = new Set(reinvoked)
  const groups: WebhookEntry[][] = []
  for (const entry of reinvoked) {
    if (!ungrouped.delete(entry)) continue
    const overlapping = [entry, ...[...ungrouped].filter(other => webhooksOverlap(input, entry, other))]
    for (const other of overlapping) ungrouped.delete(other)
    if (overlapping.length > 1) groups.push(overlapping)
  }
  return groups.map(group => ({
    id: 'reinvocation-mutual',
    objects: group.slice(0, 20).map(item => webhookRef(item, 'reinvocationPolicy')),
    evidence: [
      `These webhooks match the same requests and use reinvocationPolicy IfNeeded: ${group
        .slice(0, 8)
        .map(({ webhook }) => webhook.name)
        .join(', ')}.`,
    ],
  }))
}

function webhooksOverlap(input: CheckInput, a: WebhookEntry, b: WebhookEntry): boolean {
  const hasOverlap = a.webhook.rules.some(left => b.webhook.rules.some(right => rulesOverlap(left, right)))
  if (!hasOverlap) return false
  const objectSelectors = [a, b].map(({ webhook }) => webhook.objectSelector)
  // If both have an objectSelector, it is unknown whether any object matches both.
  if (objectSelectors.every(item => !isEmptySelector(item))) return false
  const namespaces = input.sources.namespaces.state === 'known' ? itemsOf(input.sources.namespaces) : []
  const selectors = [a, b].map(({ webhook }) => webhook.namespaceSelector)
  if (namespaces.length === 0) return selectors.some(isEmptySelector)
  return namespaces.some(item =>
    selectors.every(selector => selectorMatches(selector, identityOf(item).labels) === true),
  )
}
