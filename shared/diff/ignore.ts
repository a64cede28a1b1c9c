import { isMapping, isScalar, ownValue, tryParseJson } from '#shared/kube/index.ts'
import { fallbackKeyDefaults } from './pairing.ts'

/** Matches one path segment: a field by name or a list item by index. */
type SegmentMatcher = (segment: string | number, value: unknown) => boolean

const maxPathLength = 1000
const quotedPattern = String.raw`"(?:[^"\\]|\\.)*"`
/** Matches `name=web`. An empty name refers to the item itself. */
const keyPattern = String.raw`([\w-]*)=(${quotedPattern}|[^\]",]*)`
const segmentPattern = new RegExp(
  String.raw`^(?:\.?(?<name>[A-Za-z_][\w-]*)|\.\*|\[(?:\*|(?<quoted>${quotedPattern})|(?<index>\d+)|(?<keys>${keyPattern}(?:,${keyPattern})*))\])`,
)

/**
 * Parses a path such as `metadata.annotations["a/b"]` or `spec.containers[name=web].image`. `[*]` matches
 * every item or field. Returns null if invalid.
 */
export function parseIgnorePath(text: string): readonly SegmentMatcher[] | null {
  if (text.length > maxPathLength) return null
  const matchers: SegmentMatcher[] = []
  for (let rest = text.trim(); rest !== ''; ) {
    const match = segmentPattern.exec(rest)
    if (match?.groups === undefined) return null
    matchers.push(createMatcher(match.groups))
    rest = rest.slice(match[0].length)
  }
  return matchers.length === 0 ? null : matchers
}

function createMatcher({ name, quoted, index, keys }: Readonly<Record<string, string>>): SegmentMatcher {
  if (keys === undefined) {
    const expected = index !== undefined ? Number(index) : quoted !== undefined ? unquote(quoted) : name
    return segment => expected === undefined || segment === expected
  }
  const pairs = [...keys.matchAll(new RegExp(keyPattern, 'g'))]
  return (segment, item) =>
    typeof segment === 'number' &&
    pairs.every(([, key = '', text = '']) => {
      const value =
        key === ''
          ? item
          : isMapping(item)
            ? (ownValue(item, key) ?? fallbackKeyDefaults.get(key) ?? null)
            : undefined
      return isScalar(value) && String(value) === unquote(text)
    })
}

function unquote(text: string): string {
  return text.startsWith('"') ? String(tryParseJson(text) ?? text) : text
}

/** Returns a copy of the value without the given paths. Invalid paths are skipped. */
export function withoutIgnored<T>(value: T, paths: readonly string[]): T {
  return paths.reduce<unknown>((result, path) => {
    const matchers = parseIgnorePath(path)
    return matchers === null ? result : (omitPath(result, matchers) ?? {})
  }, value) as T
}

/** Returns undefined if nothing remains, so a map of only ignored fields equals an absent one. */
function omitPath(value: unknown, [matches, ...rest]: readonly SegmentMatcher[]): unknown {
  if (matches === undefined) return undefined
  if (typeof value !== 'object' || value === null) return value
  const entries: [string | number, unknown][] = Array.isArray(value)
    ? [...value.entries()]
    : Object.entries(value)
  const remaining = entries
    .map(([segment, child]) => [segment, matches(segment, child) ? omitPath(child, rest) : child] as const)
    .filter(([, child]) => child !== undefined)
  if (remaining.length === 0) return undefined
  return Array.isArray(value) ? remaining.map(([, child]) => child) : Object.fromEntries(remaining)
}
