import { isMapping, type KubeObject } from '#shared/kube/index.ts'

/** A Pod container that can be used for a terminal or a file transfer. */
export interface PodContainer {
  readonly name: string
  readonly kind: 'container' | 'init' | 'ephemeral'
  readonly image: string
  readonly isRunning: boolean
  readonly isTty: boolean
  readonly hasInput: boolean
  /** The container's `workingDir`, or `/` if it is unset or relative. */
  readonly workingDir: string
}

const defaultContainerAnnotation = 'kubectl.kubernetes.io/default-container'

/** Returns a Pod's containers: kubectl's default container first, then running ones, then the rest. */
export function getPodContainers(pod: KubeObject): readonly PodContainer[] {
  const runningNames = new Set(
    ['containerStatuses', 'initContainerStatuses', 'ephemeralContainerStatuses'].flatMap(field =>
      objectsAt(pod.status, field)
        .filter(({ state }) => isMapping(state) && isMapping(state.running))
        .map(({ name }) => String(name)),
    ),
  )
  const readContainers = (field: string, kind: PodContainer['kind']) =>
    objectsAt(pod.spec, field).map(
      ({ name, image, tty, stdin, workingDir }): PodContainer => ({
        name: String(name),
        kind,
        image: typeof image === 'string' ? image : '',
        isRunning: runningNames.has(String(name)),
        isTty: tty === true,
        hasInput: stdin === true,
        workingDir: typeof workingDir === 'string' && workingDir.startsWith('/') ? workingDir : '/',
      }),
    )
  const containers = [
    ...readContainers('containers', 'container'),
    ...readContainers('ephemeralContainers', 'ephemeral'),
    ...readContainers('initContainers', 'init'),
  ]
  const defaultName = pod.metadata.annotations?.[defaultContainerAnnotation]
  const defaultContainer =
    containers.find(({ name, kind }) => kind === 'container' && name === defaultName) ?? containers[0]
  const rank = (container: PodContainer) => (container === defaultContainer ? 0 : container.isRunning ? 1 : 2)
  return [...containers].sort((a, b) => rank(a) - rank(b))
}

function objectsAt(parent: unknown, field: string): readonly Record<string, unknown>[] {
  const value = isMapping(parent) ? parent[field] : undefined
  return Array.isArray(value) ? value.filter(isMapping) : []
}
