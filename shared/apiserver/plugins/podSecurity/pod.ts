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
  /** Includes init and ephemeral containers. */
  readonly containers: readonly JsonObject[]
}

export interface Violation {
  readonly reason: string
  readonly detail: string
}

export type Check = (pod: CheckedPod) => Violation | null

export function toCheckedPod(metadata: JsonObject, spec: JsonObject): CheckedPod {
  const lists = ['initContainers', 'containers', 'ephemeralContainers']
  return {
    spec,
    annotations: objectOf(ownValue(metadata, 'annotations')),
    containers: lists.flatMap(list => objectsAt(spec, list)),
  }
}

export const getSecurityContext = (podOrContainer: JsonObject): JsonObject =>
  objectOf(ownValue(podOrContainer, 'securityContext'))

/** Returns an object field of the security context, or null if it is unset. */
export function getSecurityField(podOrContainer: JsonObject, name: string): JsonObject | null {
  const security = getSecurityContext(podOrContainer)
  return isSet(security, name) ? objectOf(ownValue(security, name)) : null
}

export const namesOf = (containers: readonly JsonObject[]): readonly string[] =>
  containers.map(container => textAt(container, 'name'))

export const joinQuoted = (values: Iterable<string>): string =>
  [...values].map(text => `"${text}"`).join(', ')

export const toSortedList = (values: ReadonlySet<string>): readonly string[] =>
  [...values].toSorted(compareNames)

export const plural = (singular: string, pluralForm: string, count: number): string =>
  count === 1 ? singular : pluralForm

/** Returns `container "a"` or `containers "a", "b"`. */
export const formatContainers = (names: readonly string[]): string =>
  `${plural('container', 'containers', names.length)} ${joinQuoted(names)}`

/** Lists the sources of a forbidden value, such as `pod and containers "a", "b"`. */
export function formatViolators(includesPod: boolean, names: readonly string[]): string {
  return [...(includesPod ? ['pod'] : []), ...(names.length > 0 ? [formatContainers(names)] : [])].join(
    ' and ',
  )
}

/** The containers for which `getForbidden` returns values, and those values, sorted. */
export function findForbidden(pod: CheckedPod, getForbidden: (container: JsonObject) => readonly string[]) {
  const violators = pod.containers.filter(container => getForbidden(container).length > 0)
  return { names: namesOf(violators), values: toSortedList(new Set(violators.flatMap(getForbidden))) }
}
