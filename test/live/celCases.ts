import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** An expression from a case file, with the server version that it targets. */
export interface Case {
  readonly expr: string
  /** Compatibility version of the server, e.g. `1.36`. */
  readonly version: string
  /** True for a new (not stored) expression, which cannot use features newer than `version`. */
  readonly isNew: boolean
  /** The case file's name without its extension. */
  readonly file: string
}

export const caseFolder = join(import.meta.dirname, '../cases/cel')

/** Lists the core CEL case files, excluding those for Kubernetes libraries (`k8s-*`). */
export function listCoreFiles(): readonly string[] {
  return readdirSync(caseFolder)
    .filter(name => name.endsWith('.txt') && !name.startsWith('k8s-') && !name.startsWith('known'))
    .map(name => name.slice(0, -'.txt'.length))
    .sort()
}

/**
 * Parses a case file. Each line is an expression, a `#` comment or a directive:
 * - `@values NAME a | b` defines the values of `{NAME}`.
 * - `@server VERSION [new]` sets the server version for the following lines.
 * - `@json "…"` is a multiline expression.
 */
export function readCases(file: string): readonly Case[] {
  const values = new Map<string, readonly string[]>()
  const cases: Case[] = []
  let [version, isNew] = ['1.36', false]
  for (const line of readFileSync(join(caseFolder, `${file}.txt`), 'utf8').split('\n')) {
    if (line === '' || line.startsWith('#')) continue
    const [, name = '', valueList = ''] = /^@values (\w+) (.*)$/.exec(line) ?? []
    if (name !== '') values.set(name, valueList.split(' | '))
    else if (line.startsWith('@server ')) {
      const [, serverVersion = '', mode] = line.split(' ')
      version = serverVersion
      isNew = mode === 'new'
    } else {
      const expressions = line.startsWith('@json ')
        ? [JSON.parse(line.slice(6)) as string]
        : expand(line, values)
      cases.push(...expressions.map(expr => ({ expr, version, isNew, file })))
    }
  }
  return cases
}

/** Expands placeholders into every combination. Repeated placeholders vary independently. */
function expand(line: string, values: ReadonlyMap<string, readonly string[]>): readonly string[] {
  for (const [name, choices] of values) {
    const index = line.indexOf(`{${name}}`)
    if (index < 0) continue
    const [before, after] = [line.slice(0, index), line.slice(index + name.length + 2)]
    return expand(after, values).flatMap(rest =>
      choices.flatMap(choice => expand(before, values).map(first => first + choice + rest)),
    )
  }
  return [line]
}

/** Maps expressions with known differences to the reason in the preceding `#` comment. */
export function readKnownDifferences(): ReadonlyMap<string, string> {
  const reasons = new Map<string, string>()
  let reason = ''
  for (const line of readFileSync(join(caseFolder, 'known.txt'), 'utf8').split('\n'))
    if (line.startsWith('# ')) reason = line.slice(2)
    else if (line !== '') reasons.set(line, reason)
  return reasons
}

/** Reads the input object. Integers outside the safe range are parsed as bigints. */
export function readCaseObject(): { readonly text: string; readonly value: unknown } {
  const text = readFileSync(join(caseFolder, 'object.json'), 'utf8')
  const revive = (_key: string, value: unknown, context?: { readonly source?: string }): unknown =>
    typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d+$/.test(context?.source ?? '')
      ? BigInt(context?.source ?? '0')
      : value
  return { text, value: JSON.parse(text, revive as (key: string, value: unknown) => unknown) }
}
