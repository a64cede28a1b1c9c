import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll } from 'vitest'
import { stringify } from 'yaml'
import { findProgram } from '#main/platform/programs/run.ts'

/** Text, one YAML document or several, for each path. Null leaves the file out. */
export type RepositoryFiles = Readonly<Record<string, string | object | null>>

export const lacksBuildTools: boolean = ['kustomize', 'helm'].some(
  name => findProgram(name, process.env.PATH ?? '') === null,
)

export function writeFiles(root: string, files: RepositoryFiles): string {
  for (const [path, content] of Object.entries(files)) {
    if (content === null) continue
    const toYaml = (value: unknown): string => stringify(value, { aliasDuplicateObjects: false })
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(
      join(root, path),
      typeof content === 'string' ? content : [content].flat().map(toYaml).join('---\n'),
    )
  }
  return root
}

/** Returns a function that writes a temporary folder. Call it at the top level of the file. */
export function tempFolders(): (files: RepositoryFiles) => string {
  const parent = realpathSync(mkdtempSync(join(tmpdir(), 'repositories-')))
  afterAll(() => rmSync(parent, { recursive: true, force: true }))
  return files => writeFiles(mkdtempSync(join(parent, 'folder-')), files)
}

export const configMap = (name: string, data: object = {}, namespace = 'shop'): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
})

export const deployment = (container: object = {}, name = 'web'): object => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name, namespace: 'shop' },
  spec: {
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name, image: 'example.com/web:1.0', ...container }] },
    },
  },
})

export const fluxKustomization = (name: string, spec: object = {}): object => ({
  apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
  kind: 'Kustomization',
  metadata: { name, namespace: 'flux-system' },
  spec: {
    interval: '10m',
    prune: true,
    sourceRef: { kind: 'GitRepository', name: 'flux-system' },
    path: `./${name}`,
    ...spec,
  },
})

export const argoApplication = (name: string, source: object, spec: object = {}): object => ({
  apiVersion: 'argoproj.io/v1alpha1',
  kind: 'Application',
  metadata: { name, namespace: 'argocd' },
  spec: {
    source: { repoURL: 'https://example.com/team/deploy.git', ...source },
    destination: { name: 'in-cluster', namespace: 'shop' },
    ...spec,
  },
})

export const encryptedSecret = (value = 'AAAA'): object => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'database', namespace: 'shop' },
  data: { password: `ENC[AES256_GCM,data:${value},iv:AAAA,tag:AAAA,type:str]` },
  sops: { mac: 'ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]' },
})
