import { randomUUID } from 'node:crypto'
import { expect, it, vi } from 'vitest'
import { runCli } from '../support/cli.ts'
import { sharedCluster } from './sharedCluster.ts'

const invalidSelectors: Readonly<Record<string, object>> = {
  operator: { matchExpressions: [{ key: 'a', operator: 'Like', values: ['b'] }] },
  value: { matchLabels: { a: 'not valid' } },
  key: { matchExpressions: [{ key: 'not valid', operator: 'In', values: ['-'] }] },
  empty: { matchExpressions: [{ key: 'a', operator: 'NotIn' }] },
  extra: { matchExpressions: [{ key: 'a', operator: 'Exists', values: ['b'] }] },
}

it('predicts the errors of invalid selectors that are already stored', async () => {
  const cluster = sharedCluster()
  const names = Object.keys(invalidSelectors)
  const webhooks = names.map(name => ({
    name: `${name}.example.com`,
    clientConfig: { url: 'https://127.0.0.1:1/' },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
    objectSelector: invalidSelectors[name],
    failurePolicy: 'Ignore',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  }))
  await cluster.apply(
    names.map(name => `---\n{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}`).join('\n'),
  )
  // The API server rejects invalid selectors, so write the configuration directly to etcd.
  await cluster.etcd.put(
    '/registry/validatingwebhookconfigurations/stored',
    JSON.stringify({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'stored', uid: randomUUID() },
      webhooks,
    }),
  )
  const input = names
    .map(namespace =>
      JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace } }),
    )
    .join('\n')
  const dryRun = () => cluster.kubectl(['create', '--dry-run=server', '-f', '-'], { input })
  await vi.waitUntil(async () => (await dryRun()).code !== 0, { timeout: 60_000, interval: 500 })
  const errorLines = (await dryRun()).stderr.trim().split('\n')
  const args = ['trace', '-f', '-', '-o', 'json', '--kubeconfig', cluster.kubeconfig]
  const { traces } = JSON.parse((await runCli(args, { home: cluster.dir, input })).stdout)
  const expectedTraces = errorLines.map(line => {
    const message = line.split('Internal error occurred: ')[1]
    return { status: { code: 500, message: `Internal error occurred: ${message}`, causes: [{ message }] } }
  })
  expect(traces).toMatchObject(expectedTraces)
})
