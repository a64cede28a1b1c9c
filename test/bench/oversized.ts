/** Rejecting oversized input must take at most 3 CPU seconds and 400 MB, including startup. */
import { linkSync, mkdirSync, writeFileSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { findOpa } from '#main/platform/opa/program.ts'
import { connectClient } from '../client/index.ts'
import { startApp } from '../e2e/app.ts'
import { type Cost, measureCommand, measureProcess } from './cost.ts'
import { report } from './figures.ts'
import { archives } from './oversizedArchives.ts'
import { configMap, manifests, regoRules, releases, snapshots } from './oversizedInputs.ts'
import { withFolder } from './product.ts'

function reportRejection(id: string, { cpuSeconds, peakMb, output }: Cost, message: RegExp): void {
  if (!message.test(output)) throw new Error(`${id} was not rejected with ${message}: ${output.slice(-1000)}`)
  report(`oversized.${id}.cpu`, cpuSeconds, 's', '3')
  report(`oversized.${id}.memory`, peakMb, 'MB', '400')
}

const snapshotArgs = ['get', 'cm', '-A', '--snapshot']

async function benchFiles(home: string): Promise<void> {
  const file = join(home, 'input.yaml')
  for (const [name, [make, message]] of Object.entries(manifests)) {
    await writeFile(file, await make())
    reportRejection(`manifest.${name}`, await measureCommand(['trace', '-f', file], home), message)
    reportRejection(`snapshot.${name}`, await measureCommand([...snapshotArgs, file], home), message)
  }
  for (const [name, [make, message]] of Object.entries(snapshots)) {
    await writeFile(file, await make())
    reportRejection(`snapshot.${name}`, await measureCommand([...snapshotArgs, file], home), message)
  }
  for (const [name, [write, message]] of Object.entries(archives)) {
    await write(file)
    reportRejection(`snapshot.${name}`, await measureCommand([...snapshotArgs, file], home), message)
  }
  await writeFile(file, Buffer.alloc(100e6, '#\n'))
  reportRejection(
    'kubeconfig',
    await measureCommand(['get', 'cm', '--kubeconfig', file], home),
    /too large for a kubeconfig/,
  )
}

/** Writes 502,000 hard links, which exceeds the snapshot limit of 500,000 files. */
function writeFolders(root: string, filesPerFolder: number): void {
  const source = (index: number): string => join(root, `${Math.floor(index / 2000)}.yaml`)
  mkdirSync(root)
  for (let index = 0; index < 502_000; index++) {
    const folder = join(root, String(Math.floor(index / filesPerFolder)))
    if (index % 2000 === 0) writeFileSync(source(index), configMap)
    if (index % filesPerFolder === 0) mkdirSync(folder)
    linkSync(source(index), join(folder, `${index}.yaml`))
  }
}

async function benchFolders(home: string): Promise<void> {
  const root = join(home, 'many')
  writeFolders(root, 2000)
  reportRejection('manifest.files', await measureCommand(['trace', '-R', '-f', root], home), /50,000 files/)
  reportRejection('snapshot.files', await measureCommand([...snapshotArgs, root], home), /500,000 files/)
  await rm(root, { recursive: true })
  writeFolders(root, 10)
  reportRejection('snapshot.folders', await measureCommand([...snapshotArgs, root], home), /500,000 files/)
  await rm(root, { recursive: true })
}

async function benchReleases(home: string): Promise<void> {
  const file = join(home, 'release.json')
  const metadata = { name: 'sh.helm.release.v1.a.v1', namespace: 'shop', labels: { owner: 'helm' } }
  for (const [name, [make, message]] of Object.entries(releases)) {
    const release = btoa(Buffer.from(await make()).toString('base64'))
    await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata, data: { release } }))
    const app = await startApp()
    try {
      const client = await connectClient(app.url)
      const { context } = await client.call('snapshots.add', { paths: [file] })
      await client.call('contexts.open', { context })
      const { revisions } = await client
        .open('helm.releases', { context })
        .until(state => state.revisions[0]?.isLoaded === true, 60_000)
      reportRejection(`helm.${name}`, measureProcess(app.pid, revisions[0]?.error?.message ?? ''), message)
      client.close()
    } finally {
      await app.stop()
    }
  }
}

function gatorSuite(rule: string): Readonly<Record<string, object>> {
  const metadata = { name: 'large' }
  const rego = `package large\nviolation[{"msg": "m"}] { ${rule} }`
  const cases = [{ name: 'a', object: 'object.yaml', assertions: [{ violations: 'yes' }] }]
  return {
    'template.yaml': {
      apiVersion: 'templates.gatekeeper.sh/v1',
      kind: 'ConstraintTemplate',
      metadata,
      spec: {
        crd: { spec: { names: { kind: 'Large' } } },
        targets: [{ target: 'admission.k8s.gatekeeper.sh', rego }],
      },
    },
    'constraint.yaml': { apiVersion: 'constraints.gatekeeper.sh/v1beta1', kind: 'Large', metadata },
    'object.yaml': { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a', namespace: 'shop' } },
    'suite.yaml': {
      apiVersion: 'test.gatekeeper.sh/v1alpha1',
      kind: 'Suite',
      tests: [{ name: 'large', template: 'template.yaml', constraint: 'constraint.yaml', cases }],
    },
  }
}

async function benchRego(home: string): Promise<void> {
  for (const [name, [make, message]] of Object.entries(regoRules)) {
    for (const [file, object] of Object.entries(gatorSuite(String(make()))))
      await writeFile(join(home, file), JSON.stringify(object))
    reportRejection(`rego.${name}`, await measureCommand(['test', 'suite.yaml'], home), message)
  }
}

export function benchOversized(): Promise<void> {
  return withFolder(async ({ path: home }) => {
    if (findOpa('', process.env.PATH ?? '') === null)
      console.log('oversized.rego: skipped. opa is not on PATH.')
    else await benchRego(home)
    await benchReleases(home)
    await benchFiles(home)
    await benchFolders(home)
  })
}
