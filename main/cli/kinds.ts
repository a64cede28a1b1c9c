import type { ApiClient } from '#main/cluster/api/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { kindNames, type ResourceInfo } from '#shared/kube/index.ts'

/** The resources of a category such as `all`, or else the one resource with this name. */
export function findKinds(api: ApiClient, text: string, isDump: boolean): readonly ResourceInfo[] {
  const { resources, failures } = api.discovery.get()
  const members = resources.filter(info => info.preferred && info.categories.includes(text))
  for (const { groupVersion } of members.length > 0 ? failures : [])
    console.error(`warning: Discovery failed for ${groupVersion}, so "${text}" may be incomplete.`)
  return members.length > 0 ? members : [findKind(api, text, isDump)]
}

/**
 * Resolves a plural, singular, kind or short name, optionally followed by `.group` or `.version.group`.
 * Full names win over short names, then preferred versions, then the core group.
 * @throws AppError `gone` when no resource matches
 */
export function findKind(api: ApiClient, text: string, isDump = false): ResourceInfo {
  const { resources, failures } = api.discovery.get()
  const [word = '', ...rest] = text.toLowerCase().split('.')
  const suffix = rest.join('.')
  const candidates = resources
    .filter(info => kindNames(info).includes(word) && fits(info, suffix))
    .sort((a, b) => rank(a, word) - rank(b, word))
  const [found] = candidates
  if (found !== undefined) return found
  const causes = failures.map(
    ({ groupVersion, error }) => `Discovery failed for ${groupVersion}: ${error.message}`,
  )
  const { damage } = api.session.state.get()
  throw new AppError({
    kind: 'gone',
    context: api.context,
    message: isDump
      ? `The snapshot has no resource type "${text}".`
      : `The API server has no resource type "${text}".`,
    causes: damage ? [damage.message] : causes,
  })
}

function fits(info: ResourceInfo, suffix: string): boolean {
  return (
    suffix === '' ||
    suffix === info.group ||
    suffix === `${info.version}.${info.group}` ||
    suffix === info.version
  )
}

function rank(info: ResourceInfo, word: string): number {
  const isFullName = [info.resource, info.singular, info.kind.toLowerCase()].includes(word)
  return (isFullName ? 0 : 4) + (info.preferred ? 0 : 2) + (info.group === '' ? 0 : 1)
}
