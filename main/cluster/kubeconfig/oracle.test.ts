import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { KubeConfig } from '@kubernetes/client-node'
import { afterAll, expect, it } from 'vitest'
import { createSettings } from '#main/platform/settings/store.ts'
import { systemClock } from '#shared/async/index.ts'
import { createKubeconfig } from './index.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'oracle-'))
afterAll(() => rmSync(folder, { recursive: true }))

const buildConfig = (clusters: string, users: string, contexts: string): string =>
  `apiVersion: v1\nkind: Config\ncurrent-context: a\nclusters:\n${clusters}\nusers:\n${users}\ncontexts:\n${contexts}\n`
const cluster = '- {name: c, cluster: {server: "https://c.example:6443", tls-server-name: inner.example}}'

// Results must match the official client, @kubernetes/client-node, for a single file with unique names.
// Merged files and duplicate names are intentionally handled differently (see docs/development/decisions).
it.each([
  ['a token', '- {name: u, user: {token: t}}'],
  ['a client certificate', '- {name: u, user: {client-certificate-data: QQ==, client-key-data: Qg==}}'],
  ['basic authentication', '- {name: u, user: {username: n, password: p}}'],
  [
    'an exec plugin',
    '- {name: u, user: {exec: {apiVersion: client.authentication.k8s.io/v1, command: login, args: [x], interactiveMode: Never}}}',
  ],
  ['impersonation', '- {name: u, user: {token: t, as: someone}}'],
])('reads one file with %s as the official client does', async (_name, user) => {
  const file = path.join(folder, 'config')
  writeFileSync(
    file,
    buildConfig(
      cluster,
      user,
      '- {name: a, context: {cluster: c, user: u, namespace: shop}}\n- {name: b, context: {cluster: c, user: u}}',
    ),
  )
  const officialConfig = new KubeConfig()
  officialConfig.loadFromFile(file)
  const settings = createSettings(path.join(folder, 'settings.json'), { clock: systemClock })
  const kubeconfig = await createKubeconfig({
    settings,
    clock: systemClock,
    env: { KUBECONFIG: file },
    home: folder,
    dataFolder: folder,
  })
  try {
    const contexts = kubeconfig.list.get().contexts
    expect(contexts.map(({ name }) => name)).toEqual(officialConfig.getContexts().map(({ name }) => name))
    expect(contexts.find(({ isCurrent }) => isCurrent)?.name).toBe(officialConfig.getCurrentContext())
    for (const entry of contexts) {
      officialConfig.setCurrentContext(entry.name)
      const resolved = kubeconfig.resolve(entry.id)
      expect(resolved.server).toBe(officialConfig.getCurrentCluster()?.server)
      expect(resolved.tls.serverName).toBe(officialConfig.getCurrentCluster()?.tlsServerName ?? '')
      expect(entry.user).toBe(officialConfig.getCurrentUser()?.name)
      expect(entry.namespace).toBe(officialConfig.getContextObject(entry.name)?.namespace ?? '')
      const { token, username, exec } = officialConfig.getCurrentUser() as {
        token?: string
        username?: string
        exec?: { command: string }
      }
      const { authentication } = resolved
      if (authentication.type === 'token') expect(authentication.token).toBe(token)
      if (authentication.type === 'basic') expect(authentication.username).toBe(username)
      if (authentication.type === 'exec') expect(authentication.plugin.command).toBe(exec?.command)
    }
  } finally {
    kubeconfig.close()
  }
})
