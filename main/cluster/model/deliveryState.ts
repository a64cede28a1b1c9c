/** What the diagnosis and the map need to know about a Kustomization, HelmRelease or Application. */

import { withoutCredentials } from '#shared/gitops/index.ts'
import {
  countSyncRetries,
  deliveryKindOf,
  findRemediatedFailure,
  getArgoSources,
  isRemoteDelivery,
  listOutOfSync,
  shortenRevision,
} from '#shared/kinds/index.ts'
import { findCondition, hasCondition, type KubeObject, textAt } from '#shared/kube/index.ts'
import { pluralize, truncate } from '#shared/text/index.ts'

export interface DeliveryState {
  /** For example `OutOfSync`, or `applied 9be01d3`. Empty if the status does not say. */
  readonly sync: string
  /** The IDs of the objects that differ from their source. */
  readonly outOfSyncIds: ReadonlySet<string>
  /** What the controller has done about a failure. */
  readonly notes: readonly string[]
  /** The URL of each source of an Application, without credentials. */
  readonly repositories: readonly string[]
  readonly targetNamespace: string
  readonly isRemote: boolean
}

/** @param revision the deployed revision */
export function readDeliveryState(object: KubeObject, revision: string): DeliveryState | undefined {
  const kind = deliveryKindOf(object)
  if (kind === null) return undefined
  return {
    sync: kind === 'Application' ? describeArgoSync(object) : describeFluxSync(object, revision),
    outOfSyncIds: new Set(
      listOutOfSync(object).map(item => `${item.group}/${item.kind}|${item.namespace}/${item.name}`),
    ),
    notes: listNotes(object),
    repositories: getArgoSources(object).map(source =>
      truncate(withoutCredentials(textAt(source, 'repoURL')), 200),
    ),
    targetNamespace:
      textAt(object, 'spec', 'targetNamespace') || textAt(object, 'spec', 'destination', 'namespace'),
    isRemote: isRemoteDelivery(object),
  }
}

function describeArgoSync(application: KubeObject): string {
  const status = textAt(application, 'status', 'sync', 'status')
  return /^(Synced|OutOfSync|)$/.test(status) ? status : 'sync unknown'
}

function describeFluxSync(object: KubeObject, revision: string): string {
  const attempted = shortenRevision(textAt(object, 'status', 'lastAttemptedRevision'))
  return [
    hasCondition(object, 'Drifted') && 'Drifted',
    revision !== '' && `applied ${revision}`,
    attempted !== '' && attempted !== revision && `attempted ${attempted}`,
  ]
    .filter(Boolean)
    .join(', ')
}

function listNotes(object: KubeObject): readonly string[] {
  const retryCount = countSyncRetries(object)
  if (retryCount > 0)
    return [`The sync has failed ${pluralize(retryCount, 'time')}, and Argo CD is still retrying.`]
  const isOutOfRetries =
    hasCondition(object, 'Stalled') &&
    textAt(findCondition(object, 'Stalled'), 'reason') === 'RetriesExceeded'
  return [
    ...(findRemediatedFailure(object)
      ? [truncate(textAt(findCondition(object, 'Ready'), 'message'), 300)]
      : []),
    ...(isOutOfRetries
      ? [
          'Flux has stopped retrying. Change the chart or its values, or remove the cause and retry the HelmRelease.',
        ]
      : []),
  ]
}
