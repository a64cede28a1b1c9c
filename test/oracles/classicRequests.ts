/** Seeded requests for `fixtures/kyverno-classic.yaml`. */
import type { KubeObject } from '#shared/kube/index.ts'
import { createRandom } from '../live/celRandom.ts'
import type { OracleRequest } from './requests.ts'

const podNamespaces = ['patterns', 'edges', 'conditions', 'loops', 'baseline', 'restricted']
const requestCount = 300

const createConfigMap = (namespace: string, name: string, data: object): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
})

const storedConfigMaps = ['normal', 'debug'].flatMap(mode =>
  ['3', '9'].map(size => createConfigMap('updates', `${mode}-${size}`, { mode, size })),
)

export const classicObjects: readonly KubeObject[] = [
  ...[...podNamespaces, 'updates', 'context'].map(name => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name },
  })),
  createConfigMap('loops', 'settings', { registries: '["registry.example.com", "ghcr.io"]' }),
  ...storedConfigMaps,
]

interface Random {
  pick<Value>(...values: readonly Value[]): Value
  /** Returns one of the values in a third of the calls, and otherwise undefined. */
  maybe<Value>(...values: readonly Value[]): Value | undefined
}

function randomContainer(name: string, { pick, maybe }: Random): object {
  const digest = `@sha256:${'a'.repeat(64)}`
  const port = pick(22, 80, 80, 8080, 8999, 9999)
  const securityContext = {
    runAsUser: maybe(0, 500, 1000),
    runAsNonRoot: maybe(true, true, false),
    seccompProfile: maybe({ type: 'RuntimeDefault' }, { type: 'Unconfined' }),
    capabilities: maybe(
      { drop: ['ALL'] },
      { add: ['NET_ADMIN'] },
      { add: ['SYS_TIME', 'CHOWN'], drop: ['KILL'] },
    ),
    seLinuxOptions: maybe(undefined, { type: 'spc_t', role: 'admin' }),
    ...pick<object>({}, {}, { allowPrivilegeEscalation: false }, { privileged: true }),
  }
  const restricted = {
    allowPrivilegeEscalation: false,
    runAsNonRoot: true,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  }
  return {
    name,
    image: pick(
      'nginx',
      'nginx:1.27',
      'nginx:1.27',
      'registry.example.com/app:1.2',
      `ghcr.io/team/app${digest}`,
      'localhost:5000/app:latest',
    ),
    args: maybe(['--fast'], ['--fast', 'now']),
    workingDir: maybe('/srv', '/tmp'),
    ports:
      name === 'setup'
        ? undefined
        : maybe(
            [{ containerPort: port + name.length - 3 }],
            [{ containerPort: port + name.length - 3, hostPort: port + name.length - 3 }],
          ),
    resources: maybe(
      { limits: { memory: pick('512Mi', '1536Mi') } },
      { requests: { memory: '256Mi' }, limits: { memory: '512Mi' } },
    ),
    securityContext: pick<object | undefined>(undefined, securityContext, restricted),
  }
}

function randomWorkload(metadata: KubeObject['metadata'], random: Random): KubeObject {
  const { pick, maybe } = random
  const labels = { app: 'web', team: pick(undefined, 'web', 'web', 'data', 'var'), tier: maybe('web', 'db') }
  const annotations = maybe({ 'example.com/ttl': pick('60m', '2h', '3h', 'never') })
  const spec = {
    automountServiceAccountToken: false,
    hostNetwork: maybe(undefined, true),
    terminationGracePeriodSeconds: maybe(10, 90),
    securityContext: maybe<object>(
      { runAsNonRoot: true },
      { runAsUser: 0 },
      { seccompProfile: { type: 'RuntimeDefault' } },
      { sysctls: [{ name: 'kernel.msgmax', value: '1' }] },
    ),
    volumes: maybe<object>(
      [{ name: 'data', emptyDir: {} }],
      [{ name: 'data', hostPath: { path: pick('/var/log', '/etc') } }],
    ),
    initContainers: maybe([randomContainer('setup', random)]),
    containers: pick(['app'], ['app'], ['app', 'proxy'], ['main']).map(name => randomContainer(name, random)),
  }
  const template = { metadata: { labels, annotations }, spec }
  const job = { spec: { template: { ...template, spec: { ...spec, restartPolicy: 'Never' } } } }
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, ...template.metadata }, spec }
  const workload = pick<object>(
    pod,
    pod,
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: { app: 'web' } }, template },
    },
    { apiVersion: 'batch/v1', kind: 'CronJob', metadata, spec: { schedule: '0 3 * * *', jobTemplate: job } },
  )
  return JSON.parse(JSON.stringify(workload))
}

export function classicRequests(seed: number): readonly OracleRequest[] {
  const next = createRandom(seed)
  const pick: Random['pick'] = (...values) => values[Math.floor(next() * values.length)] as (typeof values)[0]
  const maybe: Random['maybe'] = (...values) => (next() < 1 / 3 ? pick(...values) : undefined)
  return Array.from({ length: requestCount }, (_, index): OracleRequest => {
    const username = pick('ada', 'ada', 'bob', 'system:serviceaccount:ci:deployer')
    const user = {
      username,
      groups: ['system:masters', ...(maybe(['operators']) ?? []), 'system:authenticated'],
    }
    const name = `object-${index}`
    if (next() < 0.7) {
      const object = randomWorkload({ name, namespace: pick(...podNamespaces) }, { pick, maybe })
      return { operation: 'CREATE', user, object }
    }
    const data = {
      mode: pick('normal', 'normal', 'debug', 'trace'),
      ...pick<object>({}, { size: '1' }, { size: '4' }, { size: '12' }),
      ...maybe({ version: '1.5.0' }, { version: '1.10.0' }),
    }
    const stored = pick(...storedConfigMaps)
    return pick<OracleRequest>(
      { operation: 'CREATE', user, object: createConfigMap('context', name, data) },
      {
        operation: 'CREATE',
        user,
        object: createConfigMap(pick('context', 'edges', 'patterns', 'updates'), name, data),
      },
      { operation: 'UPDATE', user, object: { ...stored, data }, oldObject: stored },
      pick<OracleRequest>(
        { operation: 'DELETE', user, object: stored },
        { operation: 'UPDATE', user, object: { ...stored, data }, oldObject: stored },
      ),
    )
  })
}
