import { isMapping } from '#shared/kube/index.ts'
import { decodeUrlPart } from '#shared/text/index.ts'
import { findSecretsInArgs, isSecretName, looksLikeSecret } from './secretDetection.ts'

/** Credential fields of a resolved kubeconfig context. `fallback` is the token used if tokenFile fails. */
const credentialFields = new Set(['token', 'fallback', 'password', 'clientSecret', 'idToken', 'refreshToken'])

/**
 * Collects the credentials in a resolved context: tokens, passwords, keys, URL credentials, and secrets in an
 * exec plugin's arguments or environment. Accepts any value.
 */
export function collectSecrets(context: unknown): readonly string[] {
  const secrets: string[] = []
  visit(context, [], secrets)
  return secrets
}

function visit(value: unknown, path: readonly string[], secrets: string[]): void {
  if (path.length > 12) return // Limits the recursion depth.
  if (typeof value === 'string') secrets.push(...findSecretsInString(value, path))
  else if (Array.isArray(value)) visitList(value, path, secrets)
  else if (typeof value === 'object' && value !== null) {
    for (const [name, item] of Object.entries(value)) visit(item, [...path, name], secrets)
  }
}

function visitList(list: readonly unknown[], path: readonly string[], secrets: string[]): void {
  if (path.at(-1) === 'args') {
    secrets.push(...findSecretsInArgs(list.filter(item => typeof item === 'string')))
    return
  }
  for (const item of list) {
    if (isEnvVar(item) && path.at(-1) === 'env') {
      if (isSecretName(item.name) || looksLikeSecret(item.value)) secrets.push(item.value)
    } else visit(item, path, secrets)
  }
}

function isEnvVar(item: unknown): item is { readonly name: string; readonly value: string } {
  return isMapping(item) && typeof item.name === 'string' && typeof item.value === 'string'
}

function findSecretsInString(text: string, path: readonly string[]): readonly string[] {
  const name = path.at(-1) ?? ''
  if (credentialFields.has(name)) return [text]
  if (name === 'base64' && path.includes('key')) return [text, Buffer.from(text, 'base64').toString('utf8')]
  if (/^[a-z][a-z0-9+.-]*:\/\//i.test(text)) return findSecretsInUrl(text)
  return path.includes('clusterInfo') && looksLikeSecret(text) && !path.some(part => part.endsWith('-data'))
    ? [text]
    : []
}

function findSecretsInUrl(text: string): readonly string[] {
  const url = URL.parse(text)
  if (url === null) return []
  const { username, password } = url
  const userInfo = password === '' ? (looksLikeSecret(username) ? [username] : []) : [password]
  const parameters = [...url.searchParams].flatMap(([name, value]) =>
    isSecretName(name) || looksLikeSecret(value) ? [value] : [],
  )
  return [...userInfo, ...userInfo.map(part => decodeUrlPart(part) ?? part), ...parameters]
}
