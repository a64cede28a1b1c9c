import { FollowedKind, type FollowSetup, factStores, type Sources } from '#main/cluster/live/index.ts'
import type { RisksAnswer } from '#shared/ipc/index.ts'
import {
  gapOf,
  isEqual,
  itemsOf,
  knownMinor,
  type SourceNote,
  strictNote,
  textAt,
} from '#shared/kube/index.ts'
import { bindingProblems } from '#shared/rbac/bindingChecks.ts'
import type { AccountUses, EscalationPath } from '#shared/rbac/escalation.ts'
import type { AccountUse } from '#shared/rbac/escalationRules.ts'
import { accessWorker, isLoading, type Rbac } from './inputs.ts'
import { isComponent } from './question.ts'
import type { EscalationJob } from './worker.ts'

const podStores = factStores('objects', ({ namespace, name, object }): AccountUse | null =>
  !object || ['Succeeded', 'Failed'].includes(textAt(object, 'status', 'phase'))
    ? null
    : { namespace, name, serviceAccount: textAt(object, 'spec', 'serviceAccountName') || 'default' },
)

/**
 * Compares only the Pods and tokens of accounts with an escalation path, so that unrelated Pod changes do not
 * rerun the search.
 */
function isSameFor(paths: readonly EscalationPath[], one: AccountUses, other: AccountUses): boolean {
  const accounts = new Set(paths.map(({ subject }) => `${subject.namespace}/${subject.name}`))
  const relevant = ({ pods, tokens }: AccountUses) =>
    [pods, tokens].map(list => list?.filter(use => accounts.has(`${use.namespace}/${use.serviceAccount}`)))
  return isEqual(relevant(one), relevant(other))
}

/** Escalation paths and binding problems. Secrets are read as metadata only. */
export class RiskReader {
  readonly #pods: FollowedKind<AccountUse>
  readonly #isSnapshot: boolean
  readonly #setup: FollowSetup
  readonly #worker = accessWorker<EscalationJob, readonly EscalationPath[]>()

  constructor(setup: FollowSetup, isSnapshot: boolean) {
    this.#setup = setup
    this.#isSnapshot = isSnapshot
    this.#pods = new FollowedKind(setup, { group: '', kind: 'Pod', stores: podStores })
  }

  read(
    sources: Sources,
    rbac: Rbac,
  ): { readonly notes: readonly SourceNote[]; readonly answer: RisksAnswer | null } {
    const { model, objects } = rbac
    const accounts = sources.readKind('', 'ServiceAccount', { form: 'metadata' })
    const secrets = sources.readKind('', 'Secret', {
      form: 'metadata',
      fieldSelector: 'type=kubernetes.io/service-account-token',
    })
    this.#pods.look()
    const pods = this.#pods.source()
    // Only `sources` reports whether Pods may be missing from a snapshot.
    const snapshotPods = this.#isSnapshot ? sources.readKind('', 'Pod', { form: 'metadata' }) : null
    const notes: readonly SourceNote[] = [
      strictNote('ServiceAccount', accounts),
      strictNote('Secret', secrets),
      snapshotPods !== null && (snapshotPods.state === 'loading' || gapOf(snapshotPods) !== null)
        ? strictNote('Pod', snapshotPods)
        : pods.error !== null && pods.state !== 'stale'
          ? { kind: 'Pod', state: 'unreadable', error: pods.error }
          : { kind: 'Pod', state: pods.state, since: pods.since },
    ]
    if (isLoading([...rbac.notes, ...notes])) return { notes, answer: null }
    const isRead = (kind: string): boolean =>
      [...rbac.notes, ...notes].some(
        note => note.kind === kind && (note.state === 'live' || note.state === 'stale'),
      )
    const tokens = itemsOf(secrets).map(({ metadata: { namespace = '', name, annotations } }) => ({
      namespace,
      name,
      serviceAccount: textAt(annotations, 'kubernetes.io/service-account.name'),
    }))
    const uses = { pods: isRead('Pod') ? this.#pods.facts : null, tokens: isRead('Secret') ? tokens : null }
    const { last } = this.#worker
    const minor = knownMinor(this.#setup.api.session.state.get().serverVersion)
    if (last?.job.objects !== objects || !isSameFor(last.result, last.job.uses, uses))
      void this.#worker.start({ objects, uses, minor }, this.#setup.changed)
    if (last === undefined) return { notes, answer: null }
    const names = new Set(itemsOf(accounts).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`))
    const problems = bindingProblems(model, {
      hasReadRole: ({ kind, name }) =>
        isRead(kind) && !(kind === 'ClusterRole' && model.absentDefaultRoles.has(name)),
      accountExists: (namespace, name) =>
        accounts.state === 'known' && gapOf(accounts) === null ? names.has(`${namespace}/${name}`) : null,
    })
    const paths = last.result.map(path => ({
      ...path,
      isDefault: path.isDefault && isComponent(path.subject),
    }))
    return { notes, answer: { type: 'risks', paths, problems } }
  }

  close(): void {
    this.#pods.close()
    this.#worker.close()
  }
}
