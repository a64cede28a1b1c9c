import { at, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'

/** A declared container port. Declarations are informational and may not match what is listening. */
export interface PodPort {
  readonly number: number
  /** Empty if unnamed. */
  readonly name: string
  /** `TCP`, `UDP` or `SCTP`. */
  readonly protocol: string
  readonly container: string
}

/** Returns the ports declared in a Pod spec, sidecars last. */
export function podPorts(spec: unknown): readonly PodPort[] {
  const sidecars = listAt(spec, 'initContainers').filter(
    container => textAt(container, 'restartPolicy') === 'Always',
  )
  return [...listAt(spec, 'containers'), ...sidecars].flatMap(container =>
    listAt(container, 'ports').flatMap(port => {
      const number = numberAt(port, 'containerPort')
      if (number === null) return []
      const protocol = textAt(port, 'protocol') || 'TCP'
      return [{ number, name: textAt(port, 'name'), protocol, container: textAt(container, 'name') }]
    }),
  )
}

/** Resolves a port name or number. Returns null if no TCP port has that name. */
export function portOfPod(spec: unknown, asked: string): number | null {
  if (isPortNumber(asked)) return Number(asked)
  return podPorts(spec).find(({ name, protocol }) => name === asked && protocol === 'TCP')?.number ?? null
}

export function portOfService(service: KubeObject, asked: string): unknown {
  const ports = listAt(service, 'spec', 'ports')
  const byNumber = (port: unknown): boolean => String(numberAt(port, 'port')) === asked
  const byName = (port: unknown): boolean => textAt(port, 'name') === asked
  return ports.find(isPortNumber(asked) ? byNumber : byName) ?? null
}

/**
 * Resolves a Service port's `targetPort` in a pod, or null if the pod has no such named port. A headless
 * Service ignores `targetPort`. See kubectl's pkg/util/service_port.go.
 */
export function portBehind(service: KubeObject, port: unknown, podSpec: unknown): number | null {
  const own = numberAt(port, 'port')
  const target = at(port, 'targetPort')
  if (textAt(service, 'spec', 'clusterIP') === 'None') return own
  if (typeof target === 'string' && target !== '') return portOfPod(podSpec, target)
  return typeof target === 'number' && target !== 0 ? target : own
}

/** Port names always contain a letter, so they never match. */
export function isPortNumber(text: string): boolean {
  return /^[0-9]{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535
}
