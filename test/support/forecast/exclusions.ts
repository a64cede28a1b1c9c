/** What the rates leave out. A class depends on the change and the oracle's result, never on the forecast. */
import type { Change, Harm } from './case.ts'

/** Patterns match `Kind/path/of/field`. */
const notGenerated: readonly RegExp[] = [
  // Identity, and fields that controllers write.
  /^\w+\/(apiVersion|kind|status)\b/,
  /(^|\/)metadata($|\/(?!labels|annotations))/,
  // The mock nodes run commands on this machine, and an init container without one never ends.
  /(^|\/)(command|args|initContainers)\b/,
  // Addresses outside the test cluster.
  /(^|\/)(url|externalName)$/,
  // These would affect other copies.
  /^Node\/spec|^PriorityClass\/globalDefault/,
]

export function isGenerated(field: string): boolean {
  return !notGenerated.some(pattern => pattern.test(field))
}

/** Changes that can do harm in a real cluster. They are excluded only if the oracle saw none. */
const invisible: Record<string, RegExp> = {
  'numeric port': /^Service\/\S+ spec\/ports\/\d+\/(targetPort|port)$|\/containerPort$/,
  'Ingress host, path, class or TLS':
    /^Ingress\/\S+ spec\/(tls|ingressClassName|rules)|^Secret\/web-tls delete/,
  'certificate content': /^Secret\/\S+-tls data\/tls/,
  'probe, hook or pull Secret': /\/(\w+Probe|lifecycle|readinessGates)\b|\bimagePullSecrets\b/,
  'autoscaling metric': /^HorizontalPodAutoscaler\/\S+ spec\/metrics/,
  'request that an autoscaler needs': /^Deployment\/web \S+\/resources(\/requests(\/cpu)?)?$/,
  subPath: /\/subPath$/,
  'StatefulSet DNS': /^Service\/db delete/,
}

/** Returns the excluded class of a case, or undefined if the case counts. */
export function findExclusion(
  { operation, target, field }: Change,
  harms: readonly Harm[],
): string | undefined {
  const subject = `${target.kind}/${target.name} ${field ?? operation}`
  if (/\/(minReady|activeDeadline)Seconds$/.test(subject)) return 'invisible: timer'
  if (harms.length === 0) {
    if (subject.endsWith('/image')) return 'unpredictable: image'
    const name = Object.keys(invisible).find(key => invisible[key]?.test(subject))
    return name && `invisible: ${name}`
  }
  if (/\/containerPort$|\/clientConfig\/service\/path$/.test(subject))
    return 'unpredictable: port or path that a process serves'
  if (
    operation === 'delete' &&
    harms.every(({ type, object }) => type === 'api' && object.name === target.name)
  )
    return 'intended: deleted API'
  return undefined
}
