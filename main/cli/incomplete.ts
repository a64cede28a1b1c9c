import { explainForbidden, formatPermissions, parseForbidden } from '#shared/rbac/forbidden.ts'
import { oneLine } from './terminal.ts'

/** An authorization error without other information, except for the kind that was read. */
const bareErrorPattern = /^(?:[\w ]+: )?\S+ (?:"[^"]*" )?is forbidden: User /

/** Authorization errors become one line with the permissions to ask for. */
export function foldForbidden(messages: readonly string[]): readonly string[] {
  const parse = (message: string) => (bareErrorPattern.test(message) ? parseForbidden(message) : null)
  const permissions = messages.flatMap(message => parse(message) ?? [])
  if (permissions.length === 0) return messages.map(explainForbidden)
  return [
    ...messages.filter(message => parse(message) === null).map(explainForbidden),
    `Some reads are forbidden. Ask your platform team for permission to ${formatPermissions(permissions).join('; ')}.`,
  ]
}

/** Lines of the form `KIND: REASON` that differ only in the kind become one line. */
function foldKinds(messages: readonly string[]): readonly string[] {
  const lines = [...new Set(messages)].map(message => {
    const [, kind = '', reason = message] = /^([A-Z][\w-]*|\d+ kinds): (.+)$/s.exec(message) ?? []
    return {
      message,
      kind,
      reason: kind === '' ? reason : reason.replace(/ no [\w-]+ objects/, ' no such objects'),
    }
  })
  return [...Map.groupBy(lines, line => (line.kind === '' ? line : line.reason)).values()].flatMap(group =>
    group.length === 1
      ? group.map(({ message }) => message)
      : `${group.map(({ kind }) => kind).join(', ')}: ${group[0]?.reason}`,
  )
}

/** Prints why a result is incomplete on standard error. */
export function printIncomplete(messages: Iterable<string>): void {
  for (const message of foldKinds(foldForbidden([...messages])))
    console.error(`incomplete: ${oneLine(message)}`)
}
