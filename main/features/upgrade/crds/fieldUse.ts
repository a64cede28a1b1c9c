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
  path: string,
): 'yes' | 'maybe' | 'no' {
  const text = code
    .map(source =>
      tokenizeCel(source)
        .filter(({ type }) => type !== 'comment')
        .map(token => token.text)
        .join(''),
    )
    .join('\n')
    .replace(/\[\??["']([\w-]+)["']\]/g, '.$1')
    .replaceAll('.?', '.')
    .replaceAll('__dash__', '-')
    .replace(/\.__([a-z]+)__/g, '.$1')
  const chains: readonly string[] = text.match(/\.?\w+(?:\.\w+|-[a-zA-Z]\w*)*/g) ?? []
  const contains = (chain: string, part: string): boolean => `.${chain}.`.includes(`.${part}.`)
  const [head = '', ...itemPaths] = path.split(anyItem).map(part => part.replace(/^\./, ''))
  const targets = roots.map(root => `${root}.${head}`)
  // A direct read of another field, such as object.metadata.name, says nothing about this one.
  const related = chains.filter(
    chain =>
      !/^(object|oldObject|params|namespaceObject)\./.test(chain) ||
      targets.some(
        target => contains(chain, target) || contains(target, chain.replace(/\.(orValue|value)$/, '')),
      ),
  )
  const isMentioned = (part: string): boolean => related.some(chain => contains(chain, part))
  if (targets.some(isMentioned) && itemPaths.filter(Boolean).every(isMentioned)) return 'yes'
  return splitSchemaPath(path).every(name => name === anyItem || isMentioned(name)) ? 'maybe' : 'no'
}
