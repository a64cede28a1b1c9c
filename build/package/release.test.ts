import { expect, it, vi } from 'vitest'
import { emptySigningVariables, releaseConfiguration } from './release.ts'

const updateFeedEnv = { GATEHOUSE_UPDATE_URL: 'https://example.com/releases' }

it('configures no feed, homepage or maintainer by default', () => {
  expect(releaseConfiguration('linux', { GATEHOUSE_UPDATE_URL: '' }, vi.fn())).toEqual({ mac: {} })
})

it('sets the update feed and keeps the default fuses for a signed macOS build', () => {
  expect(releaseConfiguration('darwin', { ...updateFeedEnv, CSC_LINK: 'file' }, vi.fn())).toEqual({
    mac: { notarize: false, sign: './build/package/sign-mac.mjs' },
    publish: { provider: 'generic', url: updateFeedEnv.GATEHOUSE_UPDATE_URL },
  })
})

it('disables cookie encryption and the update feed for an ad hoc macOS build', () => {
  const { electronFuses, publish } = releaseConfiguration('darwin', updateFeedEnv, vi.fn())
  expect([electronFuses, publish]).toEqual([{ enableCookieEncryption: false }, undefined])
})

it.each(['http://example.com', 'releases'])('rejects the non-HTTPS update URL %j', url => {
  expect(() => releaseConfiguration('win32', { GATEHOUSE_UPDATE_URL: url }, vi.fn())).toThrow('https://')
})

it('finds empty signing variables', () => {
  const env = { CSC_LINK: '', WIN_CSC_LINK: 'file', APPLE_API_KEY: '', OTHER: '' }
  expect(emptySigningVariables(env)).toEqual(['CSC_LINK', 'APPLE_API_KEY'])
})
