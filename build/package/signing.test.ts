import { expect, it } from 'vitest'
import { getMacSigningOptions } from './signing.ts'

const notarizationEnv = { APPLE_API_KEY: 'k', APPLE_API_KEY_ID: 'i', APPLE_API_ISSUER: 's' }
it.each([
  ['linux', {}, {}, ''],
  ['win32', {}, {}, 'NOT signed'],
  ['win32', { WIN_CSC_LINK: 'file' }, {}, ''],
  ['darwin', {}, { identity: '-', hardenedRuntime: false, notarize: false }, 'NOT signed'],
  ['darwin', { CSC_LINK: '' }, { identity: '-', hardenedRuntime: false, notarize: false }, 'NOT signed'],
  ['darwin', { CSC_LINK: 'file' }, { notarize: false }, 'NOT notarized'],
  ['darwin', { CSC_NAME: 'name', ...notarizationEnv }, { notarize: true }, ''],
] as const)('on %s with %j, returns %j and warns "%s"', (platform, env, expected, warning) => {
  const warnings: string[] = []
  expect(getMacSigningOptions(platform, env, line => warnings.push(line))).toEqual(expected)
  expect(warnings).toHaveLength(warning === '' ? 0 : 1)
  expect(warnings.join()).toContain(warning)
})
