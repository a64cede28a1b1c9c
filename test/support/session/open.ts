import type { Authentication, ResolvedContext } from '#main/cluster/kubeconfig/index.ts'
import { openSession, type SignIns } from '#main/cluster/session/index.ts'
import type { ApiRequest, ClusterSession, OwnedSession, SessionTarget } from '#main/cluster/session/types.ts'
import { type Log, silentLog } from '#main/platform/diagnostics/log.ts'
import type { RequestRecorder } from '#main/platform/diagnostics/requestRecorder.ts'
import type { SettingsStore } from '#main/platform/settings/store.ts'
import { type Clock, systemClock } from '#shared/async/index.ts'
import type { ContextEntry, SessionState } from '#shared/ipc/index.ts'

const entry: ContextEntry = {
  id: '/home/me/config#dev',
  name: 'dev',
  label: 'dev',
  source: '/home/me/config',
  origin: 'kubeconfig',
  cluster: 'c',
  server: '',
  user: 'u',
  signIn: { type: 'none' },
  namespace: '',
  isCurrent: false,
  isReadOnly: false,
  color: 0,
  mergeNotes: [],
  needsConsent: false,
}

export function createTestContext(server: string, overrides: Partial<ResolvedContext> = {}): ResolvedContext {
  return {
    id: entry.id,
    name: entry.name,
    source: entry.source,
    clusterLabel: 'cluster "c" of /home/me/config',
    userLabel: 'user "u" of /home/me/config',
    server,
    tls: { serverName: '', insecure: false },
    proxyUrl: '',
    disableCompression: false,
    namespace: 'shop',
    authentication: { type: 'none' },
    ...overrides,
  }
}

export const tokenAuth = (text: string): Authentication => ({ type: 'token', token: text })

interface OpenOptions {
  readonly settings: SettingsStore
  readonly clock?: Clock
  readonly signIns?: SignIns
  readonly pluginPath?: string
  readonly log?: Log
  readonly recorder?: RequestRecorder
}

export function openTestSession(target: ResolvedContext | SessionTarget, options: OpenOptions): OwnedSession {
  const {
    settings,
    clock = systemClock,
    signIns,
    pluginPath = process.env.PATH ?? '',
    log = silentLog,
    recorder,
  } = options
  return openSession({
    entry,
    target: 'type' in target ? target : { type: 'kubeconfig', resolved: target },
    settings,
    log,
    clock,
    random: () => 0.5,
    env: process.env,
    pluginPath: async () => pluginPath,
    ...(signIns === undefined ? {} : { signIns }),
    ...(recorder === undefined ? {} : { recorder }),
  })
}

/** Resolves when the state matches. By default, waits for the first connection attempt to finish. */
export function waitForState(
  session: ClusterSession,
  predicate: (state: SessionState) => boolean = ({ phase }) => phase !== 'connecting',
): Promise<SessionState> {
  const { promise, resolve } = Promise.withResolvers<SessionState>()
  const check = (): void => {
    if (!predicate(session.state.get())) return
    unsubscribe()
    resolve(session.state.get())
  }
  const unsubscribe = session.state.subscribe(check)
  check()
  return promise
}

export const getRequest = (path: string, overrides: Partial<ApiRequest> = {}): ApiRequest => ({
  method: 'GET',
  path,
  purpose: `read ${path}`,
  ...overrides,
})
