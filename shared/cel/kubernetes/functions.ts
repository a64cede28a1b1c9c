import { formatRuntimeType } from '../check/types.ts'
import { selectLibraries, standardFunctions } from '../environment.ts'
import { kubernetesLibraries } from '../libraries/index.ts'

/** A function or macro that is available to expressions. */
export interface KnownFunction {
  readonly name: string
  /** Called on a value, as in `text.startsWith('a')`. */
  readonly isMember: boolean
  /** Receiver types, such as `string` or `list(dyn)`. Empty for a global function. */
  readonly receivers: readonly string[]
  /** The first of its signatures, e.g. `(string) -> bool`. */
  readonly signature: string
}

interface Macro extends KnownFunction {
  readonly since: number // The Kubernetes minor version that added the macro.
}

const macro = (name: string, signature: string, since: number, receivers: readonly string[]): Macro => ({
  name,
  isMember: receivers.length > 0,
  receivers,
  signature,
  since,
})

const collections = ['list', 'map']
const macros: readonly Macro[] = [
  macro('has', '(field) -> bool', 0, []),
  macro('all', '(item, condition) -> bool', 0, collections),
  macro('exists', '(item, condition) -> bool', 0, collections),
  macro('exists_one', '(item, condition) -> bool', 0, collections),
  macro('filter', '(item, condition) -> list', 0, collections),
  macro('map', '(item, value) -> list', 0, collections),
  macro('optMap', '(value, result) -> optional', 28, ['optional_type']),
  macro('optFlatMap', '(value, optional) -> optional', 29, ['optional_type']),
  macro('transformList', '(index, item, value) -> list', 32, collections),
  macro('transformMap', '(key, item, value) -> map', 32, collections),
]

/** Lists the functions and macros of a Kubernetes version, sorted by name. Excludes operators. */
export function listFunctions(minor: number): readonly KnownFunction[] {
  const libraries = selectLibraries(kubernetesLibraries, minor)
  const definitions = [...standardFunctions, ...libraries.flatMap(({ functions = [] }) => functions)]
  const nonOperators = definitions.filter(({ name }) => /^[a-z][\w.]*$/i.test(name))
  const groups = Map.groupBy(nonOperators, ({ name, member }) => `${name} ${member}`)
  const entries = [...groups.values()].flatMap((group): readonly KnownFunction[] => {
    const [first] = group
    if (first === undefined) return []
    const { name, member, args, result } = first
    const parameters = (member ? args.slice(1) : args).map(formatRuntimeType).join(', ')
    const receivers = member
      ? [
          ...new Set(
            group.flatMap(({ args: [receiver] }) =>
              receiver === undefined ? [] : [formatRuntimeType(receiver)],
            ),
          ),
        ]
      : []
    return [
      { name, isMember: member, receivers, signature: `(${parameters}) -> ${formatRuntimeType(result)}` },
    ]
  })
  const availableMacros = macros.filter(({ since }) => since <= minor)
  const macroNames = new Set(availableMacros.map(({ name }) => name))
  return [...availableMacros, ...entries.filter(({ name }) => !macroNames.has(name))].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )
}
