/** Finds what the expressions of a policy read from other objects. */
import { type Fields, isMapping, stringOf, textAt } from '#shared/kube/index.ts'
import { contentOf, type Part } from './part.ts'

type ObjectLookup = Readonly<Record<'apiVersion' | 'resource' | 'namespace' | 'name', string>>

/** A CEL string in JSON text, where double quotes and line breaks are escaped. */
const literal = String.raw`(?:\s|\\n)*\\?['"]([\w./:-]*)\\?['"](?:\s|\\n)*`
const lookupPattern = new RegExp(String.raw`resource\.[gG]et\(${Array(4).fill(literal).join()}\)`, 'g')

/** The calls of Kyverno's `resource.Get` whose arguments are all literals. */
export function findObjectLookups(spec: unknown): readonly ObjectLookup[] {
  return [...JSON.stringify(spec ?? null).matchAll(lookupPattern)].map(
    ([, apiVersion = '', resource = '', namespace = '', name = '']) => ({
      apiVersion,
      resource,
      namespace,
      name,
    }),
  )
}

function listMappings(value: unknown): readonly Fields[] {
  if (Array.isArray(value)) return value.flatMap(listMappings)
  return isMapping(value) ? [value, ...Object.values(value).flatMap(listMappings)] : []
}

/** `params`, Kyverno's ConfigMap entries, and the variables that stand for one of them. */
function findParameterNames(policy: Fields): ReadonlySet<string> {
  const entries = listMappings(policy).filter(({ name }) => name !== undefined)
  const names = new Set([
    'params',
    ...entries.flatMap(({ name, configMap }) => (configMap ? stringOf(name) : [])),
  ])
  // The loop also visits the names that it adds.
  for (const name of names)
    for (const entry of entries) {
      const source =
        stringOf(entry.expression) ||
        textAt(entry, 'variable', 'jmesPath') ||
        textAt(entry, 'variable', 'value')
      if (source.replaceAll(/[{}\s]|variables\./g, '') === name) names.add(stringOf(entry.name))
    }
  return names
}

/** Which of `metadata` and `status` the policy reads from its parameters. */
export function findUsedFields(policy: Part): readonly string[] {
  const json = policy.json.replaceAll(lookupPattern, 'params')
  const names = findParameterNames(contentOf({ ...policy, json }))
  const accesses = [...names].flatMap(name => json.split(name).slice(1))
  return ['metadata', 'status'].filter(field => {
    const pattern = new RegExp(String.raw`^(?:\\n|[^\w,]){1,20}${field}`)
    return accesses.some(text => pattern.test(text))
  })
}
