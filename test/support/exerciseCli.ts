import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import { createInterface } from 'node:readline'
import { fetchNode, getNodePackage } from '../../build/nodeBinary.ts'
import packageFile from '../../package.json' with { type: 'json' }
import { runCommand } from '../cluster/harness/command.ts'
import type { Cluster } from '../cluster/harness/index.ts'
import { isolatedEnv } from './cli.ts'

/** A PATH on which `node` is the given version. */
export function pathWithNode(version: string): string {
  const { spec } = getNodePackage(process.platform, process.arch)
  return [join(fetchNode(spec.replace(/@.*/, `@${version}`)), 'bin'), process.env.PATH].join(delimiter)
}

const manifest = `apiVersion: v1
kind: Pod
metadata: {name: packed, namespace: default, annotations: {note: "日本語"}}
spec:
  terminationGracePeriodSeconds: 9007199254740993
  containers: [{name: app, image: nginx}]
`

/** Runs an installed `gatehouse` through each worker thread, an HTTPS connection and the browser host. */
export async function exerciseCli(command: string, path: string, cluster: Cluster): Promise<void> {
  const home = await mkdtemp(join(cluster.dir, 'home-'))
  const env = { ...isolatedEnv(home), PATH: path, KUBECONFIG: cluster.kubeconfig }
  const file = join(home, 'pod.yaml')
  await writeFile(file, manifest)
  const check = async (args: readonly string[], expected: string, exitCode = 0): Promise<void> => {
    const { code, stdout, stderr } = await runCommand(command, args, { env })
    const report = `gatehouse ${args.join(' ')} exited with ${code}\n${stdout}${stderr}`
    assert.ok(code === exitCode && stdout.includes(expected), report)
    assert.doesNotMatch(stderr, /\(node:\d+\)|TypeError|Built dist/, report)
  }
  await check(['--version'], packageFile.version)
  await check(['get', 'pods', '-A', '--snapshot', file], 'packed')
  await check(['get', 'namespaces'], 'kube-system')
  await check(['trace', '-f', file, '--dry-run'], 'packed')
  await check(['diff', '-f', file], '9007199254740993', 1)

  const server = spawn(command, ['serve', '--no-open'], {
    env,
    cwd: home,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const exited = once(server, 'exit')
  let html = ''
  try {
    for await (const line of createInterface({ input: server.stdout })) {
      if (!line.startsWith('http://')) continue
      html = await (await fetch(line)).text()
      break
    }
  } finally {
    server.kill()
  }
  assert.match(html, /<title>Gatehouse/)
  assert.deepEqual(await exited, [0, null])
}
