import { isMapping, isScalar, ownValue } from '#shared/kube/index.ts'
import { guessedDefaults } from './pairing.ts'

/** One step of a path that is left out: whether it means a field (by name) or an item (by index). */
type Step = (place: string | number, value: unknown) => boolean

const longest = 1000
const inQuotes = String.raw`"(?:[^"\\]|\\.)*"`
/** `name=web`; without a name it is the item itself. */
const keyForm = String.raw`([\w-]*)=(${inQuotes}|[^\]",]*)`
const stepForm = new RegExp(
  String.raw`^(?:\.?(?<name>[A-Za-z_][\w-]*)|\.\*|\[(?:\*|(?<quoted>${inQuotes})|(?<index>\d+)|(?<keys>${keyForm}(?:,${keyForm})*))\])`,
)

/**
 * Reads a path that comparisons leave out, in the form in which paths are shown: `metadata.annotations["a/b"]`,
 * `spec.containers[name=web].image`; `[*]` stands for every item or field. Null where it is none.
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

/** The value without what stands at the paths; paths that are none count for nothing. */
export function withoutIgnored<T>(value: T, paths: readonly string[]): T {
  return paths.reduce<unknown>((rest, path) => {
    const steps = parseIgnored(path)
    return steps === null ? rest : (without(rest, steps) ?? {})
  }, value) as T
}

/** Undefined where nothing is left: a mapping that held only what is left out equals one that is absent. */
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
