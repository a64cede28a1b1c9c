/** Checks of a Flux repository, relative to building the same folders with kustomize, one after another. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import {
  configMap,
  deployment,
  fluxKustomization,
  type RepositoryFiles,
  writeFiles,
} from '../support/repository.ts'
import { measureCommand } from './cost.ts'
import { report } from './figures.ts'
import { withFolder } from './product.ts'

const policyFile = join(import.meta.dirname, '../cases/gitops/cluster/policy.yaml')
const filesPerApplication = 10

function createApplication(name: string, tag: string, hasPatch: boolean): RepositoryFiles {
  const metadata = { name }
  const resources = {
    'namespace.yaml': {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name, labels: { tier: 'production' } },
    },
    'deployment.yaml': deployment(
      { ports: [{ containerPort: 80 }], envFrom: [{ configMapRef: metadata }] },
      name,
    ),
    'service.yaml': {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: { app: name }, ports: [{ port: 80 }] },
    },
    'settings.yaml': configMap(name, { mode: 'production' }),
    'account.yaml': { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    'budget.yaml': {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata,
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: name } } },
    },
  }
  return {
    ...Object.fromEntries(
      Object.entries(resources).map(([file, object]) => [`apps/${name}/base/${file}`, object]),
    ),
    [`apps/${name}/base/kustomization.yaml`]: { resources: Object.keys(resources) },
    [`apps/${name}/prod/patch.yaml`]: { ...deployment({}, name), spec: { replicas: 2 } },
    [`apps/${name}/prod/kustomization.yaml`]: {
      resources: ['../base'],
      namespace: name,
      patches: hasPatch ? [{ path: 'patch.yaml' }] : [],
      images: [{ name: 'example.com/web', newTag: tag }],
    },
    [`clusters/prod/${name}.yaml`]: fluxKustomization(name, { path: `./apps/${name}/prod` }),
  }
}

/** A strategic merge patch makes kustomize load its schemas, which is most of its time. */
async function benchSize(home: string, fileCount: number, hasPatch: boolean): Promise<void> {
  const id = `repository.${fileCount}${hasPatch ? '' : '.noPatch'}`
  const names = Array.from({ length: fileCount / filesPerApplication }, (_, index) => `app-${index}`)
  for (const side of ['base', 'head']) {
    writeFiles(join(home, side), { 'clusters/prod/policy.yaml': readFileSync(policyFile, 'utf8') })
    for (const name of names) writeFiles(join(home, side), createApplication(name, 'v1', hasPatch))
  }
  writeFiles(join(home, 'head'), {
    ...createApplication('app-0', 'latest', hasPatch),
    ...createApplication('app-1', 'v2', hasPatch),
  })
  const startedAt = performance.now()
  for (const name of names) execFileSync('kustomize', ['build', join(home, 'head/apps', name, 'prod')])
  const kustomizeSeconds = (performance.now() - startedAt) / 1000
  report(`${id}.kustomize`, kustomizeSeconds, 's')
  const commands = {
    plan: ['plan', '-R', '-f', 'head', '--base', 'base'],
    trace: ['trace', '-R', '-f', 'head', '--assume-complete', '--snapshot', policyFile],
    audit: ['audit', '--assume-complete', '--snapshot', 'head'],
  }
  for (const [name, args] of Object.entries(commands)) {
    const commandStartedAt = performance.now()
    const { peakMb, output } = await measureCommand(args, home, 20)
    const seconds = (performance.now() - commandStartedAt) / 1000
    if (!output.includes('pin the image'))
      throw new Error(`${name} missed the violation: ${output.slice(-1000)}`)
    report(`${id}.${name}`, seconds, 's', (2 * kustomizeSeconds + 2).toFixed(1))
    report(`${id}.${name}.memory`, peakMb, 'MB', '600')
  }
}

export async function benchRepositories(): Promise<void> {
  for (const fileCount of [1000, 10_000])
    for (const hasPatch of [false, true]) await withFolder(({ path }) => benchSize(path, fileCount, hasPatch))
}
