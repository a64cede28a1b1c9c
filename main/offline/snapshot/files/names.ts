import path from 'node:path'

/** Names each snapshot after its file, and its chosen cluster. Duplicates get the folder name, then a number. */
export function getSnapshotNames(
  pathLists: readonly (readonly string[])[],
  clusters: readonly (string | undefined)[] = [],
): readonly string[] {
  const names = pathLists.map((paths, index) =>
    clusters[index] === undefined
      ? getUnqualifiedName(paths)
      : `${clusters[index]} (${getUnqualifiedName(paths)})`,
  )
  const qualifiedNames = pathLists.map((paths, index) => {
    const name = names[index] ?? ''
    if (names.filter(other => other === name).length === 1) return name
    const folder = path.basename(path.dirname(paths[0] ?? ''))
    return folder === '' ? name : `${name} in ${folder}`
  })
  const seen = new Map<string, number>()
  return qualifiedNames.map(name => {
    const count = (seen.get(name) ?? 0) + 1
    seen.set(name, count)
    return count === 1 ? name : `${name} (${count})`
  })
}

function getUnqualifiedName(paths: readonly string[]): string {
  const [first = ''] = paths
  const name = path.basename(first) || first
  return paths.length > 1 ? `${name} and ${paths.length - 1} more` : name
}
