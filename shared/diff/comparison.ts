import { type KubeObject, ownValue, type Resource } from '#shared/kube/index.ts'
import { compare, type DiffNode } from './compare.ts'
import { getDefaultRules } from './defaults.ts'
import { withoutIgnored } from './ignore.ts'
import { type MergeSchema, unknownSchema } from './mergeSchema.ts'
import { withoutServerFields } from './normalize.ts'

export interface IgnoreOptions {
  /** Ignore fields set by the API server or controllers, including status. */
  readonly serverFields: boolean
  /** Ignore default values present on only one side. */
  readonly defaults: boolean
  /** Paths to ignore, in `parseIgnorePath` syntax. */
  readonly paths: readonly string[]
}

/** The key for a kind in saved ignore rules. Omits the version, which can change. */
export function kindKey({ group, resource }: Pick<Resource, 'group' | 'resource'>): string {
  return group === '' ? resource : `${group}/${resource}`
}

/** Returns the options for one kind. `paths` is keyed by `kindKey`; `''` applies to all kinds. */
export function getIgnoreOptions(
  {
    paths,
    ...flags
  }: Omit<IgnoreOptions, 'paths'> & { readonly paths: Readonly<Record<string, readonly string[]>> },
  kind: string,
): IgnoreOptions {
  return { ...flags, paths: [...new Set(['', kind].flatMap(key => ownValue(paths, key) ?? []))] }
}

/** Diffs two objects by value, skipping ignored fields. */
export function compareObjects(
  before: KubeObject,
  after: KubeObject,
  ignore: IgnoreOptions,
  schema: MergeSchema = unknownSchema,
): DiffNode {
  return compare(stripIgnoredFields(before, ignore), stripIgnoredFields(after, ignore), {
    schema,
    ignoreNotation: true,
    ...(ignore.defaults ? { defaults: getDefaultRules(after.kind) } : {}),
  })
}

/** Removes ignored fields. `managedFields` is always removed. */
export function stripIgnoredFields(object: KubeObject, { serverFields, paths }: IgnoreOptions): unknown {
  return withoutIgnored(serverFields ? withoutServerFields(object) : object, [
    'metadata.managedFields',
    ...paths,
  ])
}
