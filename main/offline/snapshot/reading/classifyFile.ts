/** The likely content of a file, based on its path. */
export type FileCategory = 'objects' | 'log' | 'other'

const manifestNamePattern = /\.(?:ya?ml|json|jsonl|ndjson)$/i
const logNamePattern = /(?:\.log(?:\.[\w.-]+)?|\.logs?\.txt|\/logs?\.txt|\.journal|\/journal)$/i
const logFolderPattern =
  /\/(?:audit_logs|host_service_logs|node_logs)\/|\/(?:podlogs\/[^/]+|pods)\/[^/]+\/logs\/[^/]+\.txt$/

export function classifyFile(path: string): FileCategory {
  const posixPath = path.includes('\\') ? path.replaceAll('\\', '/') : path
  if (logFolderPattern.test(posixPath) || logNamePattern.test(posixPath)) return 'log'
  return manifestNamePattern.test(posixPath) ? 'objects' : 'other'
}

/** `__MACOSX`, or a path segment that starts with a dot, other than `.` and `..`. */
const hiddenSegmentPattern = /(?:^|\/)(?:__MACOSX(?:\/|$)|\.(?!\.?(?:\/|$)))/

/** Whether an archive entry is hidden or is macOS metadata. */
export function isHiddenEntry(name: string): boolean {
  return hiddenSegmentPattern.test(name)
}

const typeFieldPattern = /(?:^|\n|[{,])\s*"?(?:apiVersion|kind)"?\s*:/

/** Whether the start of a file looks like a Kubernetes manifest. */
export function looksLikeObjects(head: Buffer): boolean {
  return typeFieldPattern.test(head.toString('latin1'))
}

/** Returns the format's name based on its magic bytes, or an empty string. */
export function detectUnsupportedCompression(head: Buffer): string {
  const hex = head.subarray(0, 6).toString('hex')
  if (hex.startsWith('fd377a585a00')) return 'xz'
  if (hex.startsWith('425a68')) return 'bzip2'
  if (hex.startsWith('28b52ffd')) return 'zstd'
  if (hex.startsWith('377abcaf271c')) return '7z'
  return hex.startsWith('526172211a07') ? 'rar' : ''
}
