import path from 'node:path'
import type { AuthMethod } from '#shared/ipc/index.ts'
import { at, isMapping, listAt } from '#shared/kube/index.ts'
import { readTlsMaterial } from './cluster.ts'
import { parseYamlBoolean, rawText, rawTextList, scalarText } from './scalars.ts'
import type {
  Authentication,
  ClientCertificate,
  ExecPlugin,
  Impersonation,
  NamedEntry,
  OidcProvider,
} from './types.ts'

/** A kubeconfig `users` entry, with paths resolved relative to its file. */
export interface User {
  readonly authentication: Authentication
  readonly clientCertificate?: ClientCertificate
  readonly impersonation?: Impersonation
  /** Why the user is unusable, such as "has an exec plugin without a command". Empty if it is valid. */
  readonly error: string
}

export const anonymousUser: User = { authentication: { type: 'none' }, error: '' }

export function readUser(entry: NamedEntry, file: string): User {
  const { fields } = entry
  const folder = path.dirname(file)
  const certificate = readTlsMaterial(fields, 'client-certificate', folder)
  const key = readTlsMaterial(fields, 'client-key', folder)
  const impersonation = readImpersonation(fields)
  const authentication = readAuthentication(entry, file)
  const keyPairError =
    certificate !== null && key === null ? 'has a client certificate but no client key' : ''
  return {
    // client-go does not run the plugin of a user who has a client certificate.
    authentication:
      authentication.type === 'exec' && certificate !== null ? { type: 'none' } : authentication,
    ...(certificate && key && { clientCertificate: { certificate, key } }),
    ...(impersonation && { impersonation }),
    error:
      keyPairError || validateAuthentication(fields, authentication) || validateImpersonation(impersonation),
  }
}

/** Returns the sign-in method shown in the context list. */
export function getSignInMethod(user: User): AuthMethod {
  const { authentication } = user
  if (authentication.type === 'exec') return { type: 'exec', command: authentication.plugin.command }
  if (authentication.type !== 'none') return { type: authentication.type }
  return { type: user.clientCertificate ? 'clientCertificate' : 'none' }
}

/** Uses client-go's precedence: token file, token, password, then plugin. */
function readAuthentication({ name: user, fields }: NamedEntry, file: string): Authentication {
  const folder = path.dirname(file)
  const getField = (name: string) => scalarText(at(fields, name))
  const token = getField('token')
  const tokenFile = getField('tokenFile')
  if (tokenFile !== '') return { type: 'tokenFile', file: path.resolve(folder, tokenFile), fallback: token }
  if (token !== '') return { type: 'token', token }
  if (getField('username') !== '' || getField('password') !== '') {
    return { type: 'basic', username: getField('username'), password: getField('password') }
  }
  const exec = at(fields, 'exec')
  if (isMapping(exec)) return { type: 'exec', plugin: readExec(exec, folder) }
  const provider = at(fields, 'auth-provider')
  if (scalarText(at(provider, 'name')) === 'oidc') {
    return { type: 'oidc', provider: readOidc(at(provider, 'config'), file, user) }
  }
  return { type: 'none' }
}

function readExec(exec: unknown, folder: string): ExecPlugin {
  const command = scalarText(at(exec, 'command'))
  const isRelative = /[/\\]/.test(command) && !path.isAbsolute(command)
  return {
    apiVersion: scalarText(at(exec, 'apiVersion')),
    command: isRelative ? path.join(folder, command) : command,
    args: rawTextList(at(exec, 'args')),
    env: listAt(exec, 'env')
      .map(item => ({ name: scalarText(at(item, 'name')), value: rawText(at(item, 'value')) }))
      .filter(item => item.name !== ''),
    installHint: scalarText(at(exec, 'installHint')).trim(),
    provideClusterInfo: parseYamlBoolean(at(exec, 'provideClusterInfo')),
    interactiveMode: scalarText(at(exec, 'interactiveMode')) || 'IfAvailable',
    clusterInfo: {},
  }
}

function readOidc(config: unknown, file: string, user: string): OidcProvider {
  const getField = (name: string) => scalarText(at(config, name))
  const ca = readTlsMaterial(config, 'idp-certificate-authority', path.dirname(file))
  return {
    file,
    user,
    issuer: getField('idp-issuer-url'),
    clientId: getField('client-id'),
    clientSecret: getField('client-secret'),
    idToken: getField('id-token'),
    refreshToken: getField('refresh-token'),
    ...(ca && { ca }),
  }
}

function readImpersonation(fields: unknown): Impersonation | null {
  const user = scalarText(at(fields, 'as'))
  const uid = scalarText(at(fields, 'as-uid'))
  const groups = rawTextList(at(fields, 'as-groups'))
  const extra = at(fields, 'as-user-extra')
  const entries = Object.entries(isMapping(extra) ? extra : {})
  const extras = entries.map(([key, values]) => [key, rawTextList(values)])
  if (user === '' && uid === '' && groups.length === 0 && extras.length === 0) return null
  return { user, uid, groups, extra: Object.fromEntries(extras) as Impersonation['extra'] }
}

function validateImpersonation(impersonation: Impersonation | null): string {
  if (impersonation === null || impersonation.user !== '') return ''
  return 'sets as-uid, as-groups or as-user-extra, but no user to impersonate (the "as" field)'
}

function validateAuthentication(fields: unknown, authentication: Authentication): string {
  const provider = at(fields, 'auth-provider')
  const hasExec = isMapping(at(fields, 'exec'))
  if (isMapping(provider) && hasExec) {
    return 'has both exec and auth-provider. Remove one of them'
  }
  if (authentication.type === 'exec') return validateExecPlugin(authentication.plugin)
  const name = scalarText(at(provider, 'name'))
  if (isMapping(provider) && authentication.type === 'none') {
    return `uses the auth-provider "${name}", which was removed in Kubernetes 1.26. Use an exec plugin instead`
  }
  return ''
}

function validateExecPlugin(plugin: ExecPlugin): string {
  if (plugin.command === '') return 'has an exec plugin without a command'
  if (!/^client\.authentication\.k8s\.io\/v1(beta1)?$/.test(plugin.apiVersion)) {
    const version = plugin.apiVersion || 'none'
    return `has an exec plugin with apiVersion ${version}. Use client.authentication.k8s.io/v1 or v1beta1`
  }
  if (!['Never', 'IfAvailable', 'Always'].includes(plugin.interactiveMode)) {
    return `has an exec plugin with interactiveMode ${plugin.interactiveMode}. Use Never, IfAvailable or Always`
  }
  return ''
}

/** client-go uses credentials only over TLS. Impersonation still applies, for example through `kubectl proxy`. */
export function withoutCredentials({ impersonation }: User): User {
  const error = validateImpersonation(impersonation ?? null)
  return { ...anonymousUser, ...(impersonation && { impersonation }), error }
}
