interface KindName {
  readonly kind: string
  /** The resource name from discovery or a CRD. Without it, the plural follows the rules of English. */
  readonly resource?: string
}

/** The plural of a kind, with the kind's capitalization: `NetworkPolicies`. */
export function pluralOf({ kind, resource }: KindName): string {
  if (resource === undefined) return englishPlural(kind)
  const stem = resource.endsWith('ies') ? kind.replace(/y$/i, '') : kind
  return resource.startsWith(stem.toLowerCase()) ? stem + resource.slice(stem.length) : kind
}

/** The conventional resource name of a kind. Use it only if discovery does not list the kind. */
export function guessResourceName(kind: string): string {
  return englishPlural(kind).toLowerCase()
}

function englishPlural(kind: string): string {
  if (/(?:ss|us|is|as|x|z|ch|sh)$/i.test(kind) || kind.endsWith('S')) return `${kind}es`
  // Endpoints and many Gatekeeper constraints are already plural.
  if (kind.endsWith('s')) return kind
  return /[^aeiou]y$/i.test(kind) ? `${kind.slice(0, -1)}ies` : `${kind}s`
}
