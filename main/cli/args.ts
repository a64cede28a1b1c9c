import type { Command, Option } from 'commander'
import { UsageError } from './exit.ts'
import { appendCommaSeparated, appendValue, findOption } from './flags.ts'

/** A flag with its value, or any other argument. */
interface Argument {
  /** The tokens to pass to Commander. Empty for a disabled boolean flag, such as `--watch=false`. */
  readonly tokens: readonly string[]
  readonly option?: Option
  readonly value?: string | undefined
}

/**
 * Rewrites syntax that kubectl accepts and Commander does not: flags before the command, `-n=shop`, and
 * `--watch=true`. Flag values and everything after `--` stay unchanged.
 * @throws UsageError if a flag has more values than the command can use
 */
export function normalizeArgs(program: Command, args: readonly string[]): readonly string[] {
  const allOptions = program.commands.flatMap(({ options }) => options)
  const rest = [...args]
  while (rest[0]?.startsWith('-')) shiftArgument(allOptions, rest)
  const command = program.commands.find(candidate => candidate.name() === rest[0])
  const leadingArgs = args.slice(0, args.length - rest.length)
  if (command === undefined) return rest[0] === 'help' ? rest : args
  rest.shift()
  const beforeCommand: Argument[] = []
  while (leadingArgs.length > 0) {
    const flag = shiftArgument(command.options, leadingArgs)
    // Joined, so that a flag that takes several values does not swallow the command's arguments.
    beforeCommand.push(flag.tokens.length > 1 ? { ...flag, tokens: [flag.tokens.join('=')] } : flag)
  }
  const afterCommand: Argument[] = []
  while (rest.length > 0 && rest[0] !== '--') afterCommand.push(shiftArgument(command.options, rest))
  for (const option of command.options.filter(takesOneValue))
    checkRepeatedFlag(command.name(), option, valuesOf(option, beforeCommand), valuesOf(option, afterCommand))
  const all = [...beforeCommand, ...afterCommand]
  const lastDisabledIndex = new Map(
    all.flatMap(({ option, tokens }, index) => (tokens.length === 0 ? [[option, index]] : [])),
  )
  const effective = all.filter(({ option }, index) => index > (lastDisabledIndex.get(option) ?? -1))
  return [command.name(), ...effective.flatMap(({ tokens }) => tokens), ...rest]
}

/** Removes one argument from `args`, with its value if it is a flag that takes one. */
function shiftArgument(options: readonly Option[], args: string[]): Argument {
  const arg = args.shift() ?? ''
  const [, name, suffix = ''] = /^(--[^=]+|-[^-])(.*)$/s.exec(arg) ?? []
  const option = findOption(options, name)
  if (option?.long === undefined) return { tokens: [arg] }
  if (suffix === '') {
    const hasValue = option.required || (option.optional && args[0]?.startsWith('-') === false)
    const values = hasValue ? args.splice(0, 1) : []
    return { option, tokens: [option.long, ...values], value: values[0] }
  }
  const value = suffix.replace(/^=/, '')
  if (option.required || option.optional) return { option, tokens: [`${option.long}=${value}`], value }
  if (/^=(false|f|0)$/i.test(suffix)) return { option, tokens: [] }
  if (/^=(true|t|1)$/i.test(suffix)) return { option, tokens: [option.long] }
  if (suffix.startsWith('=')) return { tokens: [arg] }
  // Combined short flags, as in -Ao=wide.
  args.unshift(`-${suffix}`)
  return { option, tokens: [option.long] }
}

/** Hidden flags and --output are exempt, since repeating them cannot drop any results. */
function takesOneValue({ required, optional, variadic, parseArg, hidden, long }: Option): boolean {
  const isList =
    variadic || (parseArg as unknown) === appendValue || (parseArg as unknown) === appendCommaSeparated
  return (required || optional) && !isList && !hidden && long !== '--output'
}

function valuesOf(option: Option, args: readonly Argument[]): readonly string[] {
  return args.filter(arg => arg.option === option).map(({ value }) => value ?? String(option.presetArg ?? ''))
}

/** These use a repeated flag's last value, like kubectl. Pass/fail commands reject repeats instead. */
const lastValueCommands = ['get', 'apply', 'diff', 'explain', 'contexts', 'serve']

/** A flag before the command usually comes from a shell alias, so a flag after the command may override it. */
function checkRepeatedFlag(
  command: string,
  { long }: Option,
  beforeCommand: readonly string[],
  afterCommand: readonly string[],
): void {
  const values = afterCommand.length > 0 ? afterCommand : beforeCommand
  const last = values.at(-1) ?? ''
  const isList = long === '--namespace' && last.includes(',')
  const allowsRepeats = lastValueCommands.includes(command) && long !== '--kustomize'
  if (isList || (new Set(values).size > 1 && !allowsRepeats))
    throw new UsageError(
      `"${command}" accepts only one ${long}, but got: ${values.join(', ')}. Run the command once for each value.`,
    )
  if (new Set([...beforeCommand, ...afterCommand]).size > 1)
    console.error(`warning: ${long} was given more than once. Only the last value is used: ${last}`)
}
