/** The API server's cost limit per expression (PerCallLimit in apiserver/pkg/apis/cel/config.go). */
export const mostCost = 1_000_000

const numbers = new Intl.NumberFormat('en-US')

/** Returns the cost as a percentage of the limit. A nonzero cost is at least 1, so it stays visible. */
export function costShare(cost: number): number {
  return Math.min(100, cost === 0 ? 0 : Math.max(1, (cost / mostCost) * 100))
}

export function costText(cost: number): string {
  return `CEL cost ${numbers.format(cost)} (limit ${numbers.format(mostCost)})`
}

const lists: Readonly<Record<string, string>> = {
  variables: 'Variable',
  matchConditions: 'Match condition',
  validations: 'Validation',
  auditAnnotations: 'Audit annotation',
  mutations: 'Mutation',
}

/** Formats `spec.validations[0].messageExpression` as `Validation 1 · message`. */
export function fieldTitle(field: string): string {
  const match = /^spec\.(\w+)\[(\d+)\]\.(.*)$/.exec(field)
  const list = lists[match?.[1] ?? '']
  if (match === null || list === undefined) return field === 'expression' ? 'Expression' : field
  const part = match[3] === 'messageExpression' ? ' · message' : ''
  return `${list} ${Number(match[2]) + 1}${part}`
}
