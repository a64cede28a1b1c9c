import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import type { Policy } from '#shared/admission/model/policies.ts'
import { isNotInDump } from '#shared/errors/index.ts'
import type { PolicyInventory, WebhookInventory } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef, SourceNote } from '#shared/kube/index.ts'
import { actionsOf as catalogActions } from '#shared/policy/catalog/catalog.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'

/** The admission configuration of one context. Each inventory is null until it has loaded. */
export interface FleetMember {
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
interface Standing {
  readonly ref: ObjectRef
  readonly related?: FleetCell['related']
  readonly hasParameters?: boolean
  /** Values that are displayed individually. */
  readonly facts: Readonly<Record<string, string>>
  /** All other fields, keyed by label and serialized for comparison only. */
  readonly parts: Readonly<Record<string, string>>
}

export type CellState = 'reading' | 'unreadable' | 'notInDump' | 'absent' | 'reference' | 'same' | 'different'

export interface FleetCell {
  readonly context: ContextId
  readonly state: CellState
  /** Null if the object is missing or could not be loaded. */
  readonly ref: ObjectRef | null
  /** The policy's bindings, constraints and exceptions. Undefined if they could not all be listed. */
  readonly related?: readonly ObjectRef[] | undefined
  /** The content of parameters is not compared, so an equal policy can still decide differently. */
  readonly hasParameters?: boolean | undefined
  /** Values to display, e.g. `Fail`, `Deny`. */
  readonly facts: readonly string[]
  /** Differences from the reference, e.g. `Ignore (reference: Fail)`. */
  readonly differences: readonly string[]
}

/** Identifies a cell by row ID and context. */
export interface ChosenCell {
  readonly row: string
  readonly context: ContextId
}

export interface FleetRow {
  readonly id: string
  readonly kind: RowKind
  readonly name: string
  /** The name of the webhook's configuration. Empty for policies. */
  readonly configuration: string
  readonly cells: readonly FleetCell[]
  /** True if the object differs or is missing in any context. */
  readonly isUneven: boolean
}

interface Place {
  readonly kind: RowKind
  readonly name: string
  readonly configuration: string
  /** The Kubernetes kind of an engine's policy. */
  readonly engineKind?: string
  readonly standings: Map<ContextId, Standing>
}

/** Builds one row per policy or webhook. The reference is the first context that has the object. */
export function fleetMatrix(members: readonly FleetMember[]): readonly FleetRow[] {
  const places = new Map<string, Place>()
  const put = (context: ContextId, place: Omit<Place, 'standings'>, standing: Standing) => {
    const id = `${place.kind} ${place.configuration} ${place.name}`
    const known = places.get(id) ?? { ...place, standings: new Map() }
    known.standings.set(context, standing)
    places.set(id, known)
  }
  // A generated native policy is compared through its source.
  const generated = new Set(
    members
      .flatMap(({ catalog }) => catalog?.policies ?? [])
      .flatMap(({ aliases = [] }) => aliases.slice(0, 1)),
  )
  for (const { context, policies, webhooks, catalog } of members) {
    for (const entry of policies?.policies ?? [])
      if (!generated.has(entry.id)) put(context, placeOfPolicy(entry), standingOfPolicy(entry, policies))
    for (const policy of catalog?.policies ?? []) {
      const { ref, digests } = policy
      if (ref === null || digests === undefined) continue
      const action = digests.constraints === '' ? 'unknown' : catalogActions(policy).join(', ')
      put(context, placeOfEnginePolicy(policy), {
        ref,
        related: relatedOf(policy),
        facts: { action },
        parts: digests,
      })
    }
    for (const entry of webhooks?.webhooks ?? [])
      put(context, placeOfWebhook(entry), standingOfWebhook(entry))
  }
  const rows = [...places].map(([id, place]) => rowOf(id, place, members))
  return rows.sort(
    (one, other) =>
      rowKinds.indexOf(one.kind) - rowKinds.indexOf(other.kind) ||
      compareText(one.configuration, other.configuration) ||
      compareText(one.name, other.name),
  )
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0
}

function rowOf(
  id: string,
  { kind, name, configuration, engineKind = '', standings }: Place,
  members: readonly FleetMember[],
): FleetRow {
  const reference = members.find(({ context }) => standings.has(context))?.context
  const origin = reference === undefined ? undefined : standings.get(reference)
  const cells = members.map((member): FleetCell => {
    const { context } = member
    const own = standings.get(context)
    if (own === undefined)
      return { context, state: absence(member, kind, engineKind), ref: null, facts: [], differences: [] }
    const differences = context === reference || origin === undefined ? [] : differencesOf(own, origin)
    const state = context === reference ? 'reference' : differences.length === 0 ? 'same' : 'different'
    const facts = Object.values(own.facts).filter(fact => fact !== '')
    return {
      context,
      state,
      ref: own.ref,
      related: own.related,
      hasParameters: own.hasParameters,
      facts,
      differences,
    }
  })
  const isUneven = cells.some(({ state }) => state === 'absent' || state === 'different')
  return { id, kind, name, configuration, cells, isUneven }
}

const sourceKinds: Readonly<Record<NativeRowKind, string>> = {
  validatingPolicy: 'ValidatingAdmissionPolicy',
  mutatingPolicy: 'MutatingAdmissionPolicy',
  mutatingWebhook: 'MutatingWebhookConfiguration',
  validatingWebhook: 'ValidatingWebhookConfiguration',
}

/** An object is reported as absent only if its kind was listed completely. */
function absence(
  { policies, webhooks, catalog = null }: FleetMember,
  kind: RowKind,
  engineKind: string,
): CellState {
  const isEngine = kind === 'kyverno' || kind === 'gatekeeper'
  const inventory = isEngine ? catalog : kind.endsWith('Policy') ? policies : webhooks
  if (inventory === null) return 'reading'
  const source = sourceOf(inventory.sources, isEngine ? engineKind : sourceKinds[kind])
  if (isEngine && source === undefined && catalog?.isPartial) return 'notInDump'
  if (source?.state === 'loading') return 'reading'
  if (source?.state !== 'unreadable') return 'absent'
  return isNotInDump(source.error) ? 'notInDump' : 'unreadable'
}

function sourceOf(sources: readonly SourceNote[], kind: string): SourceNote | undefined {
  return sources.find(source => source.kind === kind)
}

function placeOfPolicy({ policy }: PolicyEntry): Omit<Place, 'standings'> {
  const kind = policy.flavour === 'mutating' ? 'mutatingPolicy' : 'validatingPolicy'
  return { kind, name: policy.name, configuration: '' }
}

function placeOfEnginePolicy({ id, engine, kind }: CatalogPolicy): Omit<Place, 'standings'> {
  return {
    kind: engine === 'Kyverno' ? 'kyverno' : 'gatekeeper',
    name: id,
    configuration: '',
    engineKind: kind,
  }
}

function relatedOf({ bindings, related = [], digests }: CatalogPolicy): FleetCell['related'] {
  if (digests?.constraints === '' || digests?.exceptions === '') return undefined
  return [...bindings, ...related.filter(({ role }) => role === 'Exception')].flatMap(({ ref }) => ref ?? [])
}

function placeOfWebhook({ webhook }: WebhookEntry): Omit<Place, 'standings'> {
  const kind = webhook.phase === 'mutating' ? 'mutatingWebhook' : 'validatingWebhook'
  return { kind, name: webhook.name, configuration: webhook.configuration }
}

function standingOfPolicy(
  { policy, ref, bindings }: PolicyEntry,
  inventory: PolicyInventory | null,
): Standing {
  const own = (inventory?.bindings ?? []).filter(({ id }) => bindings.includes(id))
  const bindingKind = `${sourceKinds[policy.flavour === 'mutating' ? 'mutatingPolicy' : 'validatingPolicy']}Binding`
  const isUnreadable = sourceOf(inventory?.sources ?? [], bindingKind)?.state === 'unreadable'
  return {
    ref,
    related: isUnreadable ? undefined : own.map(binding => binding.ref),
    hasParameters: Boolean(policy.paramKind),
    facts: {
      failure: policy.failurePolicy.value,
      bound: isUnreadable ? 'bindings unknown' : own.length === 0 ? 'not bound' : '',
      action: actionsOf(policy, own),
      version: versionOf(policy.apiVersion),
    },
    parts: {
      expressions: textOf([policy.validations, policy.mutations, policy.auditAnnotations]),
      variables: textOf(policy.variables),
      'match conditions': textOf(policy.matchConditions),
      'match constraints': textOf(policy.match),
      parameter: textOf(policy.paramKind),
      'reinvocation policy': textOf(policy.reinvocationPolicy),
      bindings: isUnreadable || own.length === 0 ? '' : textOf(own.map(boundAs).sort()),
    },
  }
}

function actionsOf({ flavour }: Policy, bindings: readonly BindingEntry[]): string {
  if (flavour === 'mutating') return ''
  const actions = new Set(bindings.flatMap(({ binding }) => binding.validationActions))
  return [...actions].sort().join(', ')
}

/** Serializes a binding's scope and parameter. Actions are compared separately. */
function boundAs({ binding: { match, paramRef } }: BindingEntry): string {
  return textOf([match, paramRef])
}

function standingOfWebhook({ webhook, ref }: WebhookEntry): Standing {
  return {
    ref,
    related: [],
    facts: {
      failure: webhook.failurePolicy.value,
      timeout: `${webhook.timeoutSeconds.value} s`,
      version: versionOf(webhook.apiVersion),
    },
    parts: {
      rules: textOf(webhook.rules),
      'namespace selector': textOf(webhook.namespaceSelector),
      'object selector': textOf(webhook.objectSelector),
      'match conditions': textOf(webhook.matchConditions),
      'match policy': textOf(webhook.matchPolicy),
      'side effects': textOf(webhook.sideEffects),
      'reinvocation policy': textOf(webhook.reinvocationPolicy),
      'review versions': textOf(webhook.reviewVersions),
      // CA bundles are specific to each cluster, so they are not compared.
      'client config': textOf(webhook.client),
    },
  }
}

function versionOf(apiVersion: string): string {
  const version = apiVersion.slice(apiVersion.indexOf('/') + 1)
  return version === 'v1' ? '' : version
}

/** Serializes a value so that defaulted and explicit settings compare as equal. */
function textOf(value: unknown): string {
  return JSON.stringify(value, (key, inner: unknown) => (key === 'given' ? undefined : inner)) ?? ''
}

function differencesOf(own: Standing, origin: Standing): readonly string[] {
  const told = Object.keys(own.facts).flatMap(key => {
    const [here = '', there = ''] = [own.facts[key], origin.facts[key]]
    return here === there ? [] : [factWords(key, here, there)]
  })
  const others = Object.keys(own.parts).filter(key => {
    // An unbound policy is reported separately.
    if (
      ['bindings', 'constraints', 'exceptions'].includes(key) &&
      (own.parts[key] === '' || origin.parts[key] === '')
    )
      return false
    return own.parts[key] !== origin.parts[key]
  })
  return others.length === 0 ? told : [...told, `different ${others.join(', ')}`]
}

function factWords(key: string, here: string, there: string): string {
  if (key === 'bound') return here === '' ? `bound (reference: ${there})` : here
  if (key === 'version') return `${here || 'v1'} (reference: ${there || 'v1'})`
  return `${here || 'none'} (reference: ${there || 'none'})`
}

export interface FleetFilter {
  readonly text: string
  readonly onlyUneven: boolean
}

export function shownRows(rows: readonly FleetRow[], { text, onlyUneven }: FleetFilter): readonly FleetRow[] {
  const wanted = text.trim().toLowerCase()
  return rows.filter(
    ({ name, configuration, isUneven }) =>
      (isUneven || !onlyUneven) && `${configuration} ${name}`.toLowerCase().includes(wanted),
  )
}
