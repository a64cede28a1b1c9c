/** Runs the built CLI against the cluster before each commit, and compares its answer with the controller's. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RepositoryFiles } from '#test/support/repository.ts'
import { runAgainst } from './denials.ts'
import { type FluxCluster, readyOf, writeCheckout } from './fluxCluster.ts'
import { kustomization, manifest, settings, workload } from './manifests.ts'
import { Tally } from './rendering.ts'

const namespace = 'commands'
const web = (container: object = {}): RepositoryFiles => ({
  'apps/store/web.yaml': workload('', 'store', { ports: [{ containerPort: 80 }], ...container }),
})
const map = (data: object): RepositoryFiles => ({ 'apps/store/map.yaml': settings('', 'store', data) })
const base = {
  ...web({ args: ['a'] }),
  ...map({ key: `x\${NUMBER}` }),
  'apps/store/others.yaml': [
    manifest('v1', 'Secret', '', 'store', { stringData: { key: 'example' } }),
    manifest('v1', 'Service', '', 'store', { spec: { selector: { app: 'store' }, ports: [{ port: 80 }] } }),
  ],
}
const commits: Readonly<Record<string, RepositoryFiles>> = {
  'a new image': web({ image: 'app:2.0' }),
  'a denied image': web({ image: `app:\${TAG}` }),
  'a removed field': web(),
  'an unknown field': web({ image: 'app:2.0', misspelled: true }),
  'a number in a ConfigMap': map({ key: `\${NUMBER}` }),
  'an immutable field': { 'apps/store/web.yaml': { ...workload('', 'other'), metadata: { name: 'store' } } },
}

export async function compareCommands(flux: FluxCluster): Promise<Tally> {
  const tally = new Tally()
  const check = async (name: string, args: readonly string[], files: RepositoryFiles) => {
    const { code, stdout, stderr } = await runAgainst(flux)(
      [...args, '-R', '-f', 'apps/store'],
      writeCheckout(flux.folder, files),
    )
    return (expected: number) =>
      tally.compare(args.slice(0, 2).join(' '), `${name}\n${stdout}${stderr}`, code, expected)
  }
  const deploy = async (files: RepositoryFiles): Promise<boolean> =>
    (await flux.settle(namespace, await flux.publish(namespace, files))).every(
      item => readyOf(item, 'status') === 'True',
    )
  await flux.cluster.apply(
    readFileSync(join(import.meta.dirname, '../../cases/gitops/cluster/policy.yaml'), 'utf8'),
  )
  await flux.publish(namespace, base)
  await flux.apply(
    kustomization(namespace, 'store', {
      targetNamespace: 'shop',
      commonMetadata: { labels: { team: 'a' } },
      postBuild: { substitute: { TAG: 'latest', NUMBER: '8' } },
    }),
  )
  const context = (await flux.cluster.kubectl(['config', 'current-context'])).stdout.trim()
  // By default, trace checks a creation, in which no field is immutable.
  const commands = [
    ['trace', '--operation=patch'],
    ['plan'],
    ['plan', '--base', writeCheckout(flux.folder, base), '--context', context],
  ]
  for (const [name, changes] of Object.entries(commits)) {
    if (!(await deploy(base))) throw new Error('The base was not deployed.')
    const head = { ...base, ...changes }
    const [expectDiff, ...predictions] = await Promise.all(
      [['diff'], ...commands].map(args => check(name, args, head)),
    )
    const isApplied = await deploy(head)
    for (const expectCode of predictions) expectCode(isApplied ? 0 : 1)
    if (!isApplied) continue
    expectDiff?.(1)
    const expectCode = await check(`${name}, reconciled`, ['diff'], head)
    expectCode(0)
  }
  return tally
}
