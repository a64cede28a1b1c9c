import type { Mark } from '#renderer/components/matrix/Matrix.tsx'
import type { DriftParams } from '#renderer/routing/index.ts'
import { type DriftRow, foldItems } from '#shared/drift/rows.ts'
import { describeCell, isDrift } from '#shared/drift/table.ts'
import type { DriftCell, DriftItem } from '#shared/drift/types.ts'
import type { Settings } from '#shared/ipc/index.ts'
import { type ContextId, namespacedName, ownValue } from '#shared/kube/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

/** The contexts that the URL asks for, whether open or not, starting with the reference. */
export function getChosenContexts(
  { reference, contexts, group }: Pick<DriftParams, 'reference' | 'contexts' | 'group'>,
  groups: Settings['clusterGroups'],
  openContexts: readonly ContextId[],
): readonly ContextId[] {
  const members = group === '' ? openContexts : (groups.find(({ name }) => name === group)?.contexts ?? [])
  return [...new Set([reference, ...(contexts.length > 0 ? contexts : members)])].filter(id => id !== '')
}

/** A category other than Applications lists its objects unfolded. */
export function filterItems(
  items: readonly DriftItem[],
  { category, filter }: Pick<DriftParams, 'category' | 'filter'>,
): readonly DriftRow[] {
  const terms = splitFilterTerms(filter)
  const toText = ({ object, cells, versions = [], members = [] }: DriftRow): string =>
    [
      object.kind,
      namespacedName(object),
      ...cells.map(describeCell),
      ...versions.flatMap(({ images }) => images),
      ...members.map(toText),
    ].join('\n')
  const matchesText = (row: DriftRow): boolean => {
    const text = toText(row).toLowerCase()
    return terms.every(term => text.includes(term))
  }
  return (category === '' || category === 'application' ? foldItems(items) : items).filter(
    item => (category === '' || item.category === category) && (terms.length === 0 || matchesText(item)),
  )
}

export function getKindLabel({ kind }: DriftItem['object']): string {
  return kind === 'CustomResourceDefinition' ? 'CRD' : kind
}

export function getCellMark(cell: DriftCell): Mark {
  if (cell.state === 'unknown') return 'diamond'
  if (!isDrift(cell)) return cell.isExpected ? 'ring' : 'dash'
  return cell.state === 'missing' ? 'square' : cell.state === 'extra' ? 'plus' : 'triangle'
}

/** Returns the `expectedDrift` setting after marking or unmarking a cell. */
export function toggleExpected(
  expected: Settings['expectedDrift'],
  context: ContextId,
  { fingerprint, isExpected }: DriftCell,
): Settings['expectedDrift'] {
  const others = (ownValue(expected, context) ?? []).filter(other => other !== fingerprint)
  const next = { ...expected, [context]: isExpected ? others : [...others, fingerprint] }
  return Object.fromEntries(Object.entries(next).filter(([, fingerprints]) => fingerprints.length > 0))
}
