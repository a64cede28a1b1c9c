import { getSliceEndpoints } from '#shared/kinds/index.ts'
import { itemsOf, listAt } from '#shared/kube/index.ts'
import { type ObjectChange, Overlay } from '#shared/overlay/index.ts'
import type { ClusterModel } from './clusterModel.ts'
import { endpointSliceKind, type GraphResource } from './graphResource.ts'
import { toPodOutline } from './podOutline.ts'

/** The cluster after these Pods have stopped and left their Services, before anything replaces them. */
export function withoutPods(model: ClusterModel, pods: readonly GraphResource[]): ClusterModel {
  const changes: ObjectChange[] = pods.map(pod => ({ before: toPodOutline(pod).object, after: null }))
  const { group, kind } = endpointSliceKind
  for (const [namespace, stopped] of Map.groupBy(pods, pod => pod.namespace)) {
    const names = new Set(stopped.map(({ name }) => name))
    for (const slice of itemsOf(model.sources.readKind(group, kind, { namespace }))) {
      const isStopped = getSliceEndpoints(slice).map(
        ({ pod }) => pod?.namespace === namespace && names.has(pod.name),
      )
      const endpoints = listAt(slice, 'endpoints').filter((_endpoint, index) => !isStopped[index])
      if (isStopped.includes(true)) changes.push({ before: slice, after: { ...slice, endpoints } })
    }
  }
  return model.with(new Overlay(changes))
}
