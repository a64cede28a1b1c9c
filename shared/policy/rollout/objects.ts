import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { findUnmetRequirement, readSelector } from '#shared/admission/model/selectors.ts'
import { valueAt, withoutValue, withValue } from '#shared/diff/index.ts'
import { appError } from '#shared/errors/index.ts'
import {
  type FieldPath,
  getListError,
  isEqual,
  itemsOf,
  type KubeObject,
  listOf,
  textAt,
} from '#shared/kube/index.ts'
import { hashText } from '#shared/text/index.ts'
import { getOriginalName } from '../audit/copies.ts'
import { toCatalogNamespace } from '../catalog/catalog.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import type { Changes, Exemption } from './types.ts'

export const nameLabel = 'kubernetes.io/metadata.name'
export const exceptionAnnotationPrefix = 'gatehouse/exception-'

/** @throws AppError unless the list is complete, because a change built from part of it could be wrong */
export function listAll(source: EngineObjects, group: string, kind: string, namespace = ''): KubeObject[] {
  const list = source.objects({ group, version: '', kind, namespace, name: '' })
  const error = list.state === 'loading' ? { message: 'They are still loading.' } : getListError(list)
  if (error === null) return [...itemsOf(list)]
  throw appError('denied', `Could not list all ${kind} objects. ${error.message}`)
}

export function listNamespaces(source: EngineObjects): readonly CatalogNamespace[] {
  return listAll(source, '', 'Namespace').map(toCatalogNamespace)
}

export function selectsNamespace(selector: unknown, { labels }: CatalogNamespace): boolean {
  return findUnmetRequirement(readSelector(selector), labels ?? {}) === null
}

/** Returns the object with this name or, for a copy, its original. @throws AppError `gone` */
export function findOriginal(objects: readonly KubeObject[], name: string): KubeObject {
  const object = objects.find(({ metadata }) => metadata.name === name)
  if (object === undefined) throw appError('gone', `${name} was not found. It may have been deleted.`)
  return objects.find(({ metadata }) => metadata.name === getOriginalName(object)) ?? object
}

/** Removes the field if the value is undefined. */
export const setField = (object: KubeObject, path: FieldPath, value: unknown): KubeObject =>
  (value === undefined ? withoutValue(object, path) : withValue(object, path, value)) as KubeObject

/** Appends an item to a list, unless the list has it. */
export function addItem(object: KubeObject, path: FieldPath, item: unknown): KubeObject {
  const items = listOf(valueAt(object, path))
  return items.some(other => isEqual(other, item)) ? object : setField(object, path, [...items, item])
}

export const toChanges = (before: KubeObject | null, after: KubeObject | null): Changes =>
  isEqual(before, after) ? [] : [{ before, after }]

export function describeExemption({ scope, namespace, info, workload }: Exemption): string {
  if (scope === 'namespace') return `namespace ${namespace}`
  return `${info.kind} ${namespace && `${namespace}/`}${workload.metadata.name}`
}

/** Quotes the message of each CEL validation, or else its expression. */
export function describeValidations(validations: readonly unknown[]): string {
  return validations
    .map(item => `“${(textAt(item, 'message') || textAt(item, 'expression')).trim()}”`)
    .join(', ')
}

/** A DNS label. The hash keeps it unique after shortening, and when a dash in a name makes it ambiguous. */
export function toExceptionName(exemption: Exemption, policy = ''): string {
  const text = `${describeExemption(exemption)} ${policy}`.toLowerCase()
  const words = text.replace(/[^a-z0-9]+/g, '-').slice(0, 46)
  return `${words.replace(/-$/, '')}-${hashText(`${text} ${exemption.rule}`).slice(0, 6)}`
}

/** Stores the reason in an annotation, one for each exception. */
export function withReason(object: KubeObject, exemption: Exemption): KubeObject {
  const path = ['metadata', 'annotations', `${exceptionAnnotationPrefix}${toExceptionName(exemption)}`]
  return setField(object, path, exemption.reason)
}
