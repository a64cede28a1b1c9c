import { join } from 'node:path'
import { type CliOptions, runCli } from '../support/cli.ts'

/** What a script can depend on: the exit code, and the flags of a help page, JSON fields or the CSV header. */
export async function observe(
  command: string,
  options: CliOptions,
  run = runCli,
): Promise<{ code: number | null; contract: string[] }> {
  const { code, stdout } = await run(command.split(' '), {
    ...options,
    cwd: join(import.meta.dirname, 'inputs'),
  })
  return { code, contract: [...new Set(contractOf(command, stdout))].sort() }
}

function contractOf(command: string, output: string): readonly string[] {
  if (command.endsWith('--help'))
    return [...output.matchAll(/^ {2,6}(?:(-\w), )?(--[\w-]+)/gm)].flatMap(([, short, long = '']) =>
      short === undefined ? long : [long, `${short}, ${long}`],
    )
  if (/-o (json|sarif)/.test(command)) return shapeOf(JSON.parse(output), '')
  return /-o (csv|name)/.test(command) ? output.split(/\r?\n/, 1) : []
}

/** One `path: type` entry for each value. The items of an array share a path. */
export function shapeOf(value: unknown, path: string): readonly string[] {
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap(item => shapeOf(item, `${path}[]`))]
  if (value === null) return [`${path}: null`]
  if (typeof value !== 'object') return [`${path}: ${typeof value}`]
  return Object.entries(value).flatMap(([key, field]) => shapeOf(field, `${path}.${key}`))
}
