import { isMapping, isScalar, ownValue } from '#shared/kube/index.ts'
import { guessedDefaults } from './pairing.ts'

/** Matches one path segment: a field by name or a list item by index. */
type Step = (place: string | number, value: unknown) => boolean

const longest = 1000
const inQuotes = String.raw`"(?:[^"\\]|\\.)*"`
/** Matches `name=web`. An empty name refers to the item itself. */
const keyForm = String.raw`([\w-]*)=(${inQuotes}|[^\]",]*)`
const stepForm = new RegExp(
  String.raw`^(?:\.?(?<name>[A-Za-z_][\w-]*)|\.\*|\[(?:\*|(?<quoted>${inQuotes})|(?<index>\d+)|(?<keys>${keyForm}(?:,${keyForm})*))\])`,
)

/**
 * Parses a path such as `metadata.annotations["a/b"]` or `spec.containers[name=web].image`. `[*]` matches
 * every item or field. Returns null if invalid.
 */
export function parseIgnored(text: string): readonly Step[] | null {
  if (text.length > longest) return null
  const steps: Step[] = []
  for (let rest = text.trim(); rest !== ''; ) {
    const found = stepForm.exec(rest)
    if (found?.groups === undefined) return null
    steps.push(stepOf(found.groups))
    rest = rest.slice(found[0].length)
  }
  return steps.length === 0 ? null : steps
}

function stepOf({ name, quoted, index, keys }: Readonly<Record<string, string>>): Step {
  if (keys === undefined) {
    const meant = index !== undefined ? Number(index) : quoted !== undefined ? unquoted(quoted) : name
    return place => meant === undefined || place === meant
  }
  const pairs = [...keys.matchAll(new RegExp(keyForm, 'g'))]
  return (place, item) =>
    typeof place === 'number' &&
    pairs.every(([, key = '', text = '']) => {
      const value =
        key === ''
          ? item
          : isMapping(item)
            ? (ownValue(item, key) ?? guessedDefaults.get(key) ?? null)
            : undefined
      return isScalar(value) && String(value) === unquoted(text)
    })
}

function unquoted(text: string): string {
  if (!text.startsWith('"')) return text
  try {
    return String(JSON.parse(text))
  } catch {
    return text
  }
}

/** Returns a copy of the value without the given paths. Invalid paths are skipped. */
export function withoutIgnored<T>(value: T, paths: readonly string[]): T {
  return paths.reduce<unknown>((rest, path) => {
    const steps = parseIgnored(path)
    return steps === null ? rest : (without(rest, steps) ?? {})
  }, value) as T
}

/** Returns undefined if nothing remains, so a map of only ignored fields equals an absent one. */
function without(value: unknown, [isMeant, ...rest]: readonly Step[]): unknown {
  if (isMeant === undefined) return undefined
  if (typeof value !== 'object' || value === null) return value
  const parts: [string | number, unknown][] = Array.isArray(value)
    ? [...value.entries()]
    : Object.entries(value)
  const left = parts
    .map(([place, part]) => [place, isMeant(place, part) ? without(part, rest) : part] as const)
    .filter(([, part]) => part !== undefined)
  if (left.length === 0) return undefined
  return Array.isArray(value) ? left.map(([, part]) => part) : Object.fromEntries(left)
}
