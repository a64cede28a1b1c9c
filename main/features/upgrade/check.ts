import { listObjectPages, type ObjectList } from '#main/cluster/api/index.ts'
import type { ForecastDependencies } from '#main/cluster/forecast/index.ts'
import { missingKindState, type Sources } from '#main/cluster/live/index.ts'
import type { ReadOptions } from '#main/cluster/model/index.ts'
import type { WebhookInventory } from '#shared/admission/inventory/webhookInventory.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { HandlersOf } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { type KubeObject, type ObjectRef, type Resource, type Target, toRef } from '#shared/kube/index.ts'
import type { Overlay } from '#shared/overlay/index.ts'
import type { PolicyCatalog } from '#shared/policy/catalog/types.ts'

/** The state of one run of an upgrade check. */
export interface Check extends Required<ReadOptions> {
  /** Empty for the whole cluster. */
  readonly namespace: string
  readonly isSnapshot: boolean
  /** True for a snapshot that is not assumed to be complete. */
  readonly isPartial: boolean
  /** Collects what could not be checked. */
  readonly incomplete: Set<string>
  /** The changes that are made together with the upgrade. */
  readonly overlay: Overlay
  readonly readAdmissionRules: (sources: Sources) => {
    readonly catalog: PolicyCatalog
    readonly inventory: WebhookInventory
  }
  readonly forecastDeps: ForecastDependencies
  readonly views: HandlersOf<'admission' | 'helm'>
  readReleaseObjects(
    context: string,
    storage: ObjectRef,
    signal: AbortSignal,
  ): Promise<{ readonly objects: readonly KubeObject[]; readonly invalidDocumentCount: number }>
}

interface ListOptions {
  readonly namespace?: string
  readonly metadataOnly?: boolean
  readonly keepVersion?: boolean
}

/** Small enough that parsing a page does not stall the main process. */
const pageSize = 250

/** Marks the check as incomplete for an expected failure, and rethrows any other error. */
export function recordFailure(check: Check, subject: string, error: unknown): void {
  if (!isAppError(error) || check.signal.aborted) throw error
  check.incomplete.add(`Could not check ${subject}. ${error.message}`)
}

/** Lists a resource without keeping it in memory. A failure ends the list and marks the check as incomplete. */
export async function* listForCheck(
  check: Check,
  resource: Resource,
  options: ListOptions,
): AsyncGenerator<ObjectList, undefined> {
  const { api, signal } = check
  const name = [resource.resource, resource.group].filter(Boolean).join('.')
  try {
    for await (const page of listObjectPages(api, resource, {
      ...options,
      limit: pageSize,
      signal,
    })) {
      // Only a list that was exported from an API server can be complete.
      const isExported = page.items.length > 0 && page.items.every(item => item.metadata.creationTimestamp)
      if (check.isPartial && !isExported) check.incomplete.add(`The snapshot may not include all ${name}.`)
      yield page
    }
  } catch (error) {
    recordFailure(check, name, error)
  }
}

/** Lists the preferred version of a kind. Returns nothing if the kind is not served. */
export async function listKind(
  check: Check,
  group: string,
  kind: string,
  { namespace = check.namespace, metadataOnly = false }: ListOptions = {},
): Promise<readonly Target[]> {
  const info = check.api.findKind(group, kind)
  if (info === null) {
    if (missingKindState(check.api.discovery.get(), group).state !== 'notServed')
      check.incomplete.add(`Could not check ${kind} objects, because API discovery is incomplete.`)
    return []
  }
  const targets: Target[] = []
  for await (const { items } of listForCheck(check, info, {
    namespace: info.namespaced ? namespace : '',
    metadataOnly,
  }))
    for (const object of items)
      targets.push({ kind, object, ref: toRef(info, object.metadata.namespace ?? '', object.metadata.name) })
  return targets
}

export function linkTo({ kind, ref }: Pick<Target, 'kind' | 'ref'>): LinkedObject {
  return { kind, ref, namespace: ref.namespace, name: ref.name }
}

/** `kubectl get` omits managedFields by default, so their absence from a snapshot proves nothing. */
export function requireManagedFields(check: Check, objects: readonly KubeObject[]): void {
  if (
    check.isSnapshot &&
    objects.some(({ metadata }) => metadata.creationTimestamp && !metadata.managedFields)
  )
    check.incomplete.add(
      'Objects in the snapshot have no managedFields. Export them with --show-managed-fields.',
    )
}
