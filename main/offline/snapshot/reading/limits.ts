/** Limits that protect against malicious snapshots. Real snapshots stay well below them. */
export interface Limits {
  /** Total number of files in all folders and archives. */
  readonly files: number
  /** Total decompressed size of all archives. */
  readonly expandedBytes: number
  /** Maximum compression ratio. Files that exceed it may expand to `ratioAllowanceBytes` in total. */
  readonly ratio: number
  readonly ratioAllowanceBytes: number
  /** Maximum depth of nested archives. */
  readonly maxNesting: number
  /** Size of one object's text. For comparison, etcd rejects objects above 1.5 MB. */
  readonly objectBytes: number
  /** Reading a file stops after this many bytes or documents in a row with no object. Logs are exempt. */
  readonly bytesWithoutObject: number
  readonly documentsWithoutObject: number
  /** Size of a nested zip, which must be buffered in memory. */
  readonly innerZipBytes: number
  /** Total size of all loaded objects. */
  readonly totalObjectBytes: number
}

const megabyte = 1024 * 1024

export const defaultLimits: Limits = {
  files: 500_000,
  expandedBytes: 16 * 1024 * megabyte,
  ratio: 400,
  ratioAllowanceBytes: 32 * megabyte,
  maxNesting: 4,
  objectBytes: 15 * megabyte,
  bytesWithoutObject: 32 * megabyte,
  documentsWithoutObject: 50_000,
  innerZipBytes: 256 * megabyte,
  totalObjectBytes: 3 * 1024 * megabyte,
}
