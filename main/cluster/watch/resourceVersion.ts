/** Decimal resourceVersions of one resource are ordered (KEP-5504). Aggregated APIs may use other strings. */
export function isOrdered(version: string): boolean {
  return /^[1-9]\d*$/.test(version)
}

/** Compares ordered versions, which can have any length. The empty string comes before all of them. */
export function isAfter(version: string, other: string): boolean {
  return version.length === other.length ? version > other : version.length > other.length
}
