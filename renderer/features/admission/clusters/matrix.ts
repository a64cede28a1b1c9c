import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Policy } from '#shared/admission/model/policies.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import type { PolicyInventory, WebhookInventory } from '#shared/ipc/index.ts'
import { type ContextId, compareNames, type ObjectRef, type SourceLoadState } from '#shared/kube/index.ts'
import { actionsOf } from '#shared/policy/catalog/catalog.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'

/** The admission configuration of one context. Each inventory is null until it has loaded. */
export interface ComparedCluster {
  readonly context: ContextId
  readonly policies: PolicyInventory | null
  readonly webhooks: WebhookInventory | null
  /** The source of Kyverno's and Gatekeeper's policies. */
  readonly catalog?: PolicyCatalog | null
}

type NativeRowKind = 'validatingPolicy' | 'mutatingPolicy' | 'mutatingWebhook' | 'validatingWebhook'
export type RowKind = NativeRowKind | 'kyverno' | 'gatekeeper'

/** In display order. */
export const rowKinds: readonly RowKind[] = [
  'mutatingPolicy',
  'mutatingWebhook',
  'validatingPolicy',
  'validatingWebhook',
  'kyverno',
  'gatekeeper',
]

/** The comparable properties of a policy or webhook in one context. */
interface Fingerprint {
  readonly ref: ObjectRef
  readonly related?: ComparisonCell['related']
  readonly hasParameters?: boolean
  /** Values that are displayed individually. */
  readonly fields: Readonly<Record<string, string>>
  /** All other fields, keyed by label and serialized for comparison only. */
  readonly digests: Readonly<Record<string, string>>
}

export type CellState =
  | 'loading'
  | 'unreadable'
  | 'notInSnapshot'
  | 'absent'
  | 'reference'
  | 'same'
  | 'different'

export interface ComparisonCell {
  readonly context: ContextId
  readonly state: CellState
  /** Null if the object is missing or could not be loaded. */
  readonly ref: ObjectRef | null
  /** The policy's bindings, constraints and exceptions. Undefined if they could not all be listed. */
  readonly related?: readonly ObjectRef[] | undefined
  /** True if the policy uses parameters. They are not compared, so equal policies may still differ. */
  readonly hasParameters?: boolean | undefined
  /** Values to display, e.g. `Fail`, `Deny`. */
  readonly fields: readonly string[]
  /** Differences from the reference, e.g. `Ignore (reference: Fail)`. */
  readonly differences: readonly string[]
}

/** Identifies a cell by row ID and context. */
export interface SelectedCell {
  readonly row: string
  readonly context: ContextId
}

export interface ComparisonRow {
  readonly id: string
  readonly kind: RowKind
  readonly name: string
  /** The name of the webhook's configuration. Empty for policies. */
  readonly configuration: string
  readonly cells: readonly ComparisonCell[]
  /** True if the object differs or is missing in any context. */
  readonly hasDifferences: boolean
}

interface RowData {
  readonly kind: RowKind
  readonly name: string
  readonly configuration: string
  /** The kind of a Kyverno or Gatekeeper policy, such as `ClusterPolicy`. */
  readonly engineKind?: string
  readonly fingerprints: Map<ContextId, Fingerprint>
}

/** Builds one row per policy or webhook. The reference is the first context that has the object. */
export function compareClusters(clusters: readonly ComparedCluster[]): readonly ComparisonRow[] {
  const rowsById = new Map<string, RowData>()
  const addEntry = (context: ContextId, rowData: Omit<RowData, 'fingerprints'>, fingerprint: Fingerprint) => {
    const id = `${rowData.kind} ${rowData.configuration} ${rowData.name}`
    const row = rowsById.get(id) ?? { ...rowData, fingerprints: new Map() }
    row.fingerprints.set(context, fingerprint)
    rowsById.set(id, row)
  }
  // Skip admission policies that Kyverno or Gatekeeper generated, because their source policies are compared.
  const generatedIds = new Set(
    clusters
      .flatMap(({ catalog }) => catalog?.policies ?? [])
      .flatMap(({ aliases = [] }) => aliases.slice(0, 1)),
  )
  for (const { context, policies, webhooks, catalog } of clusters) {
    for (const entry of policies?.policies ?? [])
      if (!generatedIds.has(entry.id))
        addEntry(context, identifyPolicy(entry), fingerprintPolicy(entry, policies))
    for (const policy of catalog?.policies ?? []) {
      const { ref, digests } = policy
      if (ref === null || digests === undefined) continue
      const action = digests.constraints === '' ? 'unknown' : actionsOf(policy).join(', ')
      const fingerprint = { ref, related: getRelatedRefs(policy), fields: { action }, digests }
      addEntry(context, identifyEnginePolicy(policy), fingerprint)
    }
    for (const entry of webhooks?.webhooks ?? [])
      addEntry(context, identifyWebhook(entry), fingerprintWebhook(entry))
  }
  const rows = [...rowsById].map(([id, rowData]) => buildRow(id, rowData, clusters))
  return rows.sort(
    (a, b) =>
      rowKinds.indexOf(a.kind) - rowKinds.indexOf(b.kind) ||
      compareNames(a.configuration, b.configuration) ||
      compareNames(a.name, b.name),
  )
}

function buildRow(
  id: string,
  { kind, name, configuration, engineKind = '', fingerprints }: RowData,
  clusters: readonly ComparedCluster[],
): ComparisonRow {
  const referenceContext = clusters.find(({ context }) => fingerprints.has(context))?.context
  const referenceFingerprint = referenceContext === undefined ? undefined : fingerprints.get(referenceContext)
  const cells = clusters.map((cluster): ComparisonCell => {
    const { context } = cluster
    const fingerprint = fingerprints.get(context)
    if (fingerprint === undefined) {
      const state = getMissingState(cluster, kind, engineKind)
      return { context, state, ref: null, fields: [], differences: [] }
    }
    const differences =
      context === referenceContext || referenceFingerprint === undefined
        ? []
        : findDifferences(fingerprint, referenceFingerprint)
    const state = context === referenceContext ? 'reference' : differences.length === 0 ? 'same' : 'different'
    const displayValues = Object.values(fingerprint.fields).filter(value => value !== '')
    const { ref, related, hasParameters } = fingerprint
    return { context, state, ref, related, hasParameters, fields: displayValues, differences }
  })
  const hasDifferences = cells.some(({ state }) => state === 'absent' || state === 'different')
  return { id, kind, name, configuration, cells, hasDifferences }
}

const nativeKinds: Readonly<Record<NativeRowKind, string>> = {
  validatingPolicy: 'ValidatingAdmissionPolicy',
  mutatingPolicy: 'MutatingAdmissionPolicy',
  mutatingWebhook: 'MutatingWebhookConfiguration',
  validatingWebhook: 'ValidatingWebhookConfiguration',
}

/** An object is reported as absent only if its kind was listed completely. */
function getMissingState(
  { policies, webhooks, catalog = null }: ComparedCluster,
  kind: RowKind,
  engineKind: string,
): CellState {
  const isEngine = kind === 'kyverno' || kind === 'gatekeeper'
  const inventory = isEngine ? catalog : kind.endsWith('Policy') ? policies : webhooks
  if (inventory === null) return 'loading'
  const source = findSource(inventory.sources, isEngine ? engineKind : nativeKinds[kind])
  if (isEngine && source === undefined && catalog?.isPartial) return 'notInSnapshot'
  if (source?.state === 'loading') return 'loading'
  if (source?.state !== 'unreadable') return 'absent'
  return isNotInSnapshot(source.error) ? 'notInSnapshot' : 'unreadable'
}

function findSource(sources: readonly SourceLoadState[], kind: string): SourceLoadState | undefined {
  return sources.find(source => source.kind === kind)
}

function identifyPolicy({ policy }: PolicyEntry): Omit<RowData, 'fingerprints'> {
  const kind = policy.flavor === 'mutating' ? 'mutatingPolicy' : 'validatingPolicy'
  return { kind, name: policy.name, configuration: '' }
}

function identifyEnginePolicy({ id, engine, kind }: CatalogPolicy): Omit<RowData, 'fingerprints'> {
  const rowKind = engine === 'Kyverno' ? 'kyverno' : 'gatekeeper'
  return { kind: rowKind, name: id, configuration: '', engineKind: kind }
}

function getRelatedRefs({ bindings, related = [], digests }: CatalogPolicy): ComparisonCell['related'] {
  if (digests?.constraints === '' || digests?.exceptions === '') return undefined
  return [...bindings, ...related.filter(({ role }) => role === 'Exception')].flatMap(({ ref }) => ref ?? [])
}

function identifyWebhook({ webhook }: WebhookEntry): Omit<RowData, 'fingerprints'> {
  const kind = webhook.phase === 'mutating' ? 'mutatingWebhook' : 'validatingWebhook'
  return { kind, name: webhook.name, configuration: webhook.configuration }
}

function fingerprintPolicy(
  { policy, ref, bindings }: PolicyEntry,
  inventory: PolicyInventory | null,
): Fingerprint {
  const policyBindings = (inventory?.bindings ?? []).filter(({ id }) => bindings.includes(id))
  const bindingKind = `${nativeKinds[policy.flavor === 'mutating' ? 'mutatingPolicy' : 'validatingPolicy']}Binding`
  const isUnreadable = findSource(inventory?.sources ?? [], bindingKind)?.state === 'unreadable'
  return {
    ref,
    related: isUnreadable ? undefined : policyBindings.map(binding => binding.ref),
    hasParameters: Boolean(policy.paramKind),
    fields: {
      failure: policy.failurePolicy.value,
      bound: isUnreadable ? 'bindings unknown' : policyBindings.length === 0 ? 'not bound' : '',
      action: formatActions(policy, policyBindings),
      version: formatVersion(policy.apiVersion),
    },
    digests: {
      expressions: serialize([policy.validations, policy.mutations, policy.auditAnnotations]),
      variables: serialize(policy.variables),
      'match conditions': serialize(policy.matchConditions),
      'match constraints': serialize(policy.match),
      parameter: serialize(policy.paramKind),
      'reinvocation policy': serialize(policy.reinvocationPolicy),
      bindings:
        isUnreadable || policyBindings.length === 0
          ? ''
          : serialize(policyBindings.map(serializeBinding).sort()),
    },
  }
}

function formatActions({ flavor }: Policy, bindings: readonly BindingEntry[]): string {
  if (flavor === 'mutating') return ''
  const actions = new Set(bindings.flatMap(({ binding }) => binding.validationActions))
  return [...actions].sort().join(', ')
}

/** Serializes a binding's scope and parameter. Actions are compared separately. */
function serializeBinding({ binding: { match, paramRef } }: BindingEntry): string {
  return serialize([match, paramRef])
}

function fingerprintWebhook({ webhook, ref }: WebhookEntry): Fingerprint {
  return {
    ref,
    related: [],
    fields: {
      failure: webhook.failurePolicy.value,
      timeout: `${webhook.timeoutSeconds.value} s`,
      version: formatVersion(webhook.apiVersion),
    },
    digests: {
      rules: serialize(webhook.rules),
      'namespace selector': serialize(webhook.namespaceSelector),
      'object selector': serialize(webhook.objectSelector),
      'match conditions': serialize(webhook.matchConditions),
      'match policy': serialize(webhook.matchPolicy),
      'side effects': serialize(webhook.sideEffects),
      'reinvocation policy': serialize(webhook.reinvocationPolicy),
      'review versions': serialize(webhook.reviewVersions),
      // CA bundles are specific to each cluster, so they are not compared.
      'client config': serialize(webhook.client),
    },
  }
}

function formatVersion(apiVersion: string): string {
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1)
  return version === 'v1' ? '' : version
}

/** Serializes a value so that defaulted and explicit settings compare as equal. */
function serialize(value: unknown): string {
  return JSON.stringify(value, (key, inner: unknown) => (key === 'isExplicit' ? undefined : inner)) ?? ''
}

function findDifferences(current: Fingerprint, referenceFingerprint: Fingerprint): readonly string[] {
  const differences = Object.keys(current.fields).flatMap(key => {
    const [value = '', referenceValue = ''] = [current.fields[key], referenceFingerprint.fields[key]]
    return value === referenceValue ? [] : [formatDifference(key, value, referenceValue)]
  })
  const changedFields = Object.keys(current.digests).filter(key => {
    // Empty means that the policy is unbound or the objects could not be listed.
    const isEmpty = current.digests[key] === '' || referenceFingerprint.digests[key] === ''
    if (isEmpty && ['bindings', 'constraints', 'exceptions'].includes(key)) return false
    return current.digests[key] !== referenceFingerprint.digests[key]
  })
  return changedFields.length === 0 ? differences : [...differences, `different ${changedFields.join(', ')}`]
}

function formatDifference(key: string, value: string, referenceValue: string): string {
  if (key === 'bound') return value === '' ? `bound (reference: ${referenceValue})` : value
  if (key === 'version') return `${value || 'v1'} (reference: ${referenceValue || 'v1'})`
  return `${value || 'none'} (reference: ${referenceValue || 'none'})`
}

export interface ComparisonFilter {
  readonly text: string
  readonly onlyDifferences: boolean
}

export function filterComparisonRows(
  rows: readonly ComparisonRow[],
  { text, onlyDifferences }: ComparisonFilter,
): readonly ComparisonRow[] {
  const query = text.trim().toLowerCase()
  return rows.filter(
    ({ name, configuration, hasDifferences }) =>
      (hasDifferences || !onlyDifferences) && `${configuration} ${name}`.toLowerCase().includes(query),
  )
}
