const numbers = new Intl.NumberFormat('en')

/** Formats a count with its noun: `1 namespace`, `1,204 namespaces`. */
export function counted(count: number, singular: string, plural = `${singular}s`): string {
  return `${numbers.format(count)} ${count === 1 ? singular : plural}`
}
