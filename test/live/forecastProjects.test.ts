/** Installing, applying again and deleting a third-party project must raise no alarm. */

import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { forecastWithPlan } from '../support/forecast/forecaster.ts'
import { retry } from '../support/platform/api.ts'
import { hosts } from '../support/platform/backends.ts'
import { installObjects, type Platform, startWithBackends } from '../support/platform/index.ts'
import { object } from '../support/platform/objects.ts'
import { platformArchive, readProject, upstreamObjects } from '../support/platform/upstream.ts'

const projects = Object.entries({
  'argo-cd': 'argocd',
  gatekeeper: 'gatekeeper-system',
  'ingress-nginx': 'ingress-nginx',
  'kube-prometheus': 'monitoring',
  'online-boutique': 'boutique',
})

describe.skipIf(!existsSync(platformArchive))('third-party projects', () => {
  let platform: Platform
  let folder: string
  let installed: readonly KubeObject[]
  beforeAll(() =>
    startWithBackends({}, Object.values(hosts), async (...started) => {
      ;[platform, folder] = started
      installed = [object('v1', 'Namespace', 'boutique'), ...upstreamObjects(folder, platform.backends.tls)]
    }),
  )
  afterAll(() => platform?.stop())

  /** Adds the Namespace that the project's instructions create, and the dashboards that the archive omits. */
  function manifestsOf(project: string, namespace: string) {
    const own = readProject(folder, project)
    const dashboards = installed.filter(
      ({ metadata }) => metadata.namespace === namespace && metadata.name.startsWith('grafana-dashboard-'),
    )
    return [
      ...(own.some(({ kind }) => kind === 'Namespace') ? [] : [object('v1', 'Namespace', namespace)]),
      ...own,
      ...dashboards,
    ]
  }

  async function expectNoAlarm(...flags: string[]) {
    const { breaks, rejections, incomplete } = await forecastWithPlan([
      '--kubeconfig',
      platform.cluster.kubeconfig,
      ...flags,
    ])
    expect([...breaks, ...rejections]).toEqual([])
    for (const gap of incomplete)
      expect(gap).toMatch(/^The rules (also )?match|depends on the network plugin/)
  }

  async function expectQuietApply(project: string, namespace: string) {
    const file = join(folder, `${project}.json`)
    await writeFile(
      file,
      JSON.stringify({ apiVersion: 'v1', kind: 'List', items: manifestsOf(project, namespace) }),
    )
    await expectNoAlarm('-f', file)
  }

  it.each(projects)('installs %s into an empty cluster', expectQuietApply)

  describe('once installed', () => {
    beforeAll(async () => {
      await installObjects(platform, installed)
      await retry(() => platform.api.send('GET', '/apis/metrics.k8s.io/v1beta1'))
    })

    it.each(projects)('applies %s again', expectQuietApply)

    it.each(projects)('deletes %s whole', async (project, namespace) => {
      // One command deletes from one namespace. This leaves out a few Roles and RoleBindings. Jobs delete themselves.
      const targets = manifestsOf(project, namespace).filter(
        ({ kind, metadata }) => kind !== 'Job' && (metadata.namespace ?? namespace) === namespace,
      )
      await expectNoAlarm(
        '-n',
        namespace,
        ...targets.flatMap(({ kind, metadata }) => ['--delete', `${kind}/${metadata.name}`]),
      )
    })
  })
})
