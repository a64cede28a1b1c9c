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
export function resolvePodPort(spec: unknown, nameOrNumber: string): number | null {
  if (isPortNumber(nameOrNumber)) return Number(nameOrNumber)
  return (
    podPorts(spec).find(({ name, protocol }) => name === nameOrNumber && protocol === 'TCP')?.number ?? null
  )
}

export function findServicePort(service: KubeObject, nameOrNumber: string): unknown {
  const ports = listAt(service, 'spec', 'ports')
  const byNumber = (port: unknown): boolean => String(numberAt(port, 'port')) === nameOrNumber
  const byName = (port: unknown): boolean => textAt(port, 'name') === nameOrNumber
  return ports.find(isPortNumber(nameOrNumber) ? byNumber : byName) ?? null
}

/**
 * Resolves a Service port's `targetPort` in a pod, or null if the pod has no such named port. A headless
 * Service ignores `targetPort`. See kubectl's pkg/util/service_port.go.
 */
export function resolveTargetPort(service: KubeObject, port: unknown, podSpec: unknown): number | null {
  const servicePort = numberAt(port, 'port')
  const target = at(port, 'targetPort')
  if (textAt(service, 'spec', 'clusterIP') === 'None') return servicePort
  if (typeof target === 'string' && target !== '') return resolvePodPort(podSpec, target)
  return typeof target === 'number' && target !== 0 ? target : servicePort
}

/** Port names always contain a letter, so they never match. */
export function isPortNumber(text: string): boolean {
  return /^[0-9]{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535
}
