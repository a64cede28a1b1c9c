import { appError } from '#shared/errors/index.ts'
import type { Cluster } from './cluster.ts'
import type { JoinedContext } from './joinContexts.ts'
import type { Authentication, Impersonation, ImpersonationOverride, ResolvedContext } from './types.ts'

/** @param cluster the context's cluster, already validated */
export function resolveContext(
  context: JoinedContext,
  cluster: Cluster,
  override: ImpersonationOverride = {},
): ResolvedContext {
  const { user } = context
  const impersonation = mergeImpersonation(user.impersonation, override)
  return {
    id: context.id,
    name: context.name,
    source: context.file.path,
    clusterLabel: context.clusterLabel,
    userLabel: context.userLabel,
    server: cluster.server,
    tls: cluster.tls,
    proxyUrl: cluster.proxyUrl,
    disableCompression: cluster.disableCompression,
    namespace: context.namespace,
    authentication: withClusterInfo(user.authentication, cluster),
    ...(user.clientCertificate && { clientCertificate: user.clientCertificate }),
    ...(impersonation && { impersonation }),
  }
}

function mergeImpersonation(
  base: Impersonation | undefined,
  override: ImpersonationOverride,
): Impersonation | undefined {
  const user = override.user || base?.user || ''
  const uid = override.uid || base?.uid || ''
  const groups = override.groups?.length ? override.groups : (base?.groups ?? [])
  if (user !== '') return { user, uid, groups, extra: base?.extra ?? {} }
  if (uid === '' && groups.length === 0) return undefined
  throw appError('badConfig', 'Cannot impersonate a group or UID without a user. Add --as.')
}

/** Adds the `cluster` of KUBERNETES_EXEC_INFO (client.authentication.k8s.io/v1) if the plugin needs it. */
function withClusterInfo(authentication: Authentication, cluster: Cluster): Authentication {
  if (authentication.type !== 'exec' || !authentication.plugin.provideClusterInfo) return authentication
  const { ca, insecure, serverName } = cluster.tls
  const clusterInfo = {
    server: cluster.server,
    ...(serverName && { 'tls-server-name': serverName }),
    ...(insecure && { 'insecure-skip-tls-verify': true }),
    ...(ca?.type === 'data' && { 'certificate-authority-data': ca.base64 }),
    // The session reads this file just before running the plugin.
    ...(ca?.type === 'file' && { 'certificate-authority': ca.path }),
    ...(cluster.proxyUrl && { 'proxy-url': cluster.proxyUrl }),
    ...(cluster.disableCompression && { 'disable-compression': true }),
    ...(cluster.execConfig === undefined ? {} : { config: cluster.execConfig }),
  }
  return { type: 'exec', plugin: { ...authentication.plugin, clusterInfo } }
}
