/** The files of a case: `snapshot.json.gz`, `change.yaml` and `case.json`. */
import { globSync } from 'node:fs'
import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { stringify } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import { collectionPath } from '../platform/api.ts'
import { object } from '../platform/objects.ts'
import type { Case, Change } from './case.ts'
import type { TenantCluster } from './install.ts'

/** Kinds that the cluster has in addition to those of the fixture. */
const otherKinds = {
  v1: ['Pod', 'Event'],
  'apps/v1': ['ReplicaSet', 'ControllerRevision'],
  'discovery.k8s.io/v1': ['EndpointSlice'],
  'networking.k8s.io/v1': ['IngressClass'],
  'rbac.authorization.k8s.io/v1': ['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding'],
}

export async function readObjects({ api, tenants }: TenantCluster): Promise<readonly KubeObject[]> {
  const types = [
    ...tenants.flatMap(tenant => tenant.manifests),
    ...Object.entries(otherKinds).flatMap(([apiVersion, kinds]) => kinds.map(kind => ({ apiVersion, kind }))),
  ]
  const byPath = new Map(
    types.map(({ apiVersion, kind }) => [collectionPath(object(apiVersion, kind, '')), { apiVersion, kind }]),
  )
  const lists = await Promise.all(
    // A change can delete a CRD, or break its conversion.
    [...byPath].map(async ([path, type]) =>
      (await api.list(path).catch(error => (type.kind === 'Database' ? [] : Promise.reject(error)))).map(
        item => ({ ...type, ...item }),
      ),
    ),
  )
  return lists.flat()
}

export const snapshotPath = (folder: string): string => join(folder, 'snapshot.json.gz')
const manifestPath = (folder: string): string => join(folder, 'change.yaml')

export function writeSnapshot(folder: string, items: readonly KubeObject[]): Promise<void> {
  return writeFile(snapshotPath(folder), gzipSync(JSON.stringify({ apiVersion: 'v1', kind: 'List', items })))
}

export async function writeChange(folder: string, { manifests }: Change): Promise<void> {
  await mkdir(folder, { recursive: true })
  // kubectl reads YAML 1.1, in which `off` is a boolean.
  const documents = manifests.map(item => stringify(item, { version: '1.1', aliasDuplicateObjects: false }))
  if (documents.length > 0) await writeFile(manifestPath(folder), documents.join('---\n'))
}

export function writeCase(folder: string, content: Case): Promise<void> {
  return writeFile(join(folder, 'case.json'), JSON.stringify(content, null, 2))
}

export function readCases(root: string): Promise<readonly Case[]> {
  return Promise.all(
    globSync('*/case.json', { cwd: root })
      .sort()
      .map(async file => JSON.parse(await readFile(join(root, file), 'utf8'))),
  )
}

/** The flags of `gatehouse plan` that describe the change. */
export function changeFlags(folder: string, { operation, target }: Change): readonly string[] {
  if (operation === 'drain') return ['--drain', target.name]
  if (operation !== 'delete') return ['-f', manifestPath(folder)]
  // Each copy has its own Database kind.
  const kind = target.kind === 'Database' ? `databases.${target.apiVersion.split('/')[0]}` : target.kind
  return ['--delete', `${kind}/${target.name}`, ...(target.namespace ? ['-n', target.namespace] : [])]
}
