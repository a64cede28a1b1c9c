import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { seededRandom } from '#test/support/random.ts'
import { type CommandTarget, formatClusterCommand, formatGatehouseCommand } from './format.ts'
import { canQuote, quoteArgument } from './quote.ts'

const staging = {
  shell: 'posix',
  origin: 'kubeconfig',
  name: 'staging',
  kubeconfigs: [],
} satisfies CommandTarget
const random = seededRandom(1)
const pieces = [...' \'"`\\$;&|<>(){}[]*?!#~=%@,.:-\n\t\x1b\u202e‘“é😀a1', '$(echo x)', '$HOME', '--']
const pickPiece = (): string => pieces[Math.floor(random() * pieces.length)] ?? ''
const generated = Array.from({ length: 1000 }, (_, index) =>
  Array.from({ length: 2 + (index % 6) }, pickPiece).join(''),
)
const words = ['', 'view pods; echo INJECTED', ...pieces, ...generated]

it.for(['bash', 'zsh', 'pwsh'])('%s passes each quoted word to a program unchanged', (program, { skip }) => {
  const shell = program === 'pwsh' ? 'powershell' : 'posix'
  skip(shell === 'posix' && process.platform === 'win32')
  const expected = words.filter(word => canQuote(word, shell))
  const script = 'console.log(encodeURIComponent(JSON.stringify(process.argv.slice(2))))'
  const command = ['node', '-e', script, 'first', ...expected]
    .map(word => quoteArgument(word, shell))
    .join(' ')
  const { stdout, error } = spawnSync(program, ['-c', command], { encoding: 'utf8' })
  skip(error !== undefined, `${program} is not installed`)
  expect(JSON.parse(decodeURIComponent(stdout))).toEqual(expected)
  expect(command).not.toMatch(/[\p{Cc}\p{Cf}]/u)
})

it('puts a name that starts with a dash after the flags', () => {
  const name = { positional: '--all' }
  expect(formatClusterCommand('helm', ['uninstall', name, '-n', 'shop'], staging)).toBe(
    'helm --kube-context staging uninstall -n shop -- --all',
  )
  expect(formatClusterCommand('kubectl', ['exec', name, '--', 'ls'], staging)).toBeNull()
})

it('writes no command that Windows PowerShell would split differently', () => {
  const args = ['get', 'roles', { positional: 'a" --context "production' }]
  expect(formatClusterCommand('kubectl', args, { ...staging, shell: 'powershell' })).toBeNull()
})

it.each<[CommandTarget, string]>([
  [{ shell: 'posix', origin: 'sample', id: 'sample' }, '--context sample'],
  [
    { shell: 'posix', origin: 'snapshot', paths: ['/a b', '/c'], assumeComplete: true },
    "--snapshot '/a b' --snapshot /c --assume-complete",
  ],
])('suggests only gatehouse for %j', (target, flags) => {
  expect(formatClusterCommand('helm', ['list'], target)).toBeNull()
  expect(formatGatehouseCommand(['problems'], target)).toBe(`gatehouse problems ${flags}`)
})
