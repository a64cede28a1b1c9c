const factors: ReadonlyMap<string, number> = new Map([
  ['n', 1e-9],
  ['u', 1e-6],
  ['m', 1e-3],
  ['', 1],
  ['k', 1e3],
  ['M', 1e6],
  ['G', 1e9],
  ['T', 1e12],
  ['P', 1e15],
  ['E', 1e18],
  ['Ki', 2 ** 10],
  ['Mi', 2 ** 20],
  ['Gi', 2 ** 30],
  ['Ti', 2 ** 40],
  ['Pi', 2 ** 50],
  ['Ei', 2 ** 60],
])

/**
 * Parses a quantity (`500m`, `1.5Gi`, `1e3`) for sorting and approximate sums. Returns null if invalid. Loses
 * precision above 2^53.
 */
export function quantityToNumber(text: string): number | null {
  const match = /^([+-]?(?:\d+\.?\d*|\.\d+))(?:[eE]([+-]?\d+)|([numkMGTPE]i?|Ki)?)$/.exec(text)
  if (match === null) return null
  const [, digits = '', exponent, suffix = ''] = match
  const factor = exponent === undefined ? factors.get(suffix) : 10 ** Number(exponent)
  return factor === undefined ? null : Number(digits) * factor
}

/** Scales a number or a percentage. Source: apimachinery, intstr.GetScaledValueFromIntOrPercent. */
export function scaleCount(value: unknown, total: number, round: (value: number) => number): number {
  return (typeof value === 'string' ? round((Number.parseInt(value, 10) * total) / 100) : Number(value)) || 0
}
