import { type DiffRow, unifiedDiff } from '#shared/diff/index.ts'
import { isEqual, isMapping } from '#shared/kube/index.ts'

/** Formats diff rows as a patch for `git apply`. An empty object is treated as a missing file. */
export function createUnifiedPatch(rows: readonly DiffRow[], name: string): string {
  const file = name.replace(/[\s\\/]+/g, '-')
  const [before, after] = [getSideText(rows, 'before'), getSideText(rows, 'after')]
  return unifiedDiff(before, after, [before ? `a/${file}` : '/dev/null', after ? `b/${file}` : '/dev/null'])
    .map(line => `${line}\n`)
    .join('')
}

function getSideText(rows: readonly DiffRow[], side: 'before' | 'after'): string {
  const text = rows.map(row => (row[side] === null ? '' : `${row[side].text}\n`)).join('')
  return text === '{}\n' ? '' : text
}

/** An RFC 7386 merge patch for `kubectl patch --type=merge`. Lists are replaced, and null removes a field. */
export function createMergePatch(before: unknown, after: unknown): unknown {
  if (!isMapping(after)) return after
  const old = isMapping(before) ? before : {}
  const removed = Object.keys(old).flatMap(name => (name in after ? [] : [[name, null] as const]))
  const changed = Object.entries(after).flatMap(([name, value]) =>
    isEqual(old[name], value) ? [] : [[name, createMergePatch(old[name], value)] as const],
  )
  return Object.fromEntries([...changed, ...removed])
}
