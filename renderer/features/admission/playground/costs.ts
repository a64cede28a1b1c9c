/** The API server's cost limit per expression (PerCallLimit in apiserver/pkg/apis/cel/config.go). */
export const maxCost = 1_000_000

/** Returns the cost as a percentage of the limit. A nonzero cost is at least 1, so it stays visible. */
export function getCostPercent(cost: number): number {
  return Math.min(100, cost === 0 ? 0 : Math.max(1, (cost / maxCost) * 100))
}

export function formatCost(cost: number): string {
  return `CEL cost ${cost.toLocaleString('en-US')} (limit ${maxCost.toLocaleString('en-US')})`
}

const fieldLabels: Readonly<Record<string, string>> = {
  variables: 'Variable',
  matchConditions: 'Match condition',
  validations: 'Validation',
  auditAnnotations: 'Audit annotation',
  mutations: 'Mutation',
}

/** Formats `spec.validations[0].messageExpression` as `Validation 1 · message`. */
export function fieldTitle(field: string): string {
  const match = /^spec\.(\w+)\[(\d+)\]\.(.*)$/.exec(field)
  const label = fieldLabels[match?.[1] ?? '']
  if (match === null || label === undefined) return field === 'expression' ? 'Expression' : field
  const suffix = match[3] === 'messageExpression' ? ' · message' : ''
  return `${label} ${Number(match[2]) + 1}${suffix}`
}
