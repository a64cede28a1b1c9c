/** Formats a double like Go's `%g`: `1`, `1.5`, `1e+06`, `NaN`, `+Inf`. */
export function printDouble(value: number): string {
  if (Number.isNaN(value)) return 'NaN'
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf'
  if (Object.is(value, -0)) return '-0'
  const exponent = value === 0 ? 0 : Number(value.toExponential().split('e')[1])
  // At shortest precision, Go uses an exponent for magnitudes >= 1e6 or < 1e-4.
  if (exponent < 6 && exponent >= -4) return value.toString()
  const [mantissa = '', exponentText = ''] = value.toExponential().split('e')
  const paddedExponent = exponentText.replace(/^[+-]/, '').padStart(2, '0')
  return `${mantissa}e${exponentText.startsWith('-') ? '-' : '+'}${paddedExponent}`
}
