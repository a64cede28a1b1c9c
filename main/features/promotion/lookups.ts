/** Finds the objects that a policy reads at run time. A part of a lookup that is not a literal matches anything. */
import { type KubeObject, matchesName } from '#shared/kube/index.ts'

/** @param resource the plural name of the object's resource */
export function mayLookUp(policy: KubeObject, { kind, metadata }: KubeObject, resource: string): boolean {
  const { namespace = '', name } = metadata
  const text = JSON.stringify(policy.spec ?? {})
    .replace(/\\[nrt]/g, ' ')
    .replaceAll('\\"', "'")
  if (policy.kind === 'ConstraintTemplate') return /\binventory\b/.test(text) && text.includes(kind)
  // A GlobalContextEntry can cache any resource.
  if (/"globalReference":|\bglobalContext\s*\./.test(text)) return true
  const collection = namespace === '' ? resource : `namespaces/${namespace}/${resource}`
  const paths = [resource, collection, `${collection}/${name}`]
  return (
    findApiCalls(text).some(pattern => paths.some(path => matchesPath(pattern, path))) ||
    findCelLookups(text).some(literals =>
      [resource, namespace, name].every((value, index) => !literals[index] || literals[index] === value),
    )
  )
}

/** A variable stands for one segment, unless it is the whole path. */
const matchesPath = (pattern: string, path: string): boolean =>
  pattern === '*' || (pattern.split('/').length === path.split('/').length && matchesName(pattern, path))

/** The `urlPath` of each `apiCall` as a pattern, without its group, version and query. */
function findApiCalls(text: string): readonly string[] {
  return [...text.matchAll(/"urlPath":"([^"]*)"/g)].map(([, url = '']) => {
    const [path = ''] = url
      .replace(/\{\{[^{}]*\}\}/g, '*')
      .trim()
      .split('?')
    const pattern = /^\/(?:api|apis\/[^/*]+)\/[^/*]+\/([^{}]+?)\/?$/.exec(path)?.[1]
    return pattern ?? '*'
  })
}

/** The resource, namespace and name of each `resource.Get` or `resource.List`, up to the first nested expression. */
function findCelLookups(text: string): readonly (readonly string[])[] {
  return [...text.matchAll(/\bresource\s*\.\s*(?:get|list)\s*\(([^()[{]*)/gi)].map(([, list = '']) => {
    const [apiVersion, ...literals] = list.split(',').map(item => /^'([^']*)'$/.exec(item.trim())?.[1] ?? '')
    // The first argument can also be a whole group, version and resource.
    return apiVersion === '' ? [] : literals
  })
}
