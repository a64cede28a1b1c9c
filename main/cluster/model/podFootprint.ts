import { at, fieldsOf, type KubeObject, listAt } from '#shared/kube/index.ts'

/** The part of a Pod's spec that decides how much room it takes. Replicas have equal results, and share one. */
export function extractFootprint({ spec }: KubeObject): object {
  const {
    overhead,
    resources,
    priority,
    priorityClassName,
    activeDeadlineSeconds,
    schedulerName,
    tolerations,
  } = fieldsOf(spec)
  const podAntiAffinity = at(spec, 'affinity', 'podAntiAffinity')
  return {
    containers: listAt(spec, 'containers').map(extractContainer),
    initContainers: listAt(spec, 'initContainers').map(extractContainer),
    affinity: podAntiAffinity && { podAntiAffinity },
    overhead,
    resources,
    priority,
    priorityClassName,
    activeDeadlineSeconds,
    schedulerName,
    tolerations,
  }
}

function extractContainer(container: unknown): object {
  const { resources, ports, restartPolicy } = fieldsOf(container)
  return { resources, ports, restartPolicy }
}
