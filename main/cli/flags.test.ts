import { Command } from 'commander'
import { expect, it } from 'vitest'
import { normalizeArgs } from './args.ts'
import { addGlobalFlags } from './flags.ts'

function parse(line: string): Record<string, unknown> {
  const program = new Command().exitOverride()
  program
    .command('get')
    .argument('[args...]')
    .option('-A, --all')
    .option('-l, --selector <text>')
    .option('--snapshot <path...>')
  program.command('trace').option('--as <user>').option('-f, --file <path>')
  let parsed = {}
  for (const command of program.commands)
    command.action(() => {
      parsed = { ...command.opts(), ...(command.args.length > 0 && { args: command.args }) }
    })
  addGlobalFlags(program)
  program.parse(normalizeArgs(program, line.split(' ')), { from: 'user' })
  return parsed
}

it.each([
  ['get -n=shop', { namespace: 'shop' }],
  ['get -n=', { namespace: '' }],
  ['-n trace get po', { namespace: 'trace', args: ['po'] }],
  ['get -Al=a=b', { all: true, selector: 'a=b' }],
  ['-An shop get', { all: true, namespace: 'shop' }],
  ['get -A=false', {}],
  ['get -l -n=x', { selector: '-n=x' }],
  ['get -- -n=x', { args: ['-n=x'] }],
  ['--snapshot a get po', { snapshot: ['a'], args: ['po'] }],
  ['get --snapshot a b', { snapshot: ['a', 'b'] }],
  ['--as me get --as-group a', { as: 'me', asGroup: ['a'], impersonate: { user: 'me', groups: ['a'] } }],
  ['--as me trace -f=-', { as: 'me', file: '-' }],
])('parses %s', (line, expected) => {
  expect(parse(line)).toEqual(expected)
})
