import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readManifest } from '#main/features/admission/trace/manifest.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { locateObject, splitApiVersion } from './apiPath.ts'
import type { CaseRequest } from './case.ts'
import { fieldsOf, textOf } from './json.ts'

/** Open-source manifests, stored next to the checkout. Override with `GATEHOUSE_SHARED`. */
export const corpusFolder = join(
  process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../shared'),
  'corpus',
)

export interface CorpusObject {
  /** The file path within the corpus and the object's index. */
  readonly id: string
  readonly object: KubeObject
}

/** This file has text after the YAML document end marker (`...`), so the parser rejects it. */
export const knownInvalidFile = 'broken-failure-policy-ignore-ellipsis.yaml'

/** Parses every object in the corpus. Returns an empty array if the corpus is missing. */
export function readCorpusObjects(): readonly CorpusObject[] {
  if (!existsSync(corpusFolder)) return []
  const files = readdirSync(corpusFolder, { recursive: true, encoding: 'utf8' }).sort()
  return files
    .filter(file => file.endsWith('.yaml') && !file.endsWith(knownInvalidFile))
    .flatMap(file => {
      const parsed = readManifest(readFileSync(join(corpusFolder, file), 'utf8'))
      if (parsed.type === 'invalid') throw new Error(`${file}: ${JSON.stringify(parsed.problem)}`)
      return parsed.objects.flatMap(({ object }, index) =>
        typeof object.kind === 'string' && typeof object.apiVersion === 'string'
          ? [{ id: `${file}#${index}`, object: object as unknown as KubeObject }]
          : [],
      )
    })
}

const admissionGroup = 'admissionregistration.k8s.io'

export const isAdmissionObject = ({ apiVersion }: KubeObject): boolean =>
  splitApiVersion(textOf(apiVersion)).group === admissionGroup

/** Upgrades admission objects to v1 so that older manifests can be tested too. */
export const toServedVersion = (object: KubeObject): KubeObject =>
  isAdmissionObject(object) ? { ...object, apiVersion: `${admissionGroup}/v1` } : object

/** Builds a dry-run create request, or returns null if the kind is not served. */
export function toCreateRequest(
  { id, object }: CorpusObject,
  namespace: string,
  resources: readonly ResourceInfo[],
): CaseRequest | null {
  const metadata = fieldsOf(object.metadata)
  const location = locateObject({ ...object, metadata: { name: '', ...metadata } } as KubeObject, resources)
  if (location === null) return null
  const { group, version, resource } = location
  const isNamespaced = resources.some(
    info => info.namespaced && info.group === group && info.version === version && info.resource === resource,
  )
  const body = isNamespaced ? ({ ...object, metadata: { ...metadata, namespace } } as KubeObject) : object
  return {
    id,
    operation: 'create',
    group,
    version,
    resource,
    object: body,
    dryRun: true,
    ...(isNamespaced ? { namespace } : {}),
    expect: { outcome: 'allowed' },
  }
}
