import { pluralize } from '#shared/text/index.ts'
import type { DriftCategory, DriftCell, DriftMatrix } from './types.ts'
import { describeVersions } from './versions.ts'

/** In display order. */
export const driftCategories: Readonly<Record<DriftCategory, string>> = {
  application: 'Applications',
  policy: 'Policies',
  webhook: 'Webhooks',
  podSecurity: 'Pod Security',
  crd: 'CRDs',
  helm: 'Helm releases',
  rbac: 'Cluster RBAC',
  role: 'Namespace RBAC',
}

/** Shown with every comparison of applications. */
export const notComparedNote =
  'Not compared: ConfigMaps, Secrets, Services, Jobs, custom resources and other kinds. For workloads, only images are compared.'

/** True for a difference that the user has not marked as expected. */
export function isDrift({ state, isExpected }: DriftCell): boolean {
  return state !== 'same' && state !== 'unknown' && !isExpected
}

/** True if any cell is known to differ, even as expected. */
export const hasDifference = (cells: readonly DriftCell[]): boolean => cells.some(cell => cell.fingerprint)

export function describeCell({ state, differences, isExpected }: DriftCell): string {
  const details = differences.map(({ summary }) => summary).join('; ')
  const text = state === 'same' ? 'Same' : state === 'unknown' ? `Unknown: ${details}` : details
  return isExpected ? `${text} (expected)` : text
}

/** The one verdict of the Drift tab, the CLI and the report. */
export function summarizeDrift({ isLoading, items, sameCount, incomplete }: DriftMatrix): {
  readonly headline: string
  readonly tone: 'warning' | 'unknown' | 'good'
} {
  if (isLoading) return { headline: 'Comparing…', tone: 'unknown' }
  const total = sameCount + items.filter(({ cells }) => cells.some(({ state }) => state !== 'same')).length
  const count = items.filter(({ cells }) => cells.some(isDrift)).length
  if (count > 0)
    return {
      headline: `${count} of ${pluralize(total, 'object')} ${count === 1 ? 'differs' : 'differ'}`,
      tone: 'warning',
    }
  if (incomplete.length > 0 || items.some(({ cells }) => cells.some(({ state }) => state === 'unknown')))
    return { headline: 'Unknown: some objects could not be compared', tone: 'unknown' }
  const expected = total > sameCount ? 'unexpected ' : ''
  return { headline: `No ${expected}drift in ${pluralize(total, 'object')}`, tone: 'good' }
}

/** The matrix as text cells, with a header row. `names` are the context names, starting with the reference. */
export function toDriftTable(
  { items }: DriftMatrix,
  names: readonly string[],
): readonly (readonly string[])[] {
  // Without applications, the table keeps its released columns.
  const hasVersions = items.some(({ versions }) => versions)
  const versionTitles = hasVersions ? ['Application', ...names.map(name => `Version in ${name}`)] : []
  return [
    ['Category', 'Kind', 'Namespace', 'Name', ...names.slice(1), ...versionTitles],
    ...items.map(({ category, object: { kind, namespace, name }, cells, application, versions }) => [
      driftCategories[category],
      kind,
      namespace,
      name,
      ...cells.map(describeCell),
      ...(hasVersions
        ? [
            application?.name ?? '',
            ...(versions?.map(version => describeVersions([version])) ?? names.map(() => '')),
          ]
        : []),
    ]),
  ]
}
