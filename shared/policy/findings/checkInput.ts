import type { EngineState } from '#shared/admission/engines/model.ts'
import type { FindingId, ScanFindingId } from '#shared/admission/findings/ids.ts'
import { checkTexts } from '#shared/admission/findings/texts/index.ts'
import type {
  Finding,
  FindingObject,
  FindingSeverity,
  FixOperation,
} from '#shared/admission/findings/types.ts'
import { getWebhookHealth, type HealthSources } from '#shared/admission/health/health.ts'
import type { WebhookHealth } from '#shared/admission/health/types.ts'
import {
  type BindingEntry,
  buildPolicyInventorySteps,
  type PolicyEntry,
  type PolicyInventory,
  type PolicySnapshot,
} from '#shared/admission/inventory/policyInventory.ts'
import {
  buildWebhookInventorySteps,
  type WebhookEntry,
  type WebhookInputs,
  type WebhookInventory,
} from '#shared/admission/inventory/webhookInventory.ts'
import { policyKind } from '#shared/admission/model/policies.ts'
import { webhookKind } from '#shared/admission/model/webhooks.ts'
import { mapSteps, type Steps } from '#shared/async/index.ts'
import {
  identityOf,
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type ObjectRef,
} from '#shared/kube/index.ts'
import { createFixDiff, createObjectDiff } from './change.ts'
import type { ExpressionProvider } from './expressions.ts'
import type { SampleRun } from './sampleEvaluator.ts'

/** The cluster data for checks. Unreadable data produces no findings and is never reported as missing. */
export interface FindingSources extends WebhookInputs, PolicySnapshot, HealthSources {
  /** The server's minor version. */
  readonly minor: number
  /** Must include each CRD's conversion settings. */
  readonly crds: ObjectListState
  /** Loads one full CRD, if `crds` omits the schemas. */
  readonly loadCrd?: (name: string) => ObjectListState
  readonly apiServices: ObjectListState
  /** Absent if Kyverno and Gatekeeper are not checked. */
  readonly engines?: EngineState
  /** The copies from Enforce and Add exception that no longer match their originals. */
  readonly outdatedCopies?: readonly KubeObject[]
  readonly expressions: ExpressionProvider
  /** The results of evaluating expressions against existing objects. */
  readonly sampleRuns: readonly SampleRun[]
}

/** The inventories that every check receives, and their source objects. */
export interface CheckInput {
  readonly sources: FindingSources
  readonly webhooks: WebhookInventory
  readonly policies: PolicyInventory
  /** In the order of `webhooks`. */
  readonly health: readonly WebhookHealth[]
  /** Returns the raw webhook configuration, policy or binding. */
  readonly getObject: (kind: string, name: string) => KubeObject | null
  readonly policyOf: (binding: BindingEntry) => PolicyEntry | null
  readonly bindingsOf: (policy: PolicyEntry) => readonly BindingEntry[]
}

/** A finding as a check returns it. Omitted fields default to the check's standard text. */
export interface FindingDraft {
  readonly id: FindingId | ScanFindingId
  readonly objects: readonly FindingObject[]
  readonly evidence: readonly string[]
  readonly severity?: FindingSeverity
  readonly title?: string
  readonly impact?: string
  readonly fix?: string
  /** A suggested patch for the first object. `target` is that object's content. */
  readonly change?: { readonly target: KubeObject | null; readonly operations: readonly FixOperation[] }
  /** A missing object to create as the fix. */
  readonly create?: KubeObject
  /** Distinguishes findings with the same check and object. */
  readonly discriminator?: string
}

export type Check = (input: CheckInput) => readonly FindingDraft[]

export function* buildCheckInput(sources: FindingSources): Steps<CheckInput> {
  const webhooks = yield* buildWebhookInventorySteps(sources)
  const policies = yield* buildPolicyInventorySteps(sources)
  const objectsByKey = new Map<string, KubeObject>()
  const groups = [sources.configurations, sources.policies, sources.bindings]
  for (const result of groups.flatMap(group => Object.values<ObjectListState>(group))) {
    for (const object of itemsOf(result))
      objectsByKey.set(`${object.kind}/${identityOf(object).name}`, object)
  }
  const policiesById = new Map(policies.policies.map(entry => [entry.id, entry]))
  const webhooksByName = Map.groupBy(webhooks.webhooks, entry => entry.webhook.name)
  const bindingsByPolicy = Map.groupBy(policies.bindings, entry => entry.policy)
  return {
    sources,
    webhooks,
    policies,
    health: yield* mapSteps(webhooks.webhooks, entry =>
      getWebhookHealth(entry, webhooksByName.get(entry.webhook.name) ?? [], sources),
    ),
    getObject: (kind, name) => objectsByKey.get(`${kind}/${name}`) ?? null,
    policyOf: binding => (binding.policy === null ? null : (policiesById.get(binding.policy) ?? null)),
    bindingsOf: policy => bindingsByPolicy.get(policy.id) ?? [],
  }
}

/** Converts a draft to a finding, using the check's default text for omitted fields. */
export function toFinding(draft: FindingDraft): Finding {
  const texts = checkTexts[draft.id]
  const [first] = draft.objects
  const { change, create } = draft
  const diff =
    create !== undefined
      ? createObjectDiff(create)
      : change === undefined ||
          change.target === null ||
          first === undefined ||
          change.operations.length === 0
        ? null
        : createFixDiff(first, change.target, change.operations)
  return {
    id: draft.id,
    key: getDraftKey(draft),
    severity: draft.severity ?? texts.severity,
    title: draft.title ?? texts.title,
    objects: draft.objects,
    evidence: draft.evidence,
    impact: draft.impact ?? texts.impact,
    fix: { description: draft.fix ?? texts.fix, ...(diff === null ? {} : { diff }) },
    docs: `docs/findings.md#${draft.id}`,
  }
}

/** Returns a key for deduplicating drafts. */
export function getDraftKey({ id, objects, discriminator }: FindingDraft): string {
  return [id, ...objects.slice(0, 1).map(keyOf), discriminator ?? ''].join('|')
}

function keyOf({ kind, ref, field }: FindingObject): string {
  return `${kind}/${ref.namespace}/${ref.name}${field === undefined ? '' : `#${field}`}`
}

/** Returns a reference to a webhook, or to one of its fields, within its configuration. */
export function webhookRef(entry: WebhookEntry, field = ''): FindingObject {
  const { phase, index } = entry.webhook
  const path = `webhooks[${index}]${field === '' ? '' : `.${field}`}`
  return { kind: webhookKind(phase), ref: entry.ref, field: path }
}

export function policyRef(entry: PolicyEntry, field?: string): FindingObject {
  return withField({ kind: policyKind(entry.policy.flavor), ref: entry.ref }, field)
}

export function bindingRef(entry: BindingEntry, field?: string): FindingObject {
  return withField({ kind: `${policyKind(entry.binding.flavor)}Binding`, ref: entry.ref }, field)
}

function withField(object: FindingObject, field: string | undefined): FindingObject {
  return field === undefined ? object : { ...object, field }
}

export function getWebhookConfiguration(input: CheckInput, { webhook }: WebhookEntry): KubeObject | null {
  return input.getObject(webhookKind(webhook.phase), webhook.configuration)
}

export function serviceRef(ref: ObjectRef): FindingObject {
  return { kind: 'Service', ref }
}

/** For example `Webhook a.acme.io in acme`. */
export function webhookLabel({ webhook }: WebhookEntry): string {
  return `Webhook ${webhook.name || `#${webhook.index + 1}`} in ${webhook.configuration}`
}

/** Whether failurePolicy is Fail, which is the default. */
export function failsClosed(entry: WebhookEntry): boolean {
  return entry.webhook.failurePolicy.value !== 'Ignore'
}
