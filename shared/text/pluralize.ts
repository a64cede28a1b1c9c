const numberFormat = new Intl.NumberFormat('en')

/** Formats a count with its noun: `1 namespace`, `1,204 namespaces`. */
export function pluralize(count: number, singular: string, plural = `${singular}s`): string {
  return `${numberFormat.format(count)} ${count === 1 ? singular : plural}`
}
