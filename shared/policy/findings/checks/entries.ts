import type { EntryFinding, FindingObject, FixOperation } from '#shared/admission/findings/types.ts'
import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { parseTypeWarning } from '#shared/admission/model/typeChecking.ts'
import { serviceOf } from '#shared/admission/model/webhooks.ts'
import { getServicePorts } from '#shared/kinds/index.ts'
import { identityOf, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { jsonPointer, setFieldOperation } from '../change.ts'
import {
  bindingRef,
  type CheckInput,
  type FindingDraft,
  getWebhookConfiguration,
  policyRef,
  serviceRef,
  webhookRef,
} from '../checkInput.ts'
import { addNamespaceExclusions, createInitialBinding, removeRuleOperation } from '../fixes.ts'

/** Returns null for a check that could not run, which is reported as a note instead. */
export function toFindingDraft(
  { id, severity, title, detail }: EntryFinding,
  objects: readonly FindingObject[],
): FindingDraft | null {
  return id === 'unchecked' ? null : { id, severity, title, objects, evidence: [detail] }
}

/** Converts each webhook's known problems to findings, adding the affected objects and a suggested fix. */
export function checkWebhookEntries(input: CheckInput): readonly FindingDraft[] {
  return mergeSlowChains(getWebhookDrafts(input))
}

/** Every webhook in a slow chain reports the same `slow-chain` finding, so merge them into one. */
function mergeSlowChains(drafts: readonly FindingDraft[]): readonly FindingDraft[] {
  const chains = Map.groupBy(
    drafts.filter(({ id }) => id === 'slow-chain'),
    ({ evidence }) => evidence.join(),
  )
  const merged = [...chains.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return []
    const objects = [first, ...others].flatMap(draft => draft.objects).slice(0, maxObjects)
    return [{ ...first, objects }]
  })
  return [...drafts.filter(({ id }) => id !== 'slow-chain'), ...merged]
}

/** The maximum number of objects listed in one finding. */
const maxObjects = 20

function getWebhookDrafts(input: CheckInput): readonly FindingDraft[] {
  return input.webhooks.webhooks.flatMap(entry =>
    entry.problems.flatMap(problem => {
      const draft = toFindingDraft(problem, getAffectedObjects(entry, problem.id))
      if (draft === null) return []
      const target = getWebhookConfiguration(input, entry)
      return [
        { ...draft, change: { target, operations: suggestWebhookFix(input, entry, problem.id, target) } },
      ]
    }),
  )
}

const fieldsByFindingId: readonly (readonly [RegExp, string])[] = [
  [/^no-target$/, 'clientConfig'],
  [/^service-port/, 'clientConfig.service.port'],
  [/^service-/, 'clientConfig.service'],
  [/^ca-bundle-/, 'clientConfig.caBundle'],
  [/deadlock|own-namespace/, 'namespaceSelector'],
  [/^slow-chain$/, 'timeoutSeconds'],
  [/dry-run/, 'sideEffects'],
  [/^review-versions$/, 'admissionReviewVersions'],
  [/rules/, 'rules'],
]

function getAffectedObjects(entry: WebhookEntry, id: EntryFinding['id']): readonly FindingObject[] {
  const ref = webhookRef(entry, fieldsByFindingId.find(([pattern]) => pattern.test(id))?.[1])
  const { service } = entry.path
  return service !== null && /^service-|deadlock/.test(id) ? [ref, serviceRef(service.ref)] : [ref]
}

function suggestWebhookFix(
  input: CheckInput,
  entry: WebhookEntry,
  id: EntryFinding['id'],
  target: KubeObject | null,
): readonly FixOperation[] {
  const basePath = ['webhooks', entry.webhook.index]
  switch (id) {
    case 'webhook-deadlock':
    case 'blocks-own-namespace': {
      const namespace = serviceOf(entry.webhook)?.namespace ?? ''
      return addNamespaceExclusions(target, [...basePath, 'namespaceSelector'], [namespace])
    }
    case 'slow-chain':
      return entry.webhook.timeoutSeconds.value > 5
        ? [setFieldOperation(target, [...basePath, 'timeoutSeconds'], 5)]
        : []
    case 'blocks-dry-run':
      return [setFieldOperation(target, [...basePath, 'sideEffects'], 'NoneOnDryRun')]
    case 'review-versions':
      return [setFieldOperation(target, [...basePath, 'admissionReviewVersions'], ['v1'])]
    case 'service-port-missing': {
      const port = findSinglePort(input, entry)
      return port === null
        ? []
        : [setFieldOperation(target, [...basePath, 'clientConfig', 'service', 'port'], port)]
    }
    default:
      return []
  }
}

/** Returns the Service's port if it has exactly one. */
function findSinglePort(input: CheckInput, entry: WebhookEntry): number | null {
  const serviceRef = serviceOf(entry.webhook)
  if (serviceRef === null) return null
  const service = itemsOf(input.sources.services(serviceRef.namespace)).find(
    object =>
      identityOf(object).name === serviceRef.name && identityOf(object).namespace === serviceRef.namespace,
  )
  const ports = service === undefined ? [] : getServicePorts(service)
  return ports.length === 1 ? (ports[0]?.port ?? null) : null
}

/**
 * Converts the known problems of each policy and binding to findings, adding the affected objects and a
 * suggested fix.
 */
export function checkPolicyEntries(input: CheckInput): readonly FindingDraft[] {
  return [
    ...input.policies.policies.flatMap(entry => getPolicyDrafts(input, entry)),
    ...input.policies.bindings.flatMap(entry => getBindingDrafts(input, entry)),
  ]
}

function getPolicyDrafts(input: CheckInput, entry: PolicyEntry): readonly FindingDraft[] {
  const ref = policyRef(entry)
  const target = input.getObject(ref.kind, entry.policy.name)
  return entry.problems.flatMap(problem => {
    const draft = toFindingDraft(problem, [ref])
    if (draft === null) return []
    if (problem.id === 'policy-not-bound' && target !== null)
      return [{ ...draft, create: createInitialBinding(target) }]
    if (problem.id === 'type-warnings')
      return [{ ...draft, evidence: [...draft.evidence, ...formatTypeErrors(entry)] }]
    if (problem.id !== 'object-null-on-delete') return [draft]
    const rulesPath = ['spec', 'matchConstraints', 'resourceRules']
    return [{ ...draft, change: { target, operations: removeRuleOperation(target, rulesPath, 'DELETE') } }]
  })
}

const maxTypeErrors = 5

function formatTypeErrors({ policy }: PolicyEntry): readonly string[] {
  if (policy.typeChecking.state !== 'warnings') return []
  const messages = policy.typeChecking.warnings.flatMap(warning =>
    parseTypeWarning(warning).map(
      ({ message, kinds }) =>
        `${warning.fieldRef}: ${message}${kinds.length > 0 ? ` (${kinds.join(', ')})` : ''}`,
    ),
  )
  return [...new Set(messages)].slice(0, maxTypeErrors)
}

function getBindingDrafts(input: CheckInput, entry: BindingEntry): readonly FindingDraft[] {
  const ref = bindingRef(entry)
  const target = input.getObject(ref.kind, entry.binding.name)
  const policy = input.policyOf(entry)
  const objects = policy === null ? [ref] : [ref, policyRef(policy)]
  return entry.problems.flatMap(problem => {
    const draft = toFindingDraft(problem, objects)
    return draft === null
      ? []
      : [{ ...draft, change: { target, operations: suggestBindingFix(problem.id, target) } }]
  })
}

function suggestBindingFix(id: EntryFinding['id'], target: KubeObject | null): readonly FixOperation[] {
  switch (id) {
    case 'parameter-action-unset':
      return [setFieldOperation(target, ['spec', 'paramRef', 'parameterNotFoundAction'], 'Allow')]
    case 'parameter-ignored':
      return [{ op: 'remove', path: jsonPointer('spec', 'paramRef') }]
    default:
      return []
  }
}

/** Returns deduplicated notes for the checks that could not run. */
export function getUncheckedNotes(input: CheckInput): readonly string[] {
  const entries = [...input.webhooks.webhooks, ...input.policies.policies, ...input.policies.bindings]
  const messages = entries.flatMap(entry =>
    entry.problems
      .filter(({ id }) => id === 'unchecked')
      .map(({ title, detail }) => `${entry.ref.name}: ${title}. ${detail}`.trim()),
  )
  return [...new Set(messages)]
}
