import { expect, it, onTestFinished } from 'vitest'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { deployment, encryptedSecret, lacksBuildTools, tempFolders } from '#test/support/repository.ts'
import { createEngine } from './engine.ts'

const write = tempFolders()
const { signal } = new AbortController()
const overlay = (name: string) => ({
  [`overlays/${name}/kustomization.yaml`]: { resources: ['objects.yaml'] },
  [`overlays/${name}/objects.yaml`]: [deployment({ image: `web:${name}` }), encryptedSecret(name)],
})

it.skipIf(lacksBuildTools)(
  'compares two clusters of a repository after a restart, except for encrypted Secrets',
  async () => {
    const paths = [write({ ...overlay('east'), ...overlay('west') })]
    const options = { host: 'serve', version: '0', env: { HOME: write({}), PATH: process.env.PATH } } as const
    const first = await createEngine(options)
    const { context: before } = await first.handlers['snapshots.add']({ paths, cluster: 'east' }, signal)
    const { context: after } = await first.handlers['snapshots.add']({ paths, cluster: 'west' }, signal)
    await first.close()

    const engine = await createEngine(options)
    onTestFinished(() => engine.close())
    const contexts = [before, after]
    await Promise.all(contexts.map(context => engine.contexts.open(context)))
    const { items } = await waitForSettled(
      notify =>
        engine.handlers['drift.matrix']({ contexts, includeSame: true, include: ['applications'] }, notify),
      ({ isLoading }) => !isLoading,
      signal,
    )
    expect(items[0]).toMatchObject({
      cells: [{ state: 'different' }],
      versions: [{ tags: ['east'] }, { tags: ['west'] }],
    })
    expect(items.map(({ object }) => object.kind)).not.toContain('Secret')

    const resource = { group: '', version: 'v1', resource: 'secrets' }
    const ignore = { serverFields: true, defaults: true, paths: [] }
    const secrets = await waitForSettled(
      notify => engine.handlers['compare.kind']({ before, after, resource, namespaces: [], ignore }, notify),
      ({ phase }) => phase === 'done' || phase === 'failed',
      signal,
    )
    expect(secrets).toMatchObject({ counts: { same: 0, different: 0 }, error: { reason: 'UnknownValues' } })

    for (const secret of [
      encryptedSecret(),
      { ...encryptedSecret(), sops: undefined, data: { password: btoa('{}') } },
    ]) {
      const request = {
        context: before,
        path: write({ 'secret.yaml': secret }),
        namespace: '',
        rules: { ...ignore, paths: {} },
      }
      const report = await waitForSettled(
        notify => engine.handlers['compare.drift'](request, notify),
        ({ phase }) => phase === 'done' || phase === 'failed',
        signal,
      )
      expect(report).toMatchObject({ counts: { same: 0, different: 0 }, rows: [{ kind: 'Secret' }] })
    }
  },
)
