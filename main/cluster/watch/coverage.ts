import { matchesFields, matchesLabels, parseFieldSelector, parseLabelSelector } from '#shared/kube/index.ts'
import type { ReceivedItem, RequestFormat, WatchTarget } from './types.ts'

/** What one store requests from the API server. */
export interface WatchQuery {
  readonly target: WatchTarget
  readonly options: RequestFormat
  /** Null if only the API server can evaluate the selector. */
  readonly labelFilter: ItemFilter | null
  readonly fieldFilter: ItemFilter | null
}

type ItemFilter = (item: ReceivedItem) => boolean

export function createQuery(target: WatchTarget, options: RequestFormat): WatchQuery {
  const labels = parseLabelSelector(target.labelSelector)
  const fields = parseFieldSelector(target.fieldSelector)
  // Each kind defines its other selectable fields, and they are not always paths in the object.
  const isByName = fields.ok && fields.selector.every(({ field }) => field === 'metadata.name')
  return {
    target,
    options,
    labelFilter: labels.ok ? ({ object }) => matchesLabels(labels.selector, object?.metadata.labels) : null,
    fieldFilter: isByName ? ({ name }) => matchesFields(fields.selector, () => name) : null,
  }
}

/** Only the API server can print Table cells, and unmasked messages must not reach other stores. */
export function isShareable({ format, preserveBigInts, preserveMessages }: RequestFormat): boolean {
  return format !== 'table' && !preserveBigInts && !preserveMessages
}

/** Whether the events of `narrow` can be derived from those of `wide`. Both must be for the same resource. */
export function covers(wide: WatchQuery, narrow: WatchQuery): boolean {
  const { namespace, labelSelector, fieldSelector } = wide.target
  return (
    (namespace === narrow.target.namespace || namespace === '') &&
    (wide.options.format === narrow.options.format || narrow.options.format === 'metadata') &&
    (labelSelector === narrow.target.labelSelector ||
      (labelSelector === '' && narrow.labelFilter !== null)) &&
    (fieldSelector === narrow.target.fieldSelector || (fieldSelector === '' && narrow.fieldFilter !== null))
  )
}

/** Applies the conditions of `narrow` that the API server has not already applied for `wide`. */
export function selects(wide: WatchQuery, narrow: WatchQuery, item: ReceivedItem): boolean {
  const { namespace, labelSelector, fieldSelector } = narrow.target
  return (
    (namespace === wide.target.namespace || namespace === item.namespace) &&
    (fieldSelector === wide.target.fieldSelector || narrow.fieldFilter?.(item) === true) &&
    (labelSelector === wide.target.labelSelector || narrow.labelFilter?.(item) === true)
  )
}
