import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Command, Help, type Option } from 'commander'
import { expect, it } from 'vitest'
import { createProgram } from './program.ts'

const docsPath = join(import.meta.dirname, '../../docs/reference/cli.md')
const generatedBlockPattern = /<!-- generated: (.+?) -->.*?<!-- end -->/gs
const help = new Help()

function formatTable(heading: string, rows: readonly (readonly string[])[]): string {
  const lines = rows.map(cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`)
  return [`| ${heading} | Description |`, '|---|---|', ...lines].join('\n')
}

function isGlobal(option: Option): boolean {
  return option.helpGroupHeading === 'Global flags:'
}

function flagRow(option: Option): readonly string[] {
  const description = help
    .optionDescription(option)
    .replace(/ \(default: (false|\[\]|"")\)$/, '')
    .replace(/"(\w+)"/g, '`$1`')
    .replace(', default: ', '; default: ')
  return [`\`${option.flags}\``, description]
}

function commandReference(command: Command): string {
  const args = command.registeredArguments.map(argument => [`\`${argument.name()}\``, argument.description])
  const flags = command.options.filter(option => !option.hidden && !isGlobal(option)).map(flagRow)
  const heading = args.length > 0 ? 'Argument or flag' : 'Flag'
  return `\`${help.commandUsage(command)}\`\n\n${formatTable(heading, [...args, ...flags])}`
}

function generateBlocks({ commands }: Command): ReadonlyMap<string, string> {
  const commandRows = commands.map(command => [
    `[\`${command.name()}\`](#${command.name()})`,
    command.description(),
  ])
  const globalFlags = new Map(
    commands.flatMap(command => command.options.filter(isGlobal)).map(flag => [flag.flags, flagRow(flag)]),
  )
  return new Map([
    ['commands', formatTable('Command', commandRows)],
    ['global flags', formatTable('Flag', [...globalFlags.values()])],
    ...commands.map(command => [command.name(), commandReference(command)] as const),
  ])
}

it('generates the commands and flags in docs/reference/cli.md from the command definitions', async () => {
  const blocks = generateBlocks(createProgram())
  const page = readFileSync(docsPath, 'utf8')
  const names = [...page.matchAll(generatedBlockPattern)].map(([, name]) => name)
  expect(names, 'docs/reference/cli.md needs one generated block for each command').toEqual([
    ...blocks.keys(),
  ])

  const updated = page.replace(
    generatedBlockPattern,
    (_block, name: string) => `<!-- generated: ${name} -->\n\n${blocks.get(name)}\n\n<!-- end -->`,
  )
  await expect(updated).toMatchFileSnapshot(docsPath)
})
