import { afterEach, expect, it, vi } from 'vitest'
import { normalizeArgs } from './args.ts'
import { createProgram } from './program.ts'

afterEach(() => vi.restoreAllMocks())

/** Parses a command line and returns its options and any warnings. */
function parse(line: string) {
  const consoleError = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  const program = createProgram()
  const [name, ...args] = normalizeArgs(program, line.split(' '))
  const command = program.commands.find(candidate => candidate.name() === name)!
  command.parseOptions(args)
  return { options: command.opts(), warnings: consoleError.mock.calls.flat() }
}

it.each([
  'findings --context a --context=b',
  '--context a --context b audit',
  'audit --fail-on note --fail-on error',
  'health -l a=b -lc=d',
  'network --to a --to b',
  'who-can get pods -n a -n b',
  'who-can get pods -n a,b',
  'trace --as a --as b',
  'trace --dry-run --dry-run none',
  'apply -k a -k b',
])('rejects multiple values for a single-value flag: %s', line => {
  expect(() => parse(line)).toThrow(/accepts only one --[a-z-]+, but got: \S+/)
})

it.each([
  ['apply --context a --context b', { context: 'b' }],
  ['get po -l a -l b -l a', { selector: 'a' }],
  ['--context a findings --context b', { context: 'b' }],
])('warns and uses the last value of a repeated flag: %s', (line, options) => {
  expect(parse(line)).toMatchObject({ options, warnings: [expect.stringContaining('Only the last value')] })
})

it.each([
  ['findings --context a --context a -o json -o sarif', { context: 'a', output: 'sarif' }],
  ['findings --include access --include network', { include: ['access', 'network'] }],
  ['audit --snapshot a b --snapshot c -n a -n b', { snapshot: ['a', 'b', 'c'], namespace: ['a', 'b'] }],
  ['trace -f a -f b --as-group a --as-group b', { filename: ['a', 'b'], asGroup: ['a', 'b'] }],
  ['--context a get po --context b', { context: ['a', 'b'] }],
  ['apply -y --yes=false', { yes: false }],
  ['apply --yes=false -y', { yes: true }],
])('accepts %s without a warning', (line, options) => {
  expect(parse(line)).toMatchObject({ options, warnings: [] })
})

it('never silently drops a flag value', () => {
  const flags = createProgram().commands.flatMap(command =>
    command.options
      .filter(({ required, hidden, long }) => required && !hidden && long !== '--output')
      .map(option => ({ command: command.name(), option })),
  )
  expect(flags.length).toBeGreaterThan(80)
  for (const { command, option } of flags) {
    const [first, second] = option.argChoices ?? ['1', '2']
    const line = `${command} ${option.long} ${first} ${option.long} ${second}`
    let outcome: unknown
    try {
      const { options, warnings } = parse(line)
      outcome = warnings[0] ?? options[option.attributeName()]
    } catch (error) {
      outcome = error
    }
    expect(String(outcome), line).toMatch(new RegExp(`^${first},${second}$|Only the last|accepts only one`))
    vi.restoreAllMocks()
  }
})
