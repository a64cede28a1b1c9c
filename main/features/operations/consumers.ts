import {
  byId,
  type ClusterModel,
  describeLoadGaps,
  type GraphResource,
  type Kind,
  type Link,
  linkByName,
  podKind,
  readModel,
  refOf,
} from '#main/cluster/model/index.ts'
import type { Target } from '#shared/kube/index.ts'
import type { OperationContext } from './targets.ts'

/** An object that refers to a target of an operation. */
export interface Consumer extends Pick<Target, 'kind' | 'ref'> {
  readonly resource: GraphResource
  /** Its references to the targets. */
  readonly links: readonly Link[]
}

/** Asks the cluster model. If the answer may lack objects, the review gets a warning that starts with `gapText`. */
export async function askModel<Value>(
  ctx: OperationContext,
  gapText: string,
  read: (model: ClusterModel) => Value,
): Promise<Value> {
  const { value, status } = await readModel(ctx, read)
  const [reason] = describeLoadGaps(status)
  if (reason !== undefined) ctx.gaps.set(gapText, reason)
  return value
}

export function findConsumers(
  model: ClusterModel,
  targets: readonly Target[],
  consumerKind: Kind,
): readonly Consumer[] {
  const targetLinks = targets.map(({ kind, ref }) =>
    linkByName(model, { group: ref.resource.group, kind }, ref.namespace, ref.name),
  )
  const targetIds = new Set(targetLinks.map(({ id }) => id))
  const referrers = new Set(targetLinks.flatMap(link => model.findReferrers(link, consumerKind).resources))
  return [...referrers].sort(byId).map(resource => ({
    kind: consumerKind.kind,
    ref: refOf(resource),
    resource,
    links: resource.links.filter(({ id }) => targetIds.has(id)),
  }))
}

export function findConsumerPods(
  ctx: OperationContext,
  targets: readonly Target[],
): Promise<readonly Consumer[]> {
  return askModel(ctx, 'Use by Pods is unknown.', model => findConsumers(model, targets, podKind))
}

/** Whether the Pod needs the targets to pull its images. */
export function pullsImages({ links }: Consumer): boolean {
  return links.some(({ relation }) => relation === 'pulls images with')
}
