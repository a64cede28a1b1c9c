/** Runs the real Gatekeeper, Kyverno and Flux controllers on loopback against a test cluster. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseAllDocuments } from 'yaml'
import { fieldsOf, type KubeObject, listOf, textAt } from '#shared/kube/index.ts'
import { freePort } from '../../build/freePort.ts'
import type { Cluster } from '../cluster/harness/index.ts'

export interface Controller {
  /** The path of the controller's log. */
  readonly log: string
  stop(): Promise<void>
}

const gatekeeperModule = 'github.com/open-policy-agent/gatekeeper/v3'
const kyvernoModule = 'github.com/kyverno/kyverno'
const fluxModule = 'github.com/fluxcd/kustomize-controller'

const programs = {
  'kustomize-controller': { folder: 'flux', source: fluxModule },
  gatekeeper: { folder: 'gatekeeper', source: gatekeeperModule },
  gator: { folder: 'gatekeeper', source: `${gatekeeperModule}/cmd/gator` },
  kyverno: { folder: 'kyverno', source: `${kyvernoModule}/cmd/kyverno` },
  'kubectl-kyverno': { folder: 'kyverno', source: `${kyvernoModule}/cmd/cli/kubectl-kyverno` },
}

function go(folder: string, ...args: string[]): string {
  const env = { ...process.env, CGO_ENABLED: '0', GOTOOLCHAIN: 'local' }
  return execFileSync('go', args, { cwd: join(import.meta.dirname, folder), env, encoding: 'utf8' }).trim()
}

/** The path of a program, or null if it has not been built. */
export function findOracleProgram(name: keyof typeof programs): string | null {
  return existsSync(join(import.meta.dirname, 'bin', name)) ? ensureOracleProgram(name) : null
}

/** The path of a program, which is built if it is missing. The first build of each module takes several minutes. */
export function ensureOracleProgram(name: keyof typeof programs): string {
  const { folder, source } = programs[name]
  const path = join(import.meta.dirname, 'bin', name)
  if (!existsSync(path)) go(folder, 'build', '-trimpath', '-ldflags=-s -w', '-o', path, source)
  return path
}

/** The objects of a project's installation manifest. Its Deployments are scaled to zero. */
function readInstallManifest(folder: string, module: string, file: string): KubeObject[] {
  go(folder, 'mod', 'download', module)
  const text = readFileSync(join(go(folder, 'list', '-m', '-f', '{{.Dir}}', module), file), 'utf8')
  return parseAllDocuments(text)
    .flatMap(document => (document.toJS({ maxAliasCount: -1 }) as KubeObject | null) ?? [])
    .map(object =>
      object.kind === 'Deployment' ? { ...object, spec: { ...fieldsOf(object.spec), replicas: 0 } } : object,
    )
}

async function install(cluster: Cluster, items: readonly KubeObject[]): Promise<void> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  const { code, stderr } = await cluster.kubectl(['apply', '--server-side', '-f', '-'], { input })
  if (code !== 0) throw new Error(`Could not install the controller's objects: ${stderr}`)
  await cluster.kubectl(['wait', '--for=condition=Established', 'crd', '--all'])
}

interface LaunchOptions {
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly isReady: () => Promise<boolean>
}

async function launch(
  name: keyof typeof programs,
  cluster: Cluster,
  { args, env, isReady }: LaunchOptions,
): Promise<Controller> {
  const log = join(cluster.dir, `${name}.log`)
  const output = openSync(log, 'w')
  const child = spawn(ensureOracleProgram(name), args, {
    env: { HOME: cluster.dir, ...env },
    stdio: ['ignore', output, output],
  })
  const exited = once(child, 'exit')
  const kill = (): boolean => child.kill('SIGKILL')
  process.once('exit', kill)
  const stop = async (): Promise<void> => {
    process.off('exit', kill)
    kill()
    await exited
  }
  for (let attempt = 0; attempt < 360 && child.exitCode === null; attempt++) {
    if (await isReady()) return { log, stop }
    await sleep(500)
  }
  await stop()
  throw new Error(`${name} did not start:\n${readFileSync(log, 'utf8').slice(-3000)}`)
}

const isReadyOn = (port: number): Promise<boolean> =>
  fetch(`http://127.0.0.1:${port}/readyz`).then(
    ({ ok }) => ok,
    () => false,
  )

/** Never scheduled. It owns Gatekeeper's status objects, which the garbage collector would otherwise keep deleting. */
const gatekeeperPod: KubeObject = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'gatekeeper', namespace: 'gatekeeper-system' },
  spec: {
    schedulerName: 'none',
    serviceAccountName: 'gatekeeper-admin',
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [
      {
        name: 'manager',
        image: 'gatekeeper',
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      },
    ],
  },
}

/** Starts Gatekeeper with its webhooks, audit and status controllers. Audits run every five seconds. */
export async function startGatekeeper(cluster: Cluster, flags: readonly string[] = []): Promise<Controller> {
  const [port, healthPort, metricsPort] = [await freePort(), await freePort(), await freePort()]
  const certDir = join(cluster.dir, 'gatekeeper')
  mkdirSync(join(certDir, 'audit'), { recursive: true })
  const opensslArgs =
    'req -x509 -newkey rsa:2048 -nodes -days 365 -subj /CN=gatekeeper -addext subjectAltName=IP:127.0.0.1'
  execFileSync('openssl', [...opensslArgs.split(' '), '-keyout', 'tls.key', '-out', 'tls.crt'], {
    cwd: certDir,
    stdio: 'ignore',
  })
  const caBundle = readFileSync(join(certDir, 'tls.crt'), 'base64')
  const objects = readInstallManifest('gatekeeper', gatekeeperModule, 'deploy/gatekeeper.yaml')
  await install(
    cluster,
    objects.filter(({ webhooks }) => webhooks === undefined),
  )
  await install(cluster, [gatekeeperPod])
  const controller = await launch('gatekeeper', cluster, {
    args: [
      `--kubeconfig=${cluster.kubeconfig}`,
      '--host=127.0.0.1',
      `--port=${port}`,
      `--health-addr=127.0.0.1:${healthPort}`,
      `--prometheus-port=${metricsPort}`,
      `--cert-dir=${certDir}`,
      `--api-cache-dir=${join(certDir, 'audit')}`,
      '--disable-cert-rotation',
      '--disable-opa-builtin={http.send}',
      '--exempt-namespace=gatekeeper-system',
      '--audit-interval=5',
      '--default-wait-for-vapb-generation=1',
      ...flags,
    ],
    env: { POD_NAMESPACE: 'gatekeeper-system', POD_NAME: 'gatekeeper' },
    isReady: () => isReadyOn(healthPort),
  })
  const routeToLoopback = (webhook: unknown): object => ({
    ...fieldsOf(webhook),
    // With the default of 3 seconds and failurePolicy Ignore, a busy machine would skip the policies.
    timeoutSeconds: 30,
    clientConfig: {
      url: `https://127.0.0.1:${port}${textAt(webhook, 'clientConfig', 'service', 'path')}`,
      caBundle,
    },
  })
  await install(
    cluster,
    objects.flatMap(object =>
      object.webhooks === undefined
        ? []
        : { ...object, webhooks: listOf(object.webhooks).map(routeToLoopback) },
    ),
  )
  return controller
}

/** Starts Kyverno's admission controller, with policy exceptions enabled. It registers its own webhooks. */
export async function startKyverno(cluster: Cluster, flags: readonly string[] = []): Promise<Controller> {
  const port = await freePort()
  const featureFlags = ['--enablePolicyException=true', '--exceptionNamespace=*', ...flags]
  // Gatehouse reads the flags and the version from the Deployment.
  const version = go('kyverno', 'list', '-m', '-f', '{{.Version}}', kyvernoModule)
  const text = JSON.stringify(
    readInstallManifest('kyverno', kyvernoModule, 'config/install-latest-testing.yaml'),
  ).replaceAll('/kyverno:latest', `/kyverno:${version}`)
  await install(
    cluster,
    JSON.parse(text.replaceAll('"--enablePolicyException=false"', JSON.stringify(featureFlags).slice(1, -1))),
  )
  return await launch('kyverno', cluster, {
    args: [
      `--kubeconfig=${cluster.kubeconfig}`,
      `--serverIP=127.0.0.1:${port}`,
      '--webhookServerHost=127.0.0.1',
      `--webhookServerPort=${port}`,
      '--webhookTimeout=30',
      '--caSecretName=kyverno-svc.kyverno.svc.kyverno-tls-ca',
      '--tlsSecretName=kyverno-svc.kyverno.svc.kyverno-tls-pair',
      '--backgroundServiceAccountName=system:serviceaccount:kyverno:kyverno-background-controller',
      '--reportsServiceAccountName=system:serviceaccount:kyverno:kyverno-reports-controller',
      '--controllerRuntimeMetricsAddress=0',
      '--disableMetrics',
      // Kyverno listens on this port even without metrics.
      '--metricsHost=127.0.0.1',
      `--metricsPort=${await freePort()}`,
      '--admissionReports=false',
      '--registryCredentialHelpers=',
      ...featureFlags,
    ],
    env: {
      KYVERNO_NAMESPACE: 'kyverno',
      KYVERNO_POD_NAME: 'kyverno',
      KYVERNO_SERVICEACCOUNT_NAME: 'kyverno-admission-controller',
      KYVERNO_DEPLOYMENT: 'kyverno-admission-controller',
      KYVERNO_ROLE_NAME: 'kyverno:admission-controller',
      KYVERNO_SVC: 'kyverno-svc',
      INIT_CONFIG: 'kyverno',
      METRICS_CONFIG: 'kyverno-metrics',
    },
    isReady: async () => {
      const { code } = await cluster.kubectl([
        'get',
        'validatingwebhookconfiguration',
        'kyverno-policy-validating-webhook-cfg',
      ])
      return code === 0
    },
  })
}

/** A CRD that accepts any fields. */
const openCrd = (group: string, kind: string, plural: string): KubeObject => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.${group}` },
  spec: {
    group,
    scope: 'Namespaced',
    names: { kind, plural },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
})

/** Starts Flux's kustomize-controller. No source-controller runs, so the caller writes each source's status. */
export async function startKustomizeController(cluster: Cluster): Promise<Controller> {
  const healthPort = await freePort()
  const sources = { GitRepository: 'gitrepositories', OCIRepository: 'ocirepositories', Bucket: 'buckets' }
  await install(cluster, [
    ...readInstallManifest(
      'flux',
      fluxModule,
      'config/crd/bases/kustomize.toolkit.fluxcd.io_kustomizations.yaml',
    ),
    ...Object.entries(sources).map(([kind, plural]) => openCrd('source.toolkit.fluxcd.io', kind, plural)),
    openCrd('example.com', 'Widget', 'widgets'),
  ])
  return await launch('kustomize-controller', cluster, {
    args: [
      `--health-addr=127.0.0.1:${healthPort}`,
      '--metrics-addr=0',
      '--no-remote-bases',
      '--requeue-dependency=1s',
      '--concurrent=8',
    ],
    env: { KUBECONFIG: cluster.kubeconfig, TMPDIR: cluster.dir },
    isReady: () => isReadyOn(healthPort),
  })
}
