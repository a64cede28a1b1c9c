import {
  compareNames,
  isSet,
  type JsonObject,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'

/** The input to a check, from a Pod or a Pod template. */
export interface CheckedPod {
  readonly spec: JsonObject
  readonly annotations: JsonObject
  /** Init containers, containers and ephemeral ones. */
  readonly containers: readonly JsonObject[]
}

export interface Violation {
  readonly reason: string
  readonly detail: string
}

export type Check = (pod: CheckedPod) => Violation | null

export function checkedPod(metadata: JsonObject, spec: JsonObject): CheckedPod {
  const lists = ['initContainers', 'containers', 'ephemeralContainers']
  return {
    spec,
    annotations: objectOf(ownValue(metadata, 'annotations')),
    containers: lists.flatMap(list => objectsAt(spec, list)),
  }
}

export const securityOf = (owner: JsonObject): JsonObject => objectOf(ownValue(owner, 'securityContext'))

/** Returns an object field of the security context, or null if it is unset. */
export function securityPart(owner: JsonObject, name: string): JsonObject | null {
  const security = securityOf(owner)
  return isSet(security, name) ? objectOf(ownValue(security, name)) : null
}

export const namesOf = (containers: readonly JsonObject[]): readonly string[] =>
  containers.map(container => textAt(container, 'name'))

export const quoted = (texts: Iterable<string>): string => [...texts].map(text => `"${text}"`).join(', ')

export const sorted = (texts: ReadonlySet<string>): readonly string[] => [...texts].toSorted(compareNames)

export const plural = (singular: string, many: string, count: number): string =>
  count === 1 ? singular : many

/** `container "a"`, `containers "a", "b"`. */
export const containersInWords = (names: readonly string[]): string =>
  `${plural('container', 'containers', names.length)} ${quoted(names)}`

/** Lists the sources of a forbidden value, such as `pod and containers "a", "b"`. */
export function settersInWords(isPod: boolean, names: readonly string[]): string {
  return [...(isPod ? ['pod'] : []), ...(names.length > 0 ? [containersInWords(names)] : [])].join(' and ')
}

/** Root in a user namespace has no privileges on the host. */
export const hasOwnUsers = (pod: CheckedPod): boolean => ownValue(pod.spec, 'hostUsers') === false

export const isWindows = (pod: CheckedPod): boolean =>
  textAt(objectOf(ownValue(pod.spec, 'os')), 'name') === 'windows'
