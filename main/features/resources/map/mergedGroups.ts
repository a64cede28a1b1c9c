/** Combines groups that belong to the same application, and gives each result a unique title. */

import { applicationGroupId } from '#shared/kinds/index.ts'
import { createGroupIdentity, type Group } from './groupNames.ts'

/** If more groups than this would merge into a namespace's default group, they stay separate. */
const maxDefaultGroupParts = 60

/** Returns the merged groups, sorted by title, each mapped to its source groups. */
export function mergeGroups(groups: ReadonlyMap<string, Group>): ReadonlyMap<Group, readonly Group[]> {
  const merged = new Map<string, { readonly group: Group; readonly parts: Group[] }>()
  for (const part of groups.values()) {
    const group = findRelease(part, groups) ?? findParent(part) ?? part
    const entry = merged.get(group.id) ?? { group, parts: [] }
    entry.parts.push(part)
    merged.set(group.id, entry)
  }
  for (const [id, { group, parts }] of [...merged]) {
    if (group.application !== null || parts.length <= maxDefaultGroupParts) continue
    merged.delete(id)
    for (const part of parts)
      merged.set(part.id, { group: part, parts: [...(merged.get(part.id)?.parts ?? []), part] })
  }
  const titled = withUniqueTitles([...merged.values()].map(({ group }) => group))
  return new Map(titled.toSorted(byTitle).map(group => [group, merged.get(group.id)?.parts ?? []]))
}

/**
 * Finds the Helm, Flux or Argo CD release for a group that was identified only by labels or a Helm hook.
 * Hooks and PVCs have the release's labels, but no other reference to it.
 */
function findRelease(part: Group, groups: ReadonlyMap<string, Group>): Group | undefined {
  const { application } = part
  if (application?.source !== 'Labels' && application?.source !== 'Helm hook') return undefined
  const { source, namespace } = application
  // Helm does not record the release on a hook, but charts start a hook's name with the release name.
  const segments = source === 'Helm hook' ? application.name.split('-') : [application.name]
  for (; segments.length > 0; segments.pop()) {
    const name = segments.join('-')
    const argoGroup = groups.get(applicationGroupId({ source: 'Argo CD', name, namespace: '' }))
    const release =
      groups.get(applicationGroupId({ source: 'Flux HelmRelease', name, namespace })) ??
      (argoGroup && isDeployedBy(part, argoGroup) ? argoGroup : undefined) ??
      groups.get(applicationGroupId({ source: 'Helm release', name, namespace }))
    if (release !== undefined) return release
  }
  return undefined
}

/** An Argo CD group spans namespaces, so an equal name is not enough. */
function isDeployedBy({ application, namespace, members }: Group, argoGroup: Group): boolean {
  const namesRelease =
    application?.source === 'Helm hook' ||
    [...members.values()].some(({ labels }) => labels['app.kubernetes.io/instance'] === application?.name)
  return [...argoGroup.members.values()].some(resource => {
    const { delivery, links } = resource
    if (delivery === undefined) return resource.namespace === namespace
    if (links.some(({ id }) => members.has(id))) return true
    return namesRelease && !delivery.isRemote && delivery.targetNamespace === namespace
  })
}

/**
 * Returns the group that a label group merges into: the application in its `part-of` label, or the
 * namespace's default group if it has neither a `part-of` nor an `instance` label.
 */
function findParent(group: Group): Group | undefined {
  const { application, namespace, members } = group
  if (application?.source !== 'Labels') return undefined
  const roots = [...members.values()].filter(({ owners }) => owners.length === 0)
  const getLabelValues = (key: string): ReadonlySet<string> =>
    new Set(roots.flatMap(({ labels, podLabels }) => labels[key] || podLabels?.[key] || []))
  const [name, secondName] = getLabelValues('app.kubernetes.io/part-of')
  if (name !== undefined && secondName === undefined)
    return { ...group, ...createGroupIdentity({ ...application, name }, namespace) }
  const usesDefaultGroup = name === undefined && getLabelValues('app.kubernetes.io/instance').size === 0
  return usesDefaultGroup ? { ...group, ...createGroupIdentity(null, namespace) } : undefined
}

function withUniqueTitles(groups: readonly Group[]): readonly Group[] {
  const appNamespaces = new Set(groups.map(({ application }) => application?.namespace))
  return [...Map.groupBy(groups, ({ title }) => title).values()].flatMap(sameTitle => {
    const applications = sameTitle.filter(({ application }) => application !== null)
    const byNamespace = Map.groupBy(applications, ({ namespace }) => namespace)
    const qualifierOf = ({ application, namespace }: Group): string => {
      if (application === null)
        return sameTitle.length > 1 || (namespace !== '' && appNamespaces.has(namespace))
          ? 'other objects'
          : ''
      if (applications.length === 1) return ''
      if (namespace === '') return application.source
      return byNamespace.get(namespace)?.length === 1 ? namespace : `${namespace}, ${application.source}`
    }
    return sameTitle.map(group => {
      const qualifier = qualifierOf(group)
      return qualifier === '' ? group : { ...group, title: `${group.title} (${qualifier})` }
    })
  })
}

function byTitle(a: Group, b: Group): number {
  return a.title < b.title ? -1 : 1
}
