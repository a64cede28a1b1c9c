import { getArgoSources, getFluxSource, kindOf, type ManagedBy, namespaceOf } from '#shared/kinds/index.ts'
import { at, type KubeObject, listAt, namespacedName, textAt } from '#shared/kube/index.ts'

/** The Kustomization, HelmRelease, Application or Helm release that manages an object. */
export interface Manager extends ManagedBy {
  /** Empty if unknown. */
  readonly namespace: string
  /** Null for a Helm release, and if it was not found or could not be read. */
  readonly object: KubeObject | null
  readonly isUnreadable?: boolean
  /** The source of a Kustomization. */
  readonly source?: KubeObject | null
  /** The manager of this manager, if this one contains a chart's values. */
  readonly parent?: Manager | null
}

export interface SourceLocation {
  /** A URL without credentials, or the name of the Flux source if its URL is unknown. */
  readonly repository: string
  readonly path: string
  /** The branch, tag or commit. Empty for the default. */
  readonly revision: string
}

export function formatManager(manager: Manager): string {
  return manager.name === '' ? manager.tool : `${manager.tool} ${manager.kind} ${namespacedName(manager)}`
}

/** Whether the manager installs a chart that is configured in the manager's own manifest. */
export function containsValues({ kind, object }: Manager): boolean {
  if (kind !== 'Application') return kind === 'HelmRelease'
  return object !== null && getArgoSources(object).every(source => textAt(source, 'chart') !== '')
}

/** Where to make a lasting change. An Application can have several sources. */
export function locateSources(manager: Manager): readonly SourceLocation[] {
  const { kind, object, source, parent } = manager
  if (containsValues(manager)) return parent ? locateSources(parent) : []
  if (kind === 'Application')
    return getArgoSources(object)
      .filter(item => textAt(item, 'chart') === '')
      .map(item => ({
        repository: withoutCredentials(textAt(item, 'repoURL')),
        path: textAt(item, 'path') || '.',
        revision: textAt(item, 'targetRevision').replace(/^HEAD$/, ''),
      }))
  const reference = getFluxSource(object)
  if (reference === null) return []
  return [
    {
      repository:
        withoutCredentials(textAt(source, 'spec', 'url')) || `${reference.kind} ${namespacedName(reference)}`,
      path: textAt(object, 'spec', 'path') || '.',
      revision: getSourceRevision(at(source, 'spec')),
    },
  ]
}

/** The field of a Flux source's `ref` that takes precedence. */
export function getSourceRevision(spec: unknown): string {
  return (
    ['commit', 'digest', 'name', 'semver', 'tag', 'branch']
      .map(field => textAt(spec, 'ref', field))
      .find(Boolean) ?? ''
  )
}

/** A token can also be the user name, or be in the query. */
export function withoutCredentials(url: string): string {
  return url.replace(/^([\w+]+:\/\/)?(?!(?:ssh:\/\/)?git@).*@/, '$1').replace(/[?#].*/, '')
}

export function formatSources(locations: readonly SourceLocation[]): string {
  return locations
    .map(({ repository, path, revision }) => {
      const folder = /^\.?\/?$/.test(path) ? 'the root folder' : path
      return `${folder} in ${repository}${revision && ` (${revision})`}`
    })
    .join(' or ')
}

/** Whether the manager's status lists the object as part of its source. Null if it lists nothing. */
export function isInInventory(manager: Manager, object: KubeObject): boolean | null {
  const { group, kind } = kindOf(object)
  const [namespace, name] = [namespaceOf(object), object.metadata.name]
  if (manager.kind === 'Application') {
    const resources = listAt(manager.object, 'status', 'resources')
    const fields = Object.entries({ group, kind, namespace, name })
    const entry = resources.find(item => fields.every(([field, value]) => textAt(item, field) === value))
    return resources.length === 0 ? null : entry !== undefined && at(entry, 'requiresPruning') !== true
  }
  const entries = listAt(manager.object, 'status', 'inventory', 'entries')
  const id = [namespace, name, group, kind].join('_')
  const ids = [id, id.replaceAll(':', '__')]
  return entries.length === 0 ? null : entries.some(entry => ids.includes(textAt(entry, 'id')))
}

export function isSuspended({ object }: Manager): boolean {
  return (
    at(object, 'spec', 'suspend') === true ||
    textAt(object, 'metadata', 'annotations', 'argocd.argoproj.io/skip-reconcile') === 'true'
  )
}
