/** Checks that reviewed writes and a patch to commit have the effect on kustomize-controller that they promise. */
import { isDeepStrictEqual } from 'node:util'
import type { Operation } from '#shared/ipc/index.ts'
import { at } from '#shared/kube/index.ts'
import { connectEngine } from '../../live/operationsEngine.ts'
import type { FluxCluster } from './fluxCluster.ts'
import { kustomization, workload } from './manifests.ts'
import { Tally } from './rendering.ts'

const namespace = 'operations'
const files = { 'apps/cart/cart.yaml': workload(namespace, 'cart', { env: [{ name: 'A', value: 'a' }] }, 1) }
const edits: readonly Operation[] = [
  { type: 'scale', replicas: 2 },
  { type: 'scale', replicas: 0 },
  { type: 'containers', containers: { app: { image: 'app:3' } } },
  { type: 'containers', containers: { app: { env: { A: null } } } },
  { type: 'containers', containers: { app: { env: { B: 'b' } } } },
  { type: 'containers', containers: { app: { limits: { memory: '1Gi' } } } },
  { type: 'restart' },
  { type: 'pause' },
]

export async function compareOperations(flux: FluxCluster): Promise<Tally> {
  const tally = new Tally()
  const revision = await flux.publish(namespace, files)
  await flux.apply(
    kustomization(namespace, 'cart', { namePrefix: 'eu-', images: [{ name: 'app', newTag: '2' }] }),
  )
  await flux.settle(namespace, revision)
  const app = await connectEngine(flux.cluster, flux.cluster.kubeconfig)
  try {
    const [owner, ref] = [
      app.ref('kustomizations', 'cart', namespace),
      app.ref('deployments', 'eu-cart', namespace),
    ]
    const getSpec = async (): Promise<unknown> => (await app.get(ref)).spec
    for (const edit of edits) {
      const plan = await app.plan(edit, ref)
      await (await app.send(plan)).finished()
      const edited = await getSpec()
      await app.execute({ type: 'reconcile', withSource: false }, owner)
      await flux.waitForAll(
        namespace,
        ({ metadata, status }) =>
          at(status, 'lastHandledReconcileAt') === metadata.annotations?.['reconcile.fluxcd.io/requestedAt'],
      )
      tally.compare(
        'reviews',
        JSON.stringify(edit),
        plan.consequences.find(({ revert }) => revert)?.revert,
        isDeepStrictEqual(edited, await getSpec()) ? 'stays' : 'reverted',
      )
    }
    await app.execute({ type: 'suspend' }, owner)
    await app.execute({ type: 'scale', replicas: 2 }, ref)
    await flux.reconcile(namespace, 'cart')
    tally.compare('actions', 'Suspend', 2, at(await getSpec(), 'replicas'))
    await app.execute({ type: 'unsuspend' }, owner)
    await flux.settle(namespace, revision)
    tally.compare('actions', 'Resume', 1, at(await getSpec(), 'replicas'))

    const expected = JSON.parse(JSON.stringify(await getSpec()).replace('"app:2"', '"app:4"'))
    const operations = [{ op: 'add', path: '/spec/template/spec/containers/0/image', value: 'app:4' }]
    const commit = await app.engine.handlers['fixes.commit'](
      { context: app.context, ref, operations },
      new AbortController().signal,
    )
    const patched = {
      ...files,
      'apps/cart/fix.yaml': commit?.text ?? '',
      'apps/cart/kustomization.yaml': { resources: ['cart.yaml'], transformers: ['fix.yaml'] },
    }
    await flux.settle(namespace, await flux.publish(namespace, patched))
    tally.compare('patches', commit?.text ?? 'no patch', expected, await getSpec())
    return tally
  } finally {
    await app.stop()
  }
}
