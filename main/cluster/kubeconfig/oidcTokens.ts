import { readFile } from 'node:fs/promises'
import { AppError, errorMessage } from '#shared/errors/index.ts'
import { decodeText, reencodeText } from './decode.ts'
import { setProviderField } from './editProvider.ts'
import { type LockOptions, replaceFile, withFileLock } from './lockedFile.ts'
import { parseKubeconfig } from './parse.ts'
import type { OidcProvider, OidcTokens } from './types.ts'
import { readUser } from './user.ts'

/** Extra disk space to require, in case the new tokens are longer. */
const spareBytes = 65_536

const pendingUpdates = new Set<Promise<unknown>>()

/** Await this before exiting: an interrupted update loses the user's refresh token. */
export async function tokenUpdatesSettled(): Promise<void> {
  await Promise.allSettled(pendingUpdates)
}

/** Reads the tokens currently stored in the kubeconfig. @throws AppError `loginNeeded` */
export async function readOidcTokens(provider: OidcProvider): Promise<OidcTokens> {
  try {
    return parseTokens(await readFile(provider.file), provider)
  } catch (error) {
    throw toLoginError(error, reason => `Cannot read the OIDC tokens in ${provider.file}: ${reason}.`)
  }
}

/**
 * Saves the result of `refresh` to the kubeconfig under kubectl's lock. `refresh` is called only
 * after a trial save has succeeded.
 * @throws AppError
 */
export async function updateOidcTokens(
  provider: OidcProvider,
  options: LockOptions,
  refresh: (stored: OidcTokens) => Promise<OidcTokens>,
): Promise<OidcTokens> {
  const { file } = provider
  let isRefreshTokenUsed = false
  const update = withFileLock(file, options, async () => {
    const original = await readFile(file)
    // Throws if the tokens cannot be edited in place.
    withTokens(original, provider, { idToken: 'trial-id', refreshToken: 'trial-refresh' })
    // Rewrite the file unchanged to detect a full disk, a bind mount or a chown failure early.
    await replaceFile(file, original, spareBytes)
    options.signal.throwIfAborted()
    const stored = parseTokens(original, provider)
    const tokens = await refresh(stored)
    isRefreshTokenUsed = true
    // Editors ignore the lock. Keep their changes, including a new sign-in.
    const latest = await readFile(file)
    const current = parseTokens(latest, provider)
    if (current.refreshToken !== stored.refreshToken) return current
    await replaceFile(file, withTokens(latest, provider, tokens))
    return tokens
  })
  pendingUpdates.add(update)
  try {
    return await update
  } catch (error) {
    throw toLoginError(error, reason =>
      isRefreshTokenUsed
        ? `Cannot save the refreshed OIDC tokens to ${file}: ${reason}. Fix the file and retry before you quit Gatehouse. Otherwise, you must sign in again.`
        : `Cannot save OIDC tokens to ${file}: ${reason}. The refresh token was not used. Fix the file and try again.`,
    )
  } finally {
    pendingUpdates.delete(update)
  }
}

function parseTokens(content: Uint8Array, { file, user, issuer, clientId }: OidcProvider): OidcTokens {
  const entry = parseKubeconfig(decodeText(content)).users.find(({ name }) => name === user)
  const authentication = entry && readUser(entry, file).authentication
  const stored = authentication?.type === 'oidc' ? authentication.provider : undefined
  if (stored?.issuer !== issuer || stored.clientId !== clientId) {
    throw new Error(`user "${user}" is missing or now has a different issuer or client ID`)
  }
  return { idToken: stored.idToken, refreshToken: stored.refreshToken }
}

function withTokens(content: Buffer, provider: OidcProvider, tokens: OidcTokens): Buffer {
  let text = decodeText(content)
  if (!reencodeText(content, text).equals(content)) throw new Error('the file is not valid UTF-8 or UTF-16')
  text = setProviderField(text, provider.user, 'id-token', tokens.idToken)
  text = setProviderField(text, provider.user, 'refresh-token', tokens.refreshToken)
  const edited = reencodeText(content, text)
  const { idToken, refreshToken } = parseTokens(edited, provider)
  if (idToken !== tokens.idToken || refreshToken !== tokens.refreshToken) {
    throw new Error('id-token and refresh-token cannot be edited in place')
  }
  return edited
}

function toLoginError(error: unknown, formatMessage: (reason: string) => string): AppError {
  if (error instanceof AppError) return error
  const message = formatMessage(errorMessage(error))
  return new AppError({ kind: 'loginNeeded', reason: 'Oidc', message }, { cause: error })
}
