/** Finds the uses of a schema path, such as `spec.rules[*].name`. */
import { tokenizeCel } from '#shared/admission/model/celTokens.ts'
import { fieldsOf, ownValue } from '#shared/kube/index.ts'

export const anyItem = '[*]'

export const splitSchemaPath = (path: string): readonly string[] => path.match(/\[\*\]|[^.[]+/g) ?? []

/** @param keyPrefix `f:` to search the `fieldsV1` of a managedFields entry instead of an object */
export function hasField(value: unknown, [name, ...rest]: readonly string[], keyPrefix = ''): boolean {
  if (name === undefined) return value !== undefined
  if (typeof value !== 'object' || value === null) return false
  const children = name === anyItem ? Object.values(value) : [ownValue(fieldsOf(value), keyPrefix + name)]
  return children.some(child => hasField(child, rest, keyPrefix))
}

/**
 * Whether policy code reads a field. The answer is `maybe` if the code only mentions every name in the path,
 * as it does when it reaches the field through a variable or a Kyverno pattern.
 * @param roots the variables that contain the object
 */
export function readsField(
  code: readonly string[],
  roots: readonly string[],
  schemaPath: string,
): 'yes' | 'maybe' | 'no' {
  const chains = code.flatMap(listFieldChains)
  const path = escapeDashes(schemaPath)
  const contains = (chain: string, part: string): boolean => `.${chain}.`.includes(`.${part}.`)
  const [head = '', ...itemPaths] = path.split(anyItem).map(part => part.replace(/^\./, ''))
  const targets = roots.map(root => `${root}.${head}`)
  // A direct read of another field, such as object.metadata.name, says nothing about this one.
  const related = chains.filter(
    chain =>
      !/^(object|oldObject|params|namespaceObject)\./.test(chain) ||
      targets.some(target => contains(chain, target) || contains(target, chain)),
  )
  const isMentioned = (part: string): boolean => related.some(chain => contains(chain, part))
  if (targets.some(isMentioned) && itemPaths.filter(Boolean).every(isMentioned)) return 'yes'
  return (schemaPath.match(/\w+/g) ?? []).every(isMentioned) || (path.match(/\w+/g) ?? []).every(isMentioned)
    ? 'maybe'
    : 'no'
}

const escapeDashes = (name: string): string => name.replaceAll('-', '__dash__')

/** Returns `object.spec.size` for each way to write it, such as `object.?spec["size"].orValue(0)`. */
function listFieldChains(source: string): readonly string[] {
  const text = tokenizeCel(source)
    .map(({ type, text }) => (['comment', 'call', 'macro'].includes(type) ? '' : text))
    .join('')
    .replace(/\[\??["']([\w-]+)["']\]/g, (_, name: string) => `.${escapeDashes(name)}`)
    .replace(/\s+/g, ' ')
    .replace(/ ?\.\??/g, '.')
    .replace(/\.__([a-z]+)__/g, '.$1')
  return text.match(/\.?\w+(?:\.\w+)*/g) ?? []
}
