import { createMergeSchema, type MergeSchema, type SchemaSet } from '#shared/diff/index.ts'
import { type FieldOwner, type KubeObject, ownersAt, readOwnership } from '#shared/kube/index.ts'

/** A field's documentation and owners. */
export interface FieldDoc {
  readonly path: string
  readonly type: string
  readonly description: string
  readonly owners: readonly FieldOwner[]
}

/** Looks up fields by path; schema and ownership are read once. */
export class FieldDocs {
  readonly #rootSchema: MergeSchema | null
  readonly #object: KubeObject
  #ownership: ReturnType<typeof readOwnership> | null = null

  constructor(schema: SchemaSet | null, object: KubeObject) {
    this.#rootSchema = schema === null ? null : createMergeSchema(schema)
    this.#object = object
  }

  at(path: readonly (string | number)[]): FieldDoc | null {
    if (path.length === 0) return null
    const fieldSchema = path.reduce<MergeSchema | null>(
      (parent, segment) => (typeof segment === 'number' ? parent?.item() : parent?.field(segment)) ?? null,
      this.#rootSchema,
    )
    return {
      path: formatPath(path),
      type: fieldSchema?.type ?? '',
      description: fieldSchema?.description ?? '',
      owners: this.owners(path),
    }
  }

  owners(path: readonly (string | number)[]): readonly FieldOwner[] {
    this.#ownership ??= readOwnership(this.#object)
    return ownersAt(this.#ownership, path)
  }
}

function formatPath(path: readonly (string | number)[]): string {
  return path
    .map((segment, index) => {
      if (typeof segment === 'number') return `[${segment}]`
      if (!/^[\w-]+$/.test(segment)) return `[${JSON.stringify(segment)}]`
      return index === 0 ? segment : `.${segment}`
    })
    .join('')
}
