/** Reads the manifests of ingress-nginx, Argo CD, Gatekeeper, kube-prometheus and Online Boutique. */
import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { at, fieldsOf, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import type { KeyPair } from '../realistic/conversion.ts'
import { sharedFolder } from '../sharedFolder.ts'
import { deployment, object } from './objects.ts'

export const platformArchive: string = join(sharedFolder, 'data/platform.tar.gz')

/** Replaces container commands, because the test cluster would run them on this machine. */
function replaceCommands(workload: KubeObject): void {
  for (const field of ['initContainers', 'containers']) {
    const command = field === 'initContainers' || workload.kind === 'Job' ? ['true'] : undefined
    for (const container of listAt(workload, 'spec', 'template', 'spec', field))
      Object.assign(fieldsOf(container), { command, args: undefined, lifecycle: undefined })
  }
}

function read(file: string): readonly KubeObject[] {
  const namespace = file.includes('/argo-cd/') ? 'argocd' : 'boutique'
  const needsNamespace = /\/(argo-cd|online-boutique)\//.test(file)
  return parseAllDocuments(readFileSync(file, 'utf8'))
    .map(document => document.toJS())
    .flatMap(manifest => manifest?.items ?? manifest ?? [])
    .map(manifest => {
      replaceCommands(manifest)
      if (needsNamespace && !/^(Cluster|Custom)/.test(manifest.kind)) manifest.metadata.namespace = namespace
      return manifest
    })
}

/** The manifests of one project, after `upstreamObjects` has unpacked the archive into `folder`. */
export function readProject(folder: string, name: string): readonly KubeObject[] {
  return globSync(join(folder, `platform/${name}/**/*.yaml`))
    .sort()
    .flatMap(read)
}

/** Includes what the projects' Jobs and operators would create, and the dashboards that the archive omits. */
export function upstreamObjects(folder: string, tls: KeyPair): readonly KubeObject[] {
  execFileSync('tar', ['-xzf', platformArchive, '-C', folder])
  const objects = readProject(folder, '*')
  const specOf = (kind: string, name: string): unknown =>
    objects.find(manifest => manifest.kind === kind && manifest.metadata.name === name)?.spec
  const ports = [
    { name: 'web', containerPort: 9090 },
    { name: 'reloader-web', containerPort: 8080 },
  ]
  return [
    ...objects,
    object('v1', 'Namespace', 'argocd'),
    object('v1', 'Secret', 'argocd/argocd-redis', { stringData: { auth: 'test' } }),
    object('v1', 'Secret', 'ingress-nginx/ingress-nginx-admission', { stringData: { ...tls, ca: tls.cert } }),
    ...listAt(specOf('Deployment', 'grafana'), 'template', 'spec', 'volumes')
      .map(volume => textAt(volume, 'configMap', 'name'))
      .filter(name => name.startsWith('grafana-dashboard-'))
      .map(name => object('v1', 'ConfigMap', `monitoring/${name}`)),
    ...['alertmanager-main', 'prometheus-k8s'].map(name => {
      const workload = deployment(
        `monitoring/${name}`,
        { ports },
        fieldsOf(at(specOf('Service', name), 'selector')),
      )
      return { ...workload, spec: { ...fieldsOf(workload.spec), replicas: 2 } }
    }),
  ]
}
