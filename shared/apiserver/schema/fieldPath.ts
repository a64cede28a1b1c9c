import { childPath, type StructuralSchema } from './structuralSchema.ts'

type ResolvedPath = { readonly path: string; readonly type: string } | { readonly error: string }

/** Resolves the `fieldPath` of a rule or the `jsonPath` of a selectable field. Source: `ValidFieldPath`. */
export function resolveFieldPath(text: string, root: StructuralSchema, allowBrackets = true): ResolvedPath {
  const tokens: string[] = text.match(/'.*?(?:(?<!\\)'|$)|[.[\]]|[^.[\]]+/gs) ?? []
  let schema: StructuralSchema | null | undefined = root
  let path = ''
  while (tokens.length > 0) {
    let [delimiter, name] = tokens.splice(0, 2)
    if (delimiter !== '.' && delimiter !== '[') return { error: `expected [ or . but got: ${delimiter}` }
    if (delimiter === '[' && !allowBrackets) return { error: 'array notation is not allowed' }
    if (name === undefined) return { error: 'unexpected end of JSON path' }
    if (delimiter === '[') {
      if (!/^'.*'$/s.test(name) || tokens.shift() !== ']')
        return { error: `expected single quoted string but got ${name}` }
      name = name.slice(1, -1).replace(/\\(.)/g, '$1')
    }
    const isProperty: boolean = schema?.properties.names.length !== 0
    path = isProperty ? childPath(path, name) : `${path}[${name}]`
    schema = isProperty ? schema?.properties.get(name) : schema?.additional
    if (schema === undefined) return { error: 'does not refer to a valid field' }
  }
  return { path, type: schema?.type ?? '' }
}
