/**
 * Configures signing from electron-builder's environment variables: CSC_LINK and CSC_KEY_PASSWORD (macOS,
 * Windows), WIN_CSC_LINK and WIN_CSC_KEY_PASSWORD, and APPLE_API_KEY, APPLE_API_KEY_ID and APPLE_API_ISSUER
 * for notarization.
 * @param warn called if the build will not be signed or notarized
 * @returns overrides for the `mac` section of electron-builder.yml
 */
export function getMacSigningOptions(
  platform: NodeJS.Platform,
  env: Readonly<Record<string, string | undefined>>,
  warn: (line: string) => void,
): Readonly<Record<string, string | boolean>> {
  const isSet = (name: string): boolean => (env[name] ?? '') !== ''
  if (platform === 'linux') return {}
  if (platform === 'win32') {
    if (!isSet('CSC_LINK') && !isSet('WIN_CSC_LINK'))
      warn('The program and its installer are NOT signed: no CSC_LINK or WIN_CSC_LINK.')
    return {}
  }
  if (!isSet('CSC_LINK') && !isSet('CSC_NAME')) {
    warn('The app is NOT signed (ad hoc signature only) or notarized: no CSC_LINK or CSC_NAME.')
    // The hardened runtime loads only libraries with a matching team ID, and ad hoc signatures have none.
    return { identity: '-', hardenedRuntime: false, notarize: false }
  }
  if (isSet('APPLE_API_KEY') && isSet('APPLE_API_KEY_ID') && isSet('APPLE_API_ISSUER'))
    return { notarize: true }
  warn('The app is signed but NOT notarized: no APPLE_API_KEY, APPLE_API_KEY_ID and APPLE_API_ISSUER.')
  return { notarize: false }
}
