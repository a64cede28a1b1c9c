import type { EntryFinding, FindingObject, FixOperation } from '#shared/admission/findings/types.ts'
import type { BindingEntry, PolicyEntry } from '#shared/admission/inventory/policyInventory.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { parseTypeWarning } from '#shared/admission/model/typeChecking.ts'
import { serviceOf } from '#shared/admission/model/webhooks.ts'
import { getServicePorts } from '#shared/kinds/index.ts'
import { identityOf, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { pointer, setting } from '../change.ts'
import { excludingNamespaces, firstBinding, withoutOperation } from '../fixes.ts'
import {
  contentOfWebhook,
  type Draft,
  objectOfBinding,
  objectOfPolicy,
  objectOfWebhook,
  type Scene,
  serviceObject,
} from '../scene.ts'

/** Returns null for a check that could not run, which is reported as a note instead. */
export function withObjects(
  { id, severity, title, detail }: EntryFinding,
  objects: readonly FindingObject[],
): Draft | null {
  return id === 'unchecked' ? null : { id, severity, title, objects, evidence: [detail] }
}

/** Adds the objects and the fix to each webhook's findings. */
export function webhookProblems(scene: Scene): readonly Draft[] {
  return chainsOnce(draftsOfWebhooks(scene))
}

/** Merges the identical findings of all webhooks in a slow chain. */
function chainsOnce(drafts: readonly Draft[]): readonly Draft[] {
  const chains = Map.groupBy(
    drafts.filter(({ id }) => id === 'slow-chain'),
    ({ evidence }) => evidence.join(),
  )
  const together = [...chains.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return []
    const objects = [first, ...others].flatMap(each => each.objects).slice(0, mostObjects)
    return [{ ...first, objects }]
  })
  return [...drafts.filter(({ id }) => id !== 'slow-chain'), ...together]
}

/** The maximum number of objects listed in one finding. */
const mostObjects = 20

function draftsOfWebhooks(scene: Scene): readonly Draft[] {
  return scene.webhooks.webhooks.flatMap(entry =>
    entry.problems.flatMap(problem => {
      const draft = withObjects(problem, objectsOfWebhook(entry, problem.id))
      if (draft === null) return []
      const of = contentOfWebhook(scene, entry)
      return [{ ...draft, change: { of, operations: changesOfWebhook(scene, entry, problem.id, of) } }]
    }),
  )
}

const webhookFields: readonly (readonly [RegExp, string])[] = [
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

function objectsOfWebhook(entry: WebhookEntry, id: EntryFinding['id']): readonly FindingObject[] {
  const own = objectOfWebhook(entry, webhookFields.find(([pattern]) => pattern.test(id))?.[1])
  const { service } = entry.path
  return service !== null && /^service-|deadlock/.test(id) ? [own, serviceObject(service.ref)] : [own]
}

function changesOfWebhook(
  scene: Scene,
  entry: WebhookEntry,
  id: EntryFinding['id'],
  content: KubeObject | null,
): readonly FixOperation[] {
  const at = ['webhooks', entry.webhook.index]
  switch (id) {
    case 'webhook-deadlock':
    case 'blocks-own-namespace': {
      const namespace = serviceOf(entry.webhook)?.namespace ?? ''
      return excludingNamespaces(content, [...at, 'namespaceSelector'], [namespace])
    }
    case 'slow-chain':
      return entry.webhook.timeoutSeconds.value > 5 ? [setting(content, [...at, 'timeoutSeconds'], 5)] : []
    case 'blocks-dry-run':
      return [setting(content, [...at, 'sideEffects'], 'NoneOnDryRun')]
    case 'review-versions':
      return [setting(content, [...at, 'admissionReviewVersions'], ['v1'])]
    case 'service-port-missing': {
      const port = onlyPort(scene, entry)
      return port === null ? [] : [setting(content, [...at, 'clientConfig', 'service', 'port'], port)]
    }
    default:
      return []
  }
}

// Returns the Service's port if it has exactly one.
function onlyPort(scene: Scene, entry: WebhookEntry): number | null {
  const target = serviceOf(entry.webhook)
  if (target === null) return null
  const service = itemsOf(scene.sources.services(target.namespace)).find(
    object => identityOf(object).name === target.name && identityOf(object).namespace === target.namespace,
  )
  const ports = service === undefined ? [] : getServicePorts(service)
  return ports.length === 1 ? (ports[0]?.port ?? null) : null
}

/** Adds the objects and the fix to the findings of each policy and binding. */
export function policyProblems(scene: Scene): readonly Draft[] {
  return [
    ...scene.policies.policies.flatMap(entry => problemsOfEntry(scene, entry)),
    ...scene.policies.bindings.flatMap(entry => problemsOfBinding(scene, entry)),
  ]
}

function problemsOfEntry(scene: Scene, entry: PolicyEntry): readonly Draft[] {
  const object = objectOfPolicy(entry)
  const of = scene.content(object.kind, entry.policy.name)
  return entry.problems.flatMap(problem => {
    const draft = withObjects(problem, [object])
    if (draft === null) return []
    if (problem.id === 'policy-not-bound' && of !== null) return [{ ...draft, create: firstBinding(of) }]
    if (problem.id === 'type-warnings')
      return [{ ...draft, evidence: [...draft.evidence, ...complaints(entry)] }]
    if (problem.id !== 'object-null-on-delete') return [draft]
    const rules = ['spec', 'matchConstraints', 'resourceRules']
    return [{ ...draft, change: { of, operations: withoutOperation(of, rules, 'DELETE') } }]
  })
}

const mostComplaints = 5

function complaints({ policy }: PolicyEntry): readonly string[] {
  if (policy.typeChecking.state !== 'warnings') return []
  const said = policy.typeChecking.warnings.flatMap(warning =>
    parseTypeWarning(warning).map(
      ({ message, kinds }) =>
        `${warning.fieldRef}: ${message}${kinds.length > 0 ? ` (${kinds.join(', ')})` : ''}`,
    ),
  )
  return [...new Set(said)].slice(0, mostComplaints)
}

function problemsOfBinding(scene: Scene, entry: BindingEntry): readonly Draft[] {
  const object = objectOfBinding(entry)
  const of = scene.content(object.kind, entry.binding.name)
  const policy = scene.policyOf(entry)
  const objects = policy === null ? [object] : [object, objectOfPolicy(policy)]
  return entry.problems.flatMap(problem => {
    const draft = withObjects(problem, objects)
    return draft === null ? [] : [{ ...draft, change: { of, operations: changesOfBinding(problem.id, of) } }]
  })
}

function changesOfBinding(id: EntryFinding['id'], content: KubeObject | null): readonly FixOperation[] {
  switch (id) {
    case 'parameter-action-unset':
      return [setting(content, ['spec', 'paramRef', 'parameterNotFoundAction'], 'Allow')]
    case 'parameter-ignored':
      return [{ op: 'remove', path: pointer('spec', 'paramRef') }]
    default:
      return []
  }
}

/** Returns deduplicated notes for the checks that could not run. */
export function unknowns(scene: Scene): readonly string[] {
  const entries = [...scene.webhooks.webhooks, ...scene.policies.policies, ...scene.policies.bindings]
  const said = entries.flatMap(entry =>
    entry.problems
      .filter(({ id }) => id === 'unchecked')
      .map(({ title, detail }) => `${entry.ref.name}: ${title}. ${detail}`.trim()),
  )
  return [...new Set(said)]
}
