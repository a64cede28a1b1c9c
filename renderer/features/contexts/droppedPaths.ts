interface DropData {
  readonly files: Iterable<File>
  getData(type: string): string
}

/** Returns the absolute paths of dropped files, omitting any that the host does not expose. */
export function getDroppedPaths(data: DropData, getPath: (file: File) => string): readonly string[] {
  const uriPaths = data.getData('text/uri-list').split(/\r?\n/).map(fileUriToPath)
  return [...new Set([...[...data.files].map(getPath), ...uriPaths])].filter(path => path !== '')
}

/** Some applications provide `file:` URIs when dragging, which works in any browser. */
function fileUriToPath(line: string): string {
  if (!line.startsWith('file:')) return ''
  try {
    const { pathname, host } = new URL(line)
    const path = decodeURIComponent(pathname)
    // `file:///C:/data` is a Windows drive path. `file://server/share` is remote, so it is ignored.
    if (/^\/[A-Za-z]:\//.test(path)) return path.slice(1)
    return host === '' || host === 'localhost' ? path : ''
  } catch {
    return ''
  }
}
