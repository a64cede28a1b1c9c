/** "Try in another cluster": copies a policy or a CRD into a draft, which the target's review then checks. */

import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { formatObjectName } from '#main/features/writes/plan/request.ts'
import {
  conversionClientPath,
  instanceLabelPath,
  toPortableManifest,
} from '#main/features/writes/text/portable.ts'
import { findContextConfigMaps } from '#shared/admission/engines/kyverno/context.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { mapConcurrent, once } from '#shared/async/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { type AppError, appError, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { ContextEntry, HandlersOf } from '#shared/ipc/index.ts'
import { constraintGroup } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  at,
  type ContextId,
  type KubeObject,
  type ObjectRef,
  textAt,
  toObjectKey,
} from '#shared/kube/index.ts'
import type { CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import {
  type IsolatedPart,
  isolateBinding,
  isolateException,
  isolateParameter,
  leaveOut,
  type OtherPolicy,
} from './otherPolicies.ts'
import { describeUnreadParts, findPolicy, getPolicyParts, type PolicyPart } from './policyObjects.ts'
import {
  type CopiedObject,
  describeFailedComparison,
  describeWeakening,
  type StateReader,
} from './weakening.ts'

interface PromotionDependencies {
  readonly contexts: OpenContexts
  readonly readState: <T>(
    context: ContextId,
    signal: AbortSignal,
    read: (cluster: ClusterState) => T,
  ) => Promise<T>
  readonly views: Pick<HandlersOf<'admission'>, 'admission.catalog'>
  readonly openDraft: HandlersOf<'writes'>['writes.openDraft']
  readonly getContextEntry: (context: ContextId) => ContextEntry | null
}

interface Cluster {
  readonly api: ApiClient
  readonly label: string
  readonly signal: AbortSignal
  readonly readState: StateReader
  readCatalog(): Promise<PolicyCatalog>
}

interface Copy {
  /** The policy or CRD comes first. */
  readonly objects: readonly [KubeObject, ...KubeObject[]]
  readonly notes: readonly string[]
}

const concurrency = 8

export function createPromotionHandlers(deps: PromotionDependencies): HandlersOf<'promotion'> {
  const getCluster = (context: ContextId, signal: AbortSignal): Cluster => ({
    api: deps.contexts.get(context),
    label: deps.getContextEntry(context)?.label ?? context,
    signal,
    readState: read => deps.readState(context, signal, read),
    readCatalog: () =>
      waitForSettled(
        notify => deps.views['admission.catalog']({ context }, notify),
        ({ sources }) => sources.every(({ kind, state }) => state !== 'loading' || kind === 'Webhook'),
        signal,
      ),
  })
  return {
    'promotion.openDraft': async ({ context, object, target: targetContext }, signal) => {
      const [source, target] = [getCluster(context, signal), getCluster(targetContext, signal)]
      const copy = object.resource.resource === 'customresourcedefinitions' ? copyCrd : copyPolicy
      const { objects, notes } = await copy(object, source, target)
      const missing = await Promise.all([
        findMissingKinds(objects, target),
        findMissingNamespaces(objects, target),
      ])
      const draft = {
        context: targetContext,
        ref: null,
        title: `${objects[0].metadata.name} from ${source.label}`.slice(0, 300),
        text: objects.map(item => printYaml(toPortableManifest(item))).join('---\n'),
        choices: { name: 'overwrite', fieldValidation: 'Strict', namespace: '' } as const,
        notes: [...new Set([...notes, ...missing.flat(), ...describeInstanceLabels(objects, target)])],
      }
      return deps.openDraft(draft, signal)
    },
  }
}

function describeInstanceLabels(objects: Copy['objects'], { label }: Cluster): readonly string[] {
  return objects
    .flatMap(object => textAt(object, ...instanceLabelPath) || [])
    .map(
      name =>
        `The draft has the label app.kubernetes.io/instance=${name}, which only new objects get. If an Argo CD Application named ${name} manages ${label}, it may prune them. To prevent that, remove the label.`,
    )
}

async function copyCrd(ref: ObjectRef, source: Cluster, target: Cluster): Promise<Copy> {
  const crd = await source.api.get(ref, source.signal)
  const note = `The conversion webhook’s CA bundle is left out. Conversion fails unless ${target.label} has its own CA bundle and runs the webhook.`
  return { objects: [crd], notes: textAt(crd, ...conversionClientPath, 'caBundle') === '' ? [] : [note] }
}

async function copyPolicy(ref: ObjectRef, source: Cluster, target: Cluster): Promise<Copy> {
  const [catalog, targetCatalog] = await Promise.all([source.readCatalog(), target.readCatalog()])
  const policy = findPolicy(catalog, ref)
  const message = `Could not find the policy ${ref.name} in ${source.label}. Check that you can list it.`
  if (!policy?.ref) throw appError('gone', message)
  const object = await source.api.get(policy.ref, source.signal)
  const configMaps = findContextConfigMaps(object).map((ref): PolicyPart => ({ role: 'parameter', ref }))
  const allParts = [...getPolicyParts(policy), ...configMaps]
  const parts = new Map(allParts.map(part => [toObjectKey(part.ref), part]))
  const existing = findPolicy(targetCatalog, policy.ref)
  const getOthers = once(() => readOtherPolicies(targetCatalog, existing, target))
  const results = await mapConcurrent(
    [...parts.values()],
    concurrency,
    async (part): Promise<IsolatedPart & { readonly copied?: CopiedObject }> => {
      const copy = await readPart(part, source)
      if (typeof copy === 'string') return leaveOut(copy)
      const live = await tryGet(part.ref, target)
      if (isAppError(live) && live.body.kind !== 'gone')
        return leaveOut(
          `The ${formatObjectName(part.role, part.ref)} is left out, because it could not be read in ${target.label}. ${live.message}`,
        )
      const replaced = isAppError(live) ? null : live
      const isolate = async (): Promise<IsolatedPart> => {
        if (part.role === 'exception') return isolateException(copy, replaced, object)
        return part.role === 'parameter'
          ? isolateParameter(copy, replaced, await getOthers(), part.ref.resource.resource)
          : isolateBinding(copy, replaced)
      }
      const result = await isolate()
      return result.object === null
        ? result
        : { ...result, copied: { role: part.role, before: replaced, after: result.object } }
    },
  )
  const copiedParts = results.flatMap(({ copied }) => copied ?? [])
  const extras = (existing ? getPolicyParts(existing) : []).filter(part => !parts.has(toObjectKey(part.ref)))
  const extraNames = extras.map(part => formatObjectName(part.role, part.ref))
  const unresolved = policy.bindings.filter(({ parameter }) => parameter?.state === 'missing')
  return {
    objects: [object, ...results.flatMap(result => result.object ?? [])],
    notes: [
      ...(await compareWithTarget(existing?.ref ?? policy.ref, object, copiedParts, target)),
      ...describeUnreadParts(catalog, policy, source.label),
      ...unresolved.map(({ name }) => `Binding ${name} already lacks a parameter in ${source.label}.`),
      ...results.flatMap(result => result.notes),
      ...(existing ? describeUnreadParts(targetCatalog, existing, target.label) : []),
      ...extraNames.map(name => `${target.label} also has the ${name}. This draft does not delete it.`),
    ],
  }
}

async function compareWithTarget(
  ref: ObjectRef,
  after: KubeObject,
  parts: readonly CopiedObject[],
  target: Cluster,
): Promise<readonly string[]> {
  const before = await tryGet(ref, target)
  if (isAppError(before)) return before.body.kind === 'gone' ? [] : [describeFailedComparison(before.message)]
  return describeWeakening(before, [{ role: 'policy', before, after }, ...parts], target.readState)
}

/** Reads the target's other policies that can read other objects. Returns null unless all could be read. */
async function readOtherPolicies(
  catalog: PolicyCatalog,
  own: CatalogPolicy | undefined,
  target: Cluster,
): Promise<readonly OtherPolicy[] | null> {
  if (
    catalog.sources.some(
      ({ kind, state }) =>
        /(Policy(Binding)?|ConstraintTemplate|kyverno\.io|templates\.gatekeeper\.sh)$/.test(kind) &&
        (state === 'unreadable' || state === 'loading'),
    )
  )
    return null
  const candidates = catalog.policies.filter(
    item =>
      item !== own &&
      (item.paramKind ||
        item.kind === 'ConstraintTemplate' ||
        item.ref?.resource.group.endsWith('kyverno.io')),
  )
  const others = await mapConcurrent(candidates, concurrency, async item => {
    const refs = [item, ...item.bindings.filter(({ parameter }) => parameter !== null)].flatMap(
      ({ ref }) => ref ?? [],
    )
    const results = await Promise.all(refs.map(ref => tryGet(ref, target)))
    const [policy, ...bindings] = results.flatMap(result => (isAppError(result) ? [] : [result]))
    return policy === undefined || results.some(isAppError) ? null : { policy, bindings }
  })
  return others.includes(null) ? null : others.filter(other => other !== null)
}

/** Returns the object, or a note that says why it is left out. Never requests a Secret. */
async function readPart({ role, ref }: PolicyPart, source: Cluster): Promise<KubeObject | string> {
  const name = formatObjectName(role, ref)
  if (ref.resource.group === '' && ref.resource.resource === 'secrets')
    return `The ${formatObjectName('Secret', ref)} is left out, because Secrets are never copied. The review uses the target’s own Secret, if it has one.`
  if (name.includes('{{')) return `The ${name} is left out, because its name depends on the request.`
  const result = await tryGet(ref, source)
  return isAppError(result) ? `The ${name} is left out. ${result.message}` : result
}

async function findMissingKinds(objects: Copy['objects'], { api, label }: Cluster): Promise<string[]> {
  await api.refreshDiscovery()
  const { resources, failures } = api.discovery.get()
  const served = new Set(resources.map(info => `${info.kind} (${apiVersionOf(info)})`))
  return [...objects, at(objects[0], 'spec', 'paramKind')].flatMap(item => {
    const [apiVersion, kind] = [textAt(item, 'apiVersion'), textAt(item, 'kind')]
    const name = `${kind} (${apiVersion})`
    // Gatekeeper creates the kind of a template's constraints.
    if (kind === '' || served.has(name) || apiVersion.startsWith(`${constraintGroup}/`)) return []
    return failures.some(({ groupVersion }) => groupVersion === apiVersion)
      ? `Could not check whether ${label} serves ${name}.`
      : `${label} does not serve ${name}. Install its CRD or enable the API first.`
  })
}

async function findMissingNamespaces(objects: Copy['objects'], target: Cluster): Promise<string[]> {
  const paths = [['metadata'], ['spec', 'paramRef'], [...conversionClientPath, 'service']]
  const names = objects.flatMap(object => paths.flatMap(path => textAt(object, ...path, 'namespace') || []))
  const resource = { group: '', version: 'v1', resource: 'namespaces' }
  const notes = await mapConcurrent([...new Set(names)], concurrency, async name => {
    const result = await tryGet({ resource, namespace: '', name }, target)
    if (!isAppError(result)) return []
    return result.body.kind === 'gone'
      ? `${target.label} has no namespace ${name}. Create it first, or change the draft.`
      : `Could not check whether ${target.label} has the namespace ${name}.`
  })
  return notes.flat()
}

function tryGet(ref: ObjectRef, { api, signal }: Cluster): Promise<KubeObject | AppError> {
  return api
    .get(ref, signal)
    .catch(error => (isAppError(error) && !isCanceled(error) ? error : Promise.reject(error)))
}
