import { expect, it } from 'vitest'
import { getMacSigningOptions } from './signing.ts'

const notarizationEnv = { APPLE_API_KEY: 'k', APPLE_API_KEY_ID: 'i', APPLE_API_ISSUER: 's' }
const adHocOptions = { identity: '-', hardenedRuntime: false, notarize: false }

it.each([
  ['does not warn on Linux', 'linux', {}, {}, ''],
  ['warns on Windows without a certificate', 'win32', {}, {}, 'NOT signed'],
  ['does not warn on Windows with a certificate', 'win32', { WIN_CSC_LINK: 'file' }, {}, ''],
  ['signs ad hoc and warns on macOS without a certificate', 'darwin', {}, adHocOptions, 'NOT signed'],
  ['treats an empty CSC_LINK as unset', 'darwin', { CSC_LINK: '' }, adHocOptions, 'NOT signed'],
  [
    'skips notarization and warns without an API key',
    'darwin',
    { CSC_LINK: 'file' },
    { notarize: false },
    'NOT notarized',
  ],
  [
    'notarizes with a certificate and an API key',
    'darwin',
    { CSC_NAME: 'name', ...notarizationEnv },
    { notarize: true },
    '',
  ],
] as const)('%s', (_title, platform, env, expected, warning) => {
  const warnings: string[] = []
  expect(getMacSigningOptions(platform, env, line => warnings.push(line))).toEqual(expected)
  expect(warnings).toHaveLength(warning === '' ? 0 : 1)
  expect(warnings.join()).toContain(warning)
})
