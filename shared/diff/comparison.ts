import { type KubeObject, ownValue, type Resource } from '#shared/kube/index.ts'
import { compare, type DiffNode } from './compare.ts'
import { defaultsOfKind } from './defaults.ts'
import { withoutIgnored } from './ignore.ts'
import { withoutServerFields } from './normal.ts'
import { type Shape, unknownShape } from './shape.ts'

/** What a comparison of two objects overlooks. */
export interface Overlooked {
  /** What the server or a controller sets by itself, status included. */
  readonly serverFields: boolean
  /** Defaults that only one side has. */
  readonly defaults: boolean
  /** Paths as `parseIgnored` reads them. */
  readonly paths: readonly string[]
}

/** Name of a kind in the rules that are kept: without its version, which changes. */
export function kindKey({ group, resource }: Pick<Resource, 'group' | 'resource'>): string {
  return group === '' ? resource : `${group}/${resource}`
}

/** What rules overlook in one kind; their paths stand by `kindKey`, those of all kinds under the empty name. */
export function overlookedIn(
  {
    paths,
    ...switches
  }: Omit<Overlooked, 'paths'> & { readonly paths: Readonly<Record<string, readonly string[]>> },
  kind: string,
): Overlooked {
  return { ...switches, paths: [...new Set(['', kind].flatMap(each => ownValue(paths, each) ?? []))] }
}

/** Two objects laid over each other by value, without what is overlooked. */
export function compareObjects(
  before: KubeObject,
  after: KubeObject,
  overlooked: Overlooked,
  shape: Shape = unknownShape,
): DiffNode {
  return compare(comparedPart(before, overlooked), comparedPart(after, overlooked), {
    shape,
    isByValue: true,
    ...(overlooked.defaults ? { defaults: defaultsOfKind(after.kind) } : {}),
  })
}

/** What counts of an object; managedFields never do. */
export function comparedPart(object: KubeObject, { serverFields, paths }: Overlooked): unknown {
  return withoutIgnored(serverFields ? withoutServerFields(object) : object, [
    'metadata.managedFields',
    ...paths,
  ])
}
