/** A commit that a policy denies: predicted before it is merged, and diagnosed afterward. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { at, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type CliResult, runCli } from '#test/support/cli.ts'
import type { RepositoryFiles } from '#test/support/repository.ts'
import { type FluxCluster, hasAttempted, readyOf, writeCheckout } from './fluxCluster.ts'
import { kustomization, workload } from './manifests.ts'
import { Tally } from './rendering.ts'

export type RunCommand = (args: readonly string[], cwd: string) => Promise<CliResult>

/** The cluster's objects before and after the commit. */
export type RecordedDenial = Readonly<Record<'before' | 'after', readonly KubeObject[]>>

const namespace = 'denial'
const deliveries = [
  kustomization(namespace, 'platform', {
    targetNamespace: 'shop',
    postBuild: { substitute: { TAG: 'latest' } },
  }),
  kustomization(namespace, 'backend', { dependsOn: [{ name: 'platform' }] }),
  kustomization(namespace, 'frontend', { dependsOn: [{ name: 'backend' }] }),
  kustomization(namespace, 'independent'),
]
const base: RepositoryFiles = Object.fromEntries(
  deliveries.map(({ metadata: { name } }) => [`apps/${name}/app.yaml`, workload(namespace, name)]),
)
const head = { ...base, 'apps/platform/app.yaml': workload(namespace, 'platform', { image: `app:\${TAG}` }) }

export const runAgainst =
  ({ cluster, folder }: FluxCluster): RunCommand =>
  (args, cwd) =>
    runCli(args, { home: folder, cwd, env: { KUBECONFIG: cluster.kubeconfig } })

export async function recordDenial(flux: FluxCluster): Promise<RecordedDenial> {
  const exportObjects = async (): Promise<readonly KubeObject[]> => {
    const kinds =
      'crd,ns,validatingadmissionpolicies,validatingadmissionpolicybindings,kustomizations,gitrepositories,deployments,sa'
    const { stdout } = await flux.cluster.kubectl(['get', kinds, '-A', '-o', 'json', '--show-managed-fields'])
    return (JSON.parse(stdout).items as KubeObject[]).filter(({ metadata }) =>
      [undefined, namespace, 'shop'].includes(metadata.namespace),
    )
  }
  await flux.cluster.apply(
    readFileSync(join(import.meta.dirname, '../../cases/gitops/cluster/policy.yaml'), 'utf8'),
  )
  const first = await flux.publish(namespace, base)
  for (const delivery of deliveries) await flux.apply(delivery)
  await flux.settle(namespace, first)
  const before = await exportObjects()
  const second = await flux.publish(namespace, head)
  await flux.waitForAll(
    namespace,
    item => hasAttempted(item, second) || readyOf(item, 'message').endsWith('is not ready'),
  )
  const after = await exportObjects()
  for (const delivery of deliveries) await flux.delete(delivery)
  return { before, after }
}

export async function compareDenial(
  { before, after }: RecordedDenial,
  folder: string,
  run: RunCommand,
): Promise<Tally> {
  const tally = new Tally()
  const snapshot = (items: readonly KubeObject[]): readonly string[] => [
    '--assume-complete',
    '--snapshot',
    join(writeCheckout(folder, { 'cluster.yaml': items }), 'cluster.yaml'),
  ]
  const failed = after.filter(item => item.kind === 'Kustomization' && readyOf(item, 'status') === 'False')
  const [, policy = '', message = 'no denial'] =
    /Policy '(.+?)'.* denied request: (.+)/.exec(failed.map(item => readyOf(item, 'message')).join('\n')) ??
    []
  const cwd = writeCheckout(folder, head)
  for (const args of [['trace'], ['plan', '--base', writeCheckout(folder, base)]]) {
    const { code, stdout, stderr } = await run([...args, '-R', '-f', '.', ...snapshot(before)], cwd)
    tally.compare(
      'predictions',
      stdout + stderr,
      [code, stdout.includes(policy), stdout.includes(message)],
      [1, true, true],
    )
  }
  const { stdout } = await run(['problems', '-n', namespace, '-o', 'json', ...snapshot(after)], cwd)
  const problems = listAt(JSON.parse(stdout), 'problems').map(problem => [
    at(problem, 'cause', 'name'),
    listAt(problem, 'affects')
      .map(item => textAt(item, 'name'))
      .sort(),
  ])
  tally.compare('problems', stdout, problems, [[policy, failed.map(({ metadata }) => metadata.name)]])
  const tree = await run(['tree', 'kustomization/frontend', '-n', namespace, ...snapshot(after)], cwd)
  tally.compare('chains', tree.stdout, tree.stdout.match(/(?<=depends on Kustomization\/)\w+/g), [
    'backend',
    'platform',
  ])
  return tally
}
