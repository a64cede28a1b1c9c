import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError, isAppError } from '#shared/errors/index.ts'
import { kindNames, type ResourceInfo } from '#shared/kube/index.ts'
import { UsageError } from './exit.ts'
import type { OpenedSource } from './session.ts'

/** The resources of a category such as `all`, or else the one resource with this name. */
export function findKinds(api: ApiClient, text: string, isSnapshot: boolean): readonly ResourceInfo[] {
  const { resources, failures } = api.discovery.get()
  const categoryResources = resources.filter(info => info.preferred && info.categories.includes(text))
  for (const { groupVersion } of categoryResources.length > 0 ? failures : [])
    console.error(`warning: Discovery failed for ${groupVersion}, so "${text}" may be incomplete.`)
  return categoryResources.length > 0 ? categoryResources : [findKind(api, text, isSnapshot)]
}

/**
 * Resolves a plural, singular, kind or short name, optionally followed by `.group` or `.version.group`.
 * Full names win over short names, then preferred versions, then the core group.
 * @throws AppError `gone` when no resource matches
 */
export function findKind(api: ApiClient, text: string, isSnapshot = false): ResourceInfo {
  const { resources, failures } = api.discovery.get()
  const [name = '', ...rest] = text.toLowerCase().split('.')
  const suffix = rest.join('.')
  const [match] = resources
    .filter(info => kindNames(info).includes(name) && matchesSuffix(info, suffix))
    .sort((a, b) => rank(a, name) - rank(b, name))
  if (match !== undefined) return match
  const causes = failures.map(
    ({ groupVersion, error }) => `Discovery failed for ${groupVersion}: ${error.message}`,
  )
  const { snapshotError } = api.session.state.get()
  throw new AppError({
    kind: 'gone',
    context: api.context,
    message: isSnapshot
      ? `The snapshot has no resource type "${text}".`
      : `The API server has no resource type "${text}".`,
    causes: snapshotError ? [snapshotError.message] : causes,
  })
}

function matchesSuffix(info: ResourceInfo, suffix: string): boolean {
  return ['', info.group, `${info.version}.${info.group}`, info.version].includes(suffix)
}

function rank(info: ResourceInfo, name: string): number {
  const isFullName = [info.resource, info.singular, info.kind.toLowerCase()].includes(name)
  return (isFullName ? 0 : 4) + (info.preferred ? 0 : 2) + (info.group === '' ? 0 : 1)
}

/** Runs `findKind` or `findKinds`, and reports an unknown type as a usage error. */
export function requireKind<T>(
  { api, entry }: OpenedSource,
  type: string,
  find: (...args: Parameters<typeof findKinds>) => T,
): T {
  try {
    return find(api, type, entry.origin === 'snapshot')
  } catch (error) {
    // If discovery failed for a group, the type may exist after all.
    throw isAppError(error) && !error.body.causes?.length ? new UsageError(error.body.message) : error
  }
}
