import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { collectLicenses, formatLicenses, isAllowed, packageFolders } from './licenses.ts'

let folder: string
const install = async (name: string, fields: object, text: string | null): Promise<string> => {
  const packageDir = join(folder, 'node_modules', name)
  await mkdir(packageDir, { recursive: true })
  await writeFile(join(packageDir, 'package.json'), JSON.stringify({ name, version: '1.0.0', ...fields }))
  if (text !== null) await writeFile(join(packageDir, 'LICENSE.md'), text)
  return join(packageDir, 'index.js')
}
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'licenses-'))
})
afterAll(() => rm(folder, { recursive: true }))

it('maps files to their innermost package and ignores project files', () => {
  expect(
    packageFolders([
      '/a/node_modules/x/lib/y.js',
      '/a/node_modules/x/index.js',
      '/a/node_modules/@s/z/i.js',
      '/a/node_modules/x/node_modules/w/i.js',
      'C:\\a\\node_modules\\v\\i.js',
      '/a/main/index.ts',
    ]),
  ).toEqual([
    '/a/node_modules/@s/z',
    '/a/node_modules/x',
    '/a/node_modules/x/node_modules/w',
    'C:/a/node_modules/v',
  ])
})

it.each([
  ['MIT', true],
  ['(MIT OR GPL-3.0)', true],
  ['MIT AND GPL-3.0', false],
  ['GPL-3.0-only', false],
  ['SEE LICENSE IN x', false],
  ['', false],
])('isAllowed(%j) is %s', (license, expected) => {
  expect(isAllowed(license)).toBe(expected)
})

it('prints a shared license text once, with all its packages', async () => {
  const files = [
    await install('one', { license: 'MIT' }, 'the text'),
    await install('two', { license: 'MIT' }, 'the text'),
    await install('three', { license: 'ISC' }, 'another'),
  ]
  const text = formatLicenses(await collectLicenses(files))
  expect(text.match(/the text/g)).toHaveLength(1)
  expect(text).toContain('one 1.0.0\ntwo 1.0.0\n\nthe text')
  expect(text).toContain('three 1.0.0: ISC')
})

it('reports every package with an undeclared or disallowed license, or no license text', async () => {
  const files = [
    await install('undeclared', {}, 'text'),
    await install('copyleft', { license: 'GPL-3.0' }, 'text'),
    await install('no-text', { license: 'MIT' }, null),
  ]
  await expect(collectLicenses(files)).rejects.toThrow(
    /copyleft .*GPL-3.0[\s\S]*no-text .*has no license file[\s\S]*undeclared .*declares no license/,
  )
})
