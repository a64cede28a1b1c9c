/** "Try in another cluster": copies a policy or a CRD into a draft, which the target's review then checks. */

import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { conversionClientPath, toPortableManifest } from '#main/features/writes/text/portable.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { printYaml } from '#shared/diff/index.ts'
import { appError, errorMessage, isAppError, isCanceled } from '#shared/errors/index.ts'
import type { ContextEntry, HandlersOf } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, type KubeObject, type ObjectRef, textAt } from '#shared/kube/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'
import {
  describeUnreadParts,
  findPolicy,
  formatRef,
  getContextConfigMaps,
  getPolicyParts,
  type PolicyPart,
  toObjectKey,
} from './policyObjects.ts'

interface PromotionDependencies {
  readonly contexts: OpenContexts
  readonly views: Pick<HandlersOf<'admission'>, 'admission.catalog'>
  readonly openDraft: HandlersOf<'writes'>['writes.openDraft']
  readonly getContextEntry: (context: ContextId) => ContextEntry | null | undefined
}

interface Cluster {
  readonly api: ApiClient
  readonly label: string
  readonly signal: AbortSignal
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
      const draft = {
        context: targetContext,
        ref: null,
        title: `${objects[0].metadata.name} from ${source.label}`.slice(0, 300),
        text: objects.map(item => printYaml(toPortableManifest(item))).join('---\n'),
        choices: { name: 'overwrite', fieldValidation: 'Strict', namespace: '' } as const,
        notes: [...new Set([...notes, ...(await checkRequirements(objects, target))])],
      }
      return deps.openDraft(draft, signal)
    },
  }
}

async function copyCrd(ref: ObjectRef, source: Cluster, target: Cluster): Promise<Copy> {
  const crd = await source.api.get(ref, source.signal)
  const note = `The conversion webhook’s CA bundle is left out. Conversion fails unless ${target.label} has its own CA bundle and runs the webhook.`
  return { objects: [crd], notes: textAt(crd, ...conversionClientPath, 'caBundle') === '' ? [] : [note] }
}

async function copyPolicy(ref: ObjectRef, source: Cluster, target: Cluster): Promise<Copy> {
  const [catalog, targetCatalog] = await Promise.all([source.readCatalog(), target.readCatalog()])
  const policy = findPolicy(catalog, ref)
  if (!policy?.ref)
    throw appError(
      'gone',
      `Could not find the policy ${ref.name} in ${source.label}. Check that it exists and that you can list it.`,
    )
  const object = await source.api.get(policy.ref, source.signal)
  const allParts = [...getPolicyParts(policy), ...getContextConfigMaps(object)]
  const parts = new Map(allParts.map(part => [toObjectKey(part.ref), part]))
  const results = await mapConcurrent([...parts.values()], concurrency, part => readPart(part, source))
  const existing = findPolicy(targetCatalog, policy.ref)
  const extras = (existing ? getPolicyParts(existing) : []).filter(part => !parts.has(toObjectKey(part.ref)))
  return {
    objects: [object, ...results.filter(result => typeof result !== 'string')],
    notes: [
      ...describeUnreadParts(catalog, policy, source.label),
      ...policy.bindings
        .filter(({ parameter }) => parameter?.state === 'missing')
        .map(
          ({ name }) =>
            `In ${source.label}, the parameter of binding ${name} is missing for some or all namespaces.`,
        ),
      ...results.filter(result => typeof result === 'string'),
      ...(existing ? describeUnreadParts(targetCatalog, existing, target.label) : []),
      ...extras.map(
        ({ role, ref }) =>
          `${target.label} also has the ${role} ${formatRef(ref)}. Applying this draft does not delete it.`,
      ),
    ],
  }
}

/** Returns the object, or a note that says why it is left out. Never requests a Secret. */
async function readPart({ role, ref }: PolicyPart, { api, signal }: Cluster): Promise<KubeObject | string> {
  const name = formatRef(ref)
  if (ref.resource.group === '' && ref.resource.resource === 'secrets')
    return `The Secret ${name} is left out, because Secrets are never copied. The review uses the target’s own Secret, if it has one.`
  if (name.includes('{{')) return `The ${role} ${name} is left out, because its name depends on the request.`
  return api.get(ref, signal).catch((error: unknown) => {
    if (!isAppError(error) || isCanceled(error)) throw error
    return `The ${role} ${name} is left out, because it could not be read. ${errorMessage(error)}`
  })
}

/** Names the kinds and namespaces that the objects need and the target lacks. */
async function checkRequirements(
  objects: Copy['objects'],
  { api, label, signal }: Cluster,
): Promise<string[]> {
  const [{ spec }] = objects
  await api.refreshDiscovery()
  const { resources, failures } = api.discovery.get()
  // Gatekeeper creates the kind of a template's constraints.
  const templateKind = textAt(spec, 'crd', 'spec', 'names', 'kind')
  const paramKind = {
    apiVersion: textAt(spec, 'paramKind', 'apiVersion'),
    kind: textAt(spec, 'paramKind', 'kind'),
  }
  const kindNotes = [...objects, paramKind]
    .filter(({ kind }) => kind !== '' && kind !== templateKind)
    .filter(
      ({ apiVersion, kind }) =>
        !resources.some(info => info.kind === kind && apiVersionOf(info) === apiVersion),
    )
    .map(({ apiVersion, kind }) =>
      failures.some(({ groupVersion }) => groupVersion === apiVersion)
        ? `Could not check whether ${label} serves ${kind} (${apiVersion}).`
        : `${label} does not serve ${kind} (${apiVersion}). Install its CRD or enable the API first.`,
    )
  const namespaces = objects.flatMap(object => [
    textAt(object, 'metadata', 'namespace'),
    textAt(object, 'spec', 'paramRef', 'namespace'),
    textAt(object, ...conversionClientPath, 'service', 'namespace'),
  ])
  const resource = { group: '', version: 'v1', resource: 'namespaces' }
  const namespaceNotes = await mapConcurrent([...new Set(namespaces)].filter(Boolean), concurrency, name =>
    api.get({ resource, namespace: '', name }, signal).then(
      () => [],
      (error: unknown) => {
        if (!isAppError(error) || isCanceled(error)) throw error
        return error.body.kind === 'gone'
          ? `${label} has no namespace ${name}. Create it first, or change the draft.`
          : `Could not check whether ${label} has the namespace ${name}.`
      },
    ),
  )
  return [...kindNotes, ...namespaceNotes.flat()]
}
