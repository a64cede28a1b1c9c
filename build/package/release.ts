import type { Section } from './configuration.ts'
import { getMacSigningOptions } from './signing.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** The changes to electron-builder.yml that come from the environment: signing, publisher and release feed. */
export function releaseConfiguration(
  platform: NodeJS.Platform,
  env: Environment,
  warn: (line: string) => void,
): Section {
  const mac = getMacSigningOptions(platform, env, warn)
  const isAdHoc = mac.identity === '-'
  const url = env.GATEHOUSE_UPDATE_URL
  if (url && URL.parse(url)?.protocol !== 'https:')
    throw new Error('GATEHOUSE_UPDATE_URL must be an https:// URL.')
  if (url && isAdHoc) warn('This build has no update check: macOS updates only signed apps.')
  return {
    mac: platform === 'darwin' && !isAdHoc ? { ...mac, sign: './build/package/sign-mac.mjs' } : mac,
    // Each ad hoc build has a new signature, so macOS would ask for Keychain access after every update.
    ...(isAdHoc && { electronFuses: { enableCookieEncryption: false } }),
    ...(url && !isAdHoc && { publish: { provider: 'generic', url } }),
    ...(env.GATEHOUSE_HOMEPAGE && { extraMetadata: { homepage: env.GATEHOUSE_HOMEPAGE } }),
    ...(env.GATEHOUSE_MAINTAINER && { linux: { maintainer: env.GATEHOUSE_MAINTAINER } }),
  }
}

/** CI sets a missing secret to the empty string, which electron-builder would import as a certificate. */
export function emptySigningVariables(env: Environment): readonly string[] {
  return Object.keys(env).filter(name => /^((WIN_)?CSC|APPLE)_/.test(name) && env[name] === '')
}
