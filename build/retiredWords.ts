/** Words that names must not contain, with the term to use instead. */
const retiredWords: ReadonlyMap<string, string> = new Map(
  Object.entries({
    amount: 'quantity',
    anew: 'again',
    beat: 'heartbeat',
    bell: 'signal',
    colour: 'color',
    door: 'dialog',
    dump: 'snapshot',
    fleet: 'clusters',
    gather: 'collect or debounce',
    inword: 'format or describe',
    island: 'block',
    journal: 'history',
    least: 'min',
    licence: 'license',
    milli: 'ms',
    most: 'max',
    patience: 'timeout',
    place: 'params, position, path or location',
    protected: 'readOnly',
    refusal: 'denial or rejection',
    said: 'message',
    scene: 'input',
    scratch: 'playground or temp',
    scratchpad: 'playground',
    standing: 'status',
    tell: 'notify or report',
    told: 'message',
    voice: 'profile',
    whatif: 'trace',
    wish: 'options or request',
    world: 'cluster',
  }),
)

/** Keys of released formats, and names from other projects. */
const exemptNames: ReadonlySet<string> = new Set([
  'NotInDump',
  'ProtectedContext',
  'exposeInMainWorld',
  'placeItems',
  'protectedContexts',
  'protectedIds',
  'worldName',
])

/** Phrases in which a retired word has its ordinary meaning. */
const idioms = /[aA]t(Most|Least)|[iI]n(to)?Place|[mM]illi(?!s)/g

/** Matches declared names and camelCase names. Single words elsewhere may be prose. */
const namePattern = /(?<=\b(?:const|let|function|func|class|interface|type) )\w+|\b[A-Za-z][a-z\d]+[A-Z]\w*/g

/** Returns a message for each retired word in the names on a line of code. */
export function findRetiredWords(line: string): readonly string[] {
  return (line.match(namePattern) ?? [])
    .filter(name => !exemptNames.has(name))
    .flatMap(name => {
      const words = name
        .replace(idioms, '')
        .replace('InWords', 'Inwords')
        .split(/(?=[A-Z])/)
      return words.flatMap(word => {
        const term = retiredWords.get(word.toLowerCase().replace(/(?<=sh)es$|s$/, ''))
        return term === undefined ? [] : `${name}: use ${term}`
      })
    })
}
