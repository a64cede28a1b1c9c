/** The data for the reachability model. Pods and workloads keep only their network-related fields. */

import { LRUCache } from 'lru-cache'
import { defineSummaryStore, type KindWatch, type LiveView, type Sources } from '#main/cluster/live/index.ts'
import { isNotInSnapshot } from '#shared/errors/index.ts'
import { type GroupKind, isBuiltInGroup } from '#shared/kinds/index.ts'
import {
  isEqual,
  itemsOf,
  type KubeObject,
  listAt,
  numberAt,
  type SourceLoadState,
  textAt,
  toStrictLoadState,
} from '#shared/kube/index.ts'
import type { WebhookService } from '#shared/network/checks.ts'
import { isUnevaluatedKind, type NetworkInput, policyKinds } from '#shared/network/model.ts'
import { refId } from '#shared/network/refs.ts'
import { toWorkloadInfo, type WorkloadInfo } from '#shared/network/workloads.ts'
import { workloadKinds } from './workloadKinds.ts'

export interface NetworkSnapshot extends NetworkInput {
  readonly webhooks: readonly WebhookService[]
  /** The kinds that could not be fully read. */
  readonly unreadable: readonly string[]
}

/** Pods with the same owner are nearly identical, so they share common fields to save memory. */
const lastWorkloadByOwner = new LRUCache<string, WorkloadInfo>({ max: 5000 })

function internWorkload(workload: WorkloadInfo): WorkloadInfo {
  if (workload.owner === null || workload.ref.kind !== 'Pod') return workload
  const key = refId(workload.owner)
  const previous = lastWorkloadByOwner.get(key)
  const { addresses, nodeAddresses } = workload.pod
  const interned = previous && {
    ref: workload.ref,
    owner: previous.owner,
    pod: { ...previous.pod, addresses, nodeAddresses },
  }
  if (interned && isEqual([workload.owner, workload.pod], [interned.owner, interned.pod])) return interned
  lastWorkloadByOwner.set(key, workload)
  return workload
}

const storeFactory = defineSummaryStore(
  'objects',
  ({ object }) => object && internWorkload(toWorkloadInfo(object)),
)

export class NetworkReader {
  readonly #workloadWatches: readonly KindWatch<WorkloadInfo>[]

  constructor(view: LiveView) {
    this.#workloadWatches = [...new Set(workloadKinds)].map(kind => view.watchKind({ ...kind, storeFactory }))
  }

  /** `inputs` is null while anything is loading. */
  read(sources: Sources): {
    readonly loadStates: readonly SourceLoadState[]
    readonly inputs: NetworkSnapshot | null
  } {
    const loadStates: SourceLoadState[] = []
    const readObjects = (
      { group, kind }: GroupKind,
      format: 'objects' | 'metadata',
    ): readonly KubeObject[] => {
      const result = sources.readKind(group, kind, { format, allowPartial: true })
      if (result.state !== 'notServed') loadStates.push(toStrictLoadState(kind, result))
      return itemsOf(result).map(({ metadata: { name, namespace = '', labels = {} }, spec, apiVersion }) => ({
        apiVersion: format === 'objects' ? apiVersion : `${group}/v1`.replace(/^\//, ''),
        kind,
        metadata: { name, namespace, labels },
        spec,
      }))
    }
    const { resources, failedGroups } = sources.servedApis
    const unevaluatedKinds = resources.filter(info => info.preferred && isUnevaluatedKind(info))
    // Report unavailable API groups, because they may serve network policies (Calico's does).
    for (const group of failedGroups)
      if (!isBuiltInGroup(group) && !group.includes('metrics.'))
        loadStates.push(toStrictLoadState(group, sources.readKind(group, '')))
    const objects = [
      ...[...policyKinds, { group: '', kind: 'Service' }].flatMap(kind => readObjects(kind, 'objects')),
      ...[...unevaluatedKinds, { group: '', kind: 'Namespace' }].flatMap(kind =>
        readObjects(kind, 'metadata'),
      ),
    ]
    for (const watch of this.#workloadWatches) {
      const { kind, state, since, error } = watch.getStatus()
      if (watch.isFallbackLoading) loadStates.push({ kind, state: 'loading' })
      else if (state === 'stale') loadStates.push({ kind, state, since })
      // Snapshots rarely include every workload kind.
      else if (error !== null && (kind === 'Pod' || !isNotInSnapshot(error)))
        loadStates.push({ kind, state: 'unreadable', error })
      else if (state === 'loading') loadStates.push({ kind, state })
    }
    const webhookConfigs = ['Validating', 'Mutating'].map(type =>
      sources.readKind('admissionregistration.k8s.io', `${type}WebhookConfiguration`),
    )
    const isLoading = [...loadStates, ...webhookConfigs].some(({ state }) => state === 'loading')
    if (isLoading) return { loadStates, inputs: null }
    const webhooks = webhookConfigs.flatMap(itemsOf).flatMap(getWebhookServices)
    const workloads = this.#workloadWatches.flatMap(({ summaries }) => summaries)
    const unreadable = loadStates.filter(({ state }) => state === 'unreadable').map(({ kind }) => kind)
    return { loadStates, inputs: { objects, webhooks, workloads, unreadable } }
  }
}

function getWebhookServices(configuration: KubeObject): readonly WebhookService[] {
  return listAt(configuration, 'webhooks').flatMap(webhook => {
    const namespace = textAt(webhook, 'clientConfig', 'service', 'namespace')
    const name = textAt(webhook, 'clientConfig', 'service', 'name')
    const port = numberAt(webhook, 'clientConfig', 'service', 'port') ?? 443
    return namespace && name ? { webhook: textAt(webhook, 'name'), namespace, name, port } : []
  })
}
