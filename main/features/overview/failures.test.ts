import { describe, expect, it } from 'vitest'
import type { ControlPlane } from '#shared/ipc/index.ts'
import { getControlPlaneFailures } from './failures.ts'

const dayMs = 86_400_000
const now = 400 * dayMs
const controlPlane: ControlPlane = {
  takenAt: null,
  server: { version: '', platform: '', error: null },
  health: [],
  certificates: { sources: [], items: [], undecodable: [], connection: '' },
}

describe('control plane failures', () => {
  it('reports failing health checks as one blocking failure', () => {
    const checks = [{ name: 'etcd', isHealthy: false, reason: 'reason withheld' }]
    const health = (['/livez', '/readyz'] as const).map(path => ({
      path,
      state: 'bad' as const,
      checks,
      error: null,
      checkedAt: 1,
    }))
    expect(getControlPlaneFailures({ ...controlPlane, health }, now).failures).toMatchObject([
      { title: 'API server health check failed: etcd', effect: 'blocked' },
    ])
  })

  it.each([
    [-365, -3, ['degraded: API server certificate expired 3 d ago']],
    [-365, 20, ['progressing: API server certificate expires in 20 d']],
    [1, 365, ['degraded: API server certificate is not valid yet']],
    [-365, 60, []],
    [-0.1, 0.4, []],
  ])('classifies a certificate that is valid from day %d to day %d', (from, to, expected) => {
    const dates = { notBefore: now + from * dayMs, notAfter: now + to * dayMs }
    const items = [
      { location: 'server', ref: null, name: '', subject: 'CN=a', issuer: 'CN=b', ...dates } as const,
    ]
    const { failures } = getControlPlaneFailures(
      { ...controlPlane, certificates: { ...controlPlane.certificates, items } },
      now,
    )
    expect(failures.map(({ state, title }) => `${state}: ${title}`)).toEqual(expected)
  })
})
