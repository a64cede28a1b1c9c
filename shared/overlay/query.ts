import {
  fieldText,
  type KubeObject,
  matchesFields,
  matchesLabels,
  parseFieldSelector,
  parseLabelSelector,
} from '#shared/kube/index.ts'

/** An absent or empty field matches every object. */
export interface OverlayQuery {
  readonly group: string
  readonly kind: string
  readonly namespace?: string
  readonly name?: string
  readonly labelSelector?: string
  readonly fieldSelector?: string
}

export interface ParsedQuery {
  readonly namespace: string
  /** From `name` or the field selector. Empty if the query names no object. */
  readonly name: string
  readonly matches: (object: KubeObject) => boolean
}

/** Returns null if a selector is invalid. */
export function parseQuery(query: OverlayQuery): ParsedQuery | null {
  const labels = parseLabelSelector(query.labelSelector ?? '')
  const fields = parseFieldSelector(query.fieldSelector ?? '')
  if (!labels.ok || !fields.ok) return null
  const nameTerm = fields.selector.find(({ field, negated }) => field === 'metadata.name' && !negated)
  const name = query.name || (nameTerm?.value ?? '')
  const { namespace = '' } = query
  return {
    namespace,
    name,
    matches: object =>
      (namespace === '' || object.metadata.namespace === namespace) &&
      (name === '' || object.metadata.name === name) &&
      matchesLabels(labels.selector, object.metadata.labels) &&
      matchesFields(fields.selector, field => fieldText(object, field)),
  }
}
