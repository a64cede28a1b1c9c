import { fieldsOf, isMapping, listOf, maxJsonDepth } from '#shared/kube/index.ts'
import { findCustomDecoder, getTypeError } from './goTypes.ts'
import { type FieldProblem, undecodable, unknownField } from './problem.ts'
import { childPath, type StructuralSchema } from './structuralSchema.ts'

interface Position {
  /** Includes list indexes and map keys. */
  readonly path: string
  /** The Go struct that declares the field. */
  readonly struct: string
  /** The path as Go's errors print it, without indexes or map keys. */
  readonly goPath: string
}

/**
 * Simulates decoding a built-in kind, reporting the first type error and all unknown fields. Go type names
 * are derived from schema names, so named string and map types appear as their underlying type.
 */
export function findDecodeErrors(
  root: StructuralSchema,
  object: unknown,
  onUnknownField?: (parent: object, name: string) => void,
): readonly FieldProblem[] {
  const typeErrors: FieldProblem[] = []
  const unknownFields: FieldProblem[] = []
  function decode(
    schema: StructuralSchema | null | undefined,
    value: unknown,
    position: Position,
    depth: number,
  ) {
    // Null is valid for every type.
    if (!schema || value === null || value === undefined || depth > maxJsonDepth) return
    const { path, struct, goPath } = position
    const customDecoder = findCustomDecoder(schema)
    const error = customDecoder
      ? customDecoder(value)
      : getTypeError(schema, value, struct && `${struct}.${goPath}`)
    if (error !== null) typeErrors.push(undecodable(path, error))
    if (customDecoder || error !== null) return
    if (schema.type === 'array')
      for (const [index, item] of listOf(value).entries())
        decode(schema.items, item, { ...position, path: `${path}[${index}]` }, depth + 1)
    if (schema.type !== 'object') return
    const structName = schema.name.split('.').at(-1) ?? ''
    for (const [name, field] of Object.entries(fieldsOf(value))) {
      const property = schema.properties.get(name)
      const child = { ...position, path: childPath(path, name) }
      if (property)
        decode(property, field, { ...child, struct: structName, goPath: childPath(goPath, name) }, depth + 1)
      else if (isMapping(schema.json.properties)) {
        unknownFields.push(unknownField(child.path))
        onUnknownField?.(fieldsOf(value), name)
      } else decode(schema.additional, field, child, depth + 1)
    }
  }
  decode(root, object, { path: '', struct: '', goPath: '' }, 0)
  return [...typeErrors.slice(0, 1), ...unknownFields]
}
