import { at, isSet, type KubeObject, listAt, type ResourceInfo, textAt } from '#shared/kube/index.ts'

/** The resources that the API server would serve for a CRD. Empty for any other object. */
export function getCrdResources(object: KubeObject): readonly ResourceInfo[] {
  if (object.apiVersion !== 'apiextensions.k8s.io/v1' || object.kind !== 'CustomResourceDefinition') return []
  const names = at(object, 'spec', 'names')
  const kind = textAt(names, 'kind')
  return listAt(object, 'spec', 'versions')
    .filter(version => at(version, 'served') === true)
    .map((version, index) => ({
      group: textAt(object, 'spec', 'group'),
      version: textAt(version, 'name'),
      resource: textAt(names, 'plural'),
      kind,
      singular: textAt(names, 'singular'),
      shortNames: [],
      categories: [],
      namespaced: textAt(object, 'spec', 'scope') === 'Namespaced',
      verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
      preferred: index === 0,
      subresources: ['status', 'scale']
        .filter(name => isSet(version, 'subresources', name))
        .map(name => ({ name, kind: name === 'scale' ? 'Scale' : kind, verbs: ['get', 'patch', 'update'] })),
    }))
}

/** Appends the planned resources that are not served yet. Returns `served` itself if there are none. */
export function addCrdResources(
  served: readonly ResourceInfo[],
  planned: readonly ResourceInfo[],
): readonly ResourceInfo[] {
  const added = planned.flatMap(info => {
    const versions = served.filter(({ group, kind }) => group === info.group && kind === info.kind)
    if (versions.some(({ version }) => version === info.version)) return []
    return versions.length === 0 ? info : { ...info, preferred: false }
  })
  return added.length === 0 ? served : [...served, ...added]
}
