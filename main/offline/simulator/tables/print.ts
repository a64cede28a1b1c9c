import { at, type Fields, fieldsOf, type KubeObject, listAt, listOf, ownValue } from '#shared/kube/index.ts'
import { toText } from './cells.ts'

export type Cell = string | number | boolean | null

/** Returns the cells that follow the name. `now` is in milliseconds since the epoch. */
export type Printer = (object: KubeObject, now: number) => readonly Cell[]

/** Formats labels as `a=b,c=d`. */
export function labelsCell(labels: unknown): string {
  const pairs = Object.entries(fieldsOf(labels)).map(([key, value]) => `${key}=${toText(value)}`)
  return pairs.length === 0 ? '<none>' : pairs.sort().join(',')
}

/** Formats a `metav1.LabelSelector` as a selector string. */
export function selectorCell(selector: unknown): string {
  const terms = Object.entries(fieldsOf(at(selector, 'matchLabels'))).map(([key, value]) => ({
    key,
    term: `${key}=${toText(value)}`,
  }))
  for (const expression of listAt(selector, 'matchExpressions')) {
    const key = toText(at(expression, 'key'))
    const values = listAt(expression, 'values')
      .map(value => toText(value))
      .sort()
      .join(',')
    const termsByOperator = {
      In: `${key} in (${values})`,
      NotIn: `${key} notin (${values})`,
      Exists: key,
      DoesNotExist: `!${key}`,
    }
    const term = ownValue(termsByOperator, toText(at(expression, 'operator')))
    if (term !== undefined) terms.push({ key, term })
  }
  terms.sort((a, b) => (a.key < b.key ? -1 : 1))
  return terms.length === 0 ? '<none>' : terms.map(({ term }) => term).join(',')
}

/** Returns the Containers and Images cells for a Pod template. */
export function containerCells(template: unknown): readonly [string, string] {
  const containers = listAt(template, 'spec', 'containers')
  return [
    containers.map(container => toText(at(container, 'name'))).join(','),
    containers.map(container => toText(at(container, 'image'))).join(','),
  ]
}

export function createdAt(object: KubeObject): string {
  return toText(object.metadata.creationTimestamp)
}

const accessModeAbbreviations: Fields = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}

export function accessModesCell(modes: unknown): string {
  return listOf(modes)
    .map(mode => toText(accessModeAbbreviations[toText(mode)]))
    .filter(mode => mode !== '')
    .join(',')
}

export function booleanCell(value: unknown): string {
  if (typeof value !== 'boolean') return '<unset>'
  return value ? 'True' : 'False'
}
