import type { KubeObject } from '#shared/kube/index.ts'

export const manifest = (
  apiVersion: string,
  kind: string,
  namespace: string,
  name: string,
  fields: object = {},
): KubeObject => ({ apiVersion, kind, metadata: { name, ...(namespace && { namespace }) }, ...fields })

export const namespaceObject = (name: string): KubeObject => manifest('v1', 'Namespace', '', name)

export const settings = (namespace: string, name: string, data: object = { key: 'a' }): KubeObject =>
  manifest('v1', 'ConfigMap', namespace, name, { data })

/** Its CRD accepts any value, so a request shows the type that a variable gets. */
export const widget = (namespace: string, name: string, spec: object): KubeObject =>
  manifest('example.com/v1', 'Widget', namespace, name, { spec })

export const workload = (
  namespace: string,
  name: string,
  container: object = {},
  replicas: unknown = 0,
): KubeObject =>
  manifest('apps/v1', 'Deployment', namespace, name, {
    spec: {
      replicas,
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: { containers: [{ name: 'app', image: 'app:1.0', ...container }] },
      },
    },
  })

export const gitRepository = (namespace: string): KubeObject =>
  manifest('source.toolkit.fluxcd.io/v1', 'GitRepository', namespace, 'flux-system', {
    spec: { interval: '1h', url: `https://git.invalid/${namespace}` },
  })

export const kustomization = (namespace: string, name: string, spec: object = {}): KubeObject =>
  manifest('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', namespace, name, {
    spec: {
      interval: '1h',
      prune: true,
      sourceRef: { kind: 'GitRepository', name: 'flux-system' },
      path: `./apps/${name}`,
      ...spec,
    },
  })

type MarkerField = 'annotations' | 'labels'

/** The metadata for an option such as `ssa=Ignore`. */
export function marker(option: string, field: MarkerField = 'annotations'): object {
  const [key, value] = option.split('=')
  return { [field]: { [`kustomize.toolkit.fluxcd.io/${key}`]: value } }
}

export const marked = (object: KubeObject, option: string, field?: MarkerField): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, ...marker(option, field) },
})
