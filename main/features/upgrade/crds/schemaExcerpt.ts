import type { CrdChange } from '#shared/apiserver/crd/types.ts'
import { printYaml } from '#shared/diff/index.ts'
import type { ReportedChange } from '#shared/ipc/index.ts'
import { at, type Fields, fieldsOf, isEqual, isMapping, objectsAt } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { anyItem, splitSchemaPath } from './fieldUse.ts'

/** Nested schemas have their own changes. */
const nestedKeys = new Set(['properties', 'items', 'additionalProperties', 'schema'])
const maxLength = 2000

/** The keywords that differ at the position of a change. */
export function getSchemaExcerpts(
  before: Fields,
  after: Fields,
  change: CrdChange,
): Pick<ReportedChange, 'before' | 'after'> {
  const oldNode = findNode(before, change)
  const newNode = findNode(after, change)
  const print = (node: Fields, other: Fields): string => {
    const entries = Object.entries(node)
      .filter(
        ([key, value]) =>
          !(nestedKeys.has(key) && isMapping(value)) &&
          (key === 'description') === (change.type === 'descriptionChanged') &&
          (key === 'required') === change.type.startsWith('required') &&
          !isEqual(value, other[key]),
      )
      .map(([key, value]) => [key, withoutCommonItems(value, other[key])] as const)
      .filter(([, value]) => !isEqual(value, []))
    return entries.length === 0 ? '' : truncate(printYaml(Object.fromEntries(entries)).trimEnd(), maxLength)
  }
  return { before: print(oldNode, newNode), after: print(newNode, oldNode) }
}

function withoutCommonItems(value: unknown, other: unknown): unknown {
  if (!Array.isArray(value) || !Array.isArray(other)) return value
  return value.filter(item => !other.some(otherItem => isEqual(item, otherItem)))
}

function findNode(crd: Fields, { version, path, type }: CrdChange): Fields {
  const versionSpec = objectsAt(crd, 'spec', 'versions').find(({ name }) => name === version)
  let node = at(versionSpec, 'schema', 'openAPIV3Schema')
  if (path === '') return { ...versionSpec, ...fieldsOf(node) }
  const names = splitSchemaPath(path)
  // A field's parent declares whether it is required.
  for (const name of type.startsWith('required') ? names.slice(0, -1) : names)
    node =
      name === anyItem
        ? (at(node, 'items') ?? at(node, 'additionalProperties'))
        : at(node, 'properties', name)
  return fieldsOf(node)
}
