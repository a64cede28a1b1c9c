import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { stringify } from 'yaml'
import { startCluster } from '../cluster/harness/index.ts'
import { runCli } from '../support/cli.ts'
import { report } from './figures.ts'

const namespaces = Array.from({ length: 10 }, (_, index) => `team-${index}`)
const admissionApiVersion = 'admissionregistration.k8s.io/v1'
const toYaml = (objects: readonly object[]): string =>
  objects.map(object => stringify(object, { aliasDuplicateObjects: false })).join('---\n')

const setup: readonly object[] = [
  ...namespaces.map(name => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
  ...Array.from({ length: 20 }, (_, index) => `policy-${index}`).flatMap(name => [
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingAdmissionPolicy',
      metadata: { name },
      spec: {
        matchConstraints: {
          resourceRules: [
            { apiGroups: ['', 'apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['*'] },
          ],
        },
        validations: [{ expression: `object.metadata.name != '${name}'` }],
      },
    },
    {
      apiVersion: admissionApiVersion,
      kind: 'ValidatingAdmissionPolicyBinding',
      metadata: { name },
      spec: { policyName: name, validationActions: ['Deny'] },
    },
  ]),
]

/** Applications of four documents each: a ServiceAccount, a ConfigMap, a Service and a Deployment. */
function documents(count: number): readonly object[] {
  return Array.from({ length: count / 4 }, (_, index) => {
    const name = `app-${index}`
    const metadata = { name, namespace: namespaces[index % namespaces.length] }
    const labels = { app: name }
    const pod = { serviceAccountName: name, containers: [{ name: 'app', image: 'example.com/app:1' }] }
    return [
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
      { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { level: 'info' } },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata,
        spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
      },
    ]
  }).flat()
}

/** Times `trace` for 100 and 1,000 documents on a real control plane, and kubectl's server dry run. */
export async function benchTraceBatch(): Promise<void> {
  const cluster = await startCluster()
  try {
    await cluster.apply(toYaml(setup))
    const [file, probe] = [join(cluster.dir, 'input.yaml'), join(cluster.dir, 'probe.mjs')]
    await writeFile(
      probe,
      `import fs from 'node:fs'
      process.on('exit', () => fs.writeSync(2, fs.readFileSync('/proc/self/status')))`,
    )
    const env = { NODE_OPTIONS: `--import=${pathToFileURL(probe)}` }
    const timeTrace = async (count: number): Promise<number> => {
      await writeFile(file, toYaml(documents(count)))
      const start = performance.now()
      const args = ['trace', '-f', file, '--kubeconfig', cluster.kubeconfig]
      const { code, stderr } = await runCli(args, { home: cluster.dir, env })
      const seconds = (performance.now() - start) / 1000
      if (code !== 0) throw new Error(`trace exited with ${code}: ${stderr}`)
      report(`trace.batch.${count}`, seconds, 's')
      report(
        `trace.batch.${count}.memory`,
        Number(/.*VmHWM:\s*(\d+)/s.exec(stderr)?.[1]) * 1024e-6,
        'MB',
        '400',
      )
      return seconds
    }
    const smallSeconds = await timeTrace(100)
    const largeSeconds = await timeTrace(1000)
    const start = performance.now()
    const { code, stderr } = await cluster.kubectl(['create', '--dry-run=server', '-f', file])
    const kubectlSeconds = (performance.now() - start) / 1000
    if (code !== 0) throw new Error(`kubectl exited with ${code}: ${stderr}`)
    report('trace.batch.1000.kubectl', kubectlSeconds, 's')
    report('trace.batch.1000.ratio', largeSeconds / kubectlSeconds, 'times', '2')
    // The large run has ten times as many documents, so a ratio of 10 means linear growth.
    report('trace.batch.growth', largeSeconds / smallSeconds, 'times', '10')
  } finally {
    await cluster.stop()
  }
}
