import type { Address } from './address.ts'

/** Replaces every context that an address refers to. Empty fields stay empty. */
export function mapContexts(address: Address, replace: (context: string) => string): Address {
  const map = (context: string): string => (context === '' ? '' : replace(context))
  const mapped = 'context' in address ? { ...address, context: map(address.context) } : address
  switch (mapped.view) {
    case 'drift': {
      const { reference, contexts, column } = mapped.params
      const params = { reference: map(reference), contexts: contexts.map(map), column: map(column) }
      return { ...mapped, params: { ...mapped.params, ...params } }
    }
    case 'list':
      return { ...mapped, query: { ...mapped.query, merged: mapped.query.merged.map(map) } }
    case 'access':
      return { ...mapped, place: { ...mapped.place, cluster: map(mapped.place.cluster) } }
    case 'compare': {
      const { before, after, other } = mapped.compare
      const mapSide = (side: typeof before): typeof before => side && { ...side, context: map(side.context) }
      const compare = { before: mapSide(before), after: mapSide(after), other: map(other) }
      return { ...mapped, compare: { ...mapped.compare, ...compare } }
    }
    default:
      return mapped
  }
}
