import { tokenizeCel } from './celTokens.ts'
import type { Policy } from './policies.ts'
import { maxCheckedKinds, parseTypeWarning, type TypeWarning } from './typeChecking.ts'

/**
 * A policy for several kinds usually branches on the kind, which the type checker ignores. Its warnings are
 * expected if each such expression reads the kind and has no error for at least one kind. A misspelled field
 * is an error for every kind.
 */
export function areTypeWarningsGuarded({ typeChecking, match, validations }: Policy): boolean {
  if (typeChecking.state !== 'warnings') return false
  const resources = match.rules
    .filter(({ apiGroups, apiVersions }) => !apiGroups.includes('*') && !apiVersions.includes('*'))
    .flatMap(rule => rule.resources.filter(name => !/[*/]/.test(name)))
  const kindCount = Math.min(new Set(resources).size, maxCheckedKinds)
  const isGuarded = (warning: TypeWarning): boolean => {
    const index = /^spec\.validations\[(\d+)\]\.expression$/.exec(warning.fieldRef)?.[1]
    const tokens = tokenizeCel(validations[Number(index)]?.expression ?? '')
    const failedKinds = new Set(parseTypeWarning(warning).flatMap(({ kinds }) => kinds))
    const readsKind = tokens.some(({ type }, index) => type === 'root' && tokens[index + 2]?.text === 'kind')
    return readsKind && failedKinds.size > 0 && failedKinds.size < kindCount
  }
  return typeChecking.warnings.every(isGuarded)
}
