import {
  defineSummaryStore,
  KindWatch,
  type KindWatchOptions,
  type Sources,
} from '#main/cluster/live/index.ts'
import type { RisksResult } from '#shared/ipc/index.ts'
import {
  getListError,
  isEqual,
  isLoading,
  itemsOf,
  parseMinorVersion,
  type SourceLoadState,
  textAt,
  toStrictLoadState,
} from '#shared/kube/index.ts'
import { findBindingProblems } from '#shared/rbac/bindingChecks.ts'
import type { EscalationPath, ServiceAccountUsages } from '#shared/rbac/escalation.ts'
import type { ServiceAccountUsage } from '#shared/rbac/escalationRules.ts'
import { createAccessWorker, type Rbac } from './inputs.ts'
import { isSystemComponent } from './queryInput.ts'
import type { EscalationJob } from './worker.ts'

const podStoreFactory = defineSummaryStore(
  'objects',
  ({ namespace, name, object }): ServiceAccountUsage | null =>
    !object || ['Succeeded', 'Failed'].includes(textAt(object, 'status', 'phase'))
      ? null
      : { namespace, name, serviceAccount: textAt(object, 'spec', 'serviceAccountName') || 'default' },
)

/**
 * Compares only the Pods and tokens of ServiceAccounts that have an escalation path, so that unrelated Pod
 * changes do not rerun the search.
 */
function hasSameUsage(
  paths: readonly EscalationPath[],
  a: ServiceAccountUsages,
  b: ServiceAccountUsages,
): boolean {
  const serviceAccounts = new Set(paths.map(({ subject }) => `${subject.namespace}/${subject.name}`))
  const filterRelevant = ({ pods, tokens }: ServiceAccountUsages) =>
    [pods, tokens].map(list =>
      list?.filter(usage => serviceAccounts.has(`${usage.namespace}/${usage.serviceAccount}`)),
    )
  return isEqual(filterRelevant(a), filterRelevant(b))
}

/** Finds privilege escalation paths and broken bindings. Reads only the metadata of Secrets. */
export class RiskReader {
  readonly #podWatch: KindWatch<ServiceAccountUsage>
  readonly #isSnapshot: boolean
  readonly #options: KindWatchOptions
  readonly #worker = createAccessWorker<EscalationJob, readonly EscalationPath[]>()

  constructor(options: KindWatchOptions, isSnapshot: boolean) {
    this.#options = options
    this.#isSnapshot = isSnapshot
    this.#podWatch = new KindWatch(options, { group: '', kind: 'Pod', storeFactory: podStoreFactory })
  }

  read(
    sources: Sources,
    rbac: Rbac,
  ): { readonly loadStates: readonly SourceLoadState[]; readonly result: RisksResult | null } {
    const { model, objects } = rbac
    const serviceAccounts = sources.readKind('', 'ServiceAccount', { format: 'metadata' })
    const secrets = sources.readKind('', 'Secret', {
      format: 'metadata',
      fieldSelector: 'type=kubernetes.io/service-account-token',
    })
    const podStatus = this.#podWatch.getStatus()
    // The Pod watch cannot detect that a snapshot is incomplete, so also read Pods through `sources`.
    const snapshotPods = this.#isSnapshot ? sources.readKind('', 'Pod', { format: 'metadata' }) : null
    const loadStates: readonly SourceLoadState[] = [
      toStrictLoadState('ServiceAccount', serviceAccounts),
      toStrictLoadState('Secret', secrets),
      snapshotPods !== null && (snapshotPods.state === 'loading' || getListError(snapshotPods) !== null)
        ? toStrictLoadState('Pod', snapshotPods)
        : podStatus.error !== null && podStatus.state !== 'stale'
          ? { kind: 'Pod', state: 'unreadable', error: podStatus.error }
          : { kind: 'Pod', state: podStatus.state, since: podStatus.since },
    ]
    if (isLoading([...rbac.loadStates, ...loadStates])) return { loadStates, result: null }
    const isLoaded = (kind: string): boolean =>
      [...rbac.loadStates, ...loadStates].some(
        entry => entry.kind === kind && (entry.state === 'live' || entry.state === 'stale'),
      )
    const tokens = itemsOf(secrets).map(({ metadata: { namespace = '', name, annotations } }) => ({
      namespace,
      name,
      serviceAccount: textAt(annotations, 'kubernetes.io/service-account.name'),
    }))
    const usages = {
      pods: isLoaded('Pod') ? this.#podWatch.summaries : null,
      tokens: isLoaded('Secret') ? tokens : null,
    }
    const { last } = this.#worker
    const minorVersion = parseMinorVersion(this.#options.api.session.state.get().serverVersion)
    if (last?.job.objects !== objects || !hasSameUsage(last.result, last.job.usages, usages))
      void this.#worker.start({ objects, usages, minorVersion }, this.#options.onChange)
    if (last === undefined) return { loadStates, result: null }
    const accountKeys = new Set(
      itemsOf(serviceAccounts).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    )
    const problems = findBindingProblems(model, {
      isRoleListLoaded: ({ kind, name }) =>
        isLoaded(kind) && !(kind === 'ClusterRole' && model.absentDefaultRoles.has(name)),
      serviceAccountExists: (namespace, name) =>
        serviceAccounts.state === 'known' && getListError(serviceAccounts) === null
          ? accountKeys.has(`${namespace}/${name}`)
          : null,
    })
    const paths = last.result.map(path => ({
      ...path,
      isDefault: path.isDefault && isSystemComponent(path.subject),
    }))
    return { loadStates, result: { type: 'risks', paths, problems } }
  }

  close(): void {
    this.#podWatch.close()
    this.#worker.close()
  }
}
