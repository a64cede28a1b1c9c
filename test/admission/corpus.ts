import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readManifest } from '#main/features/admission/trace/manifest.ts'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import { groupVersionOf, placeOf } from './address.ts'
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

/** Has text after `...`, which the parser rejects. */
export const refusedFile = 'broken-failure-policy-ignore-ellipsis.yaml'

/** Parses every object in the corpus. Returns an empty array if the corpus is missing. */
export function corpusObjects(): readonly CorpusObject[] {
  if (!existsSync(corpusFolder)) return []
  const files = readdirSync(corpusFolder, { recursive: true, encoding: 'utf8' }).sort()
  return files
    .filter(file => file.endsWith('.yaml') && !file.endsWith(refusedFile))
    .flatMap(file => {
      const read = readManifest(readFileSync(join(corpusFolder, file), 'utf8'))
      if (read.type === 'invalid') throw new Error(`${file}: ${JSON.stringify(read.problem)}`)
      return read.objects.flatMap(({ object }, at) =>
        typeof object.kind === 'string' && typeof object.apiVersion === 'string'
          ? [{ id: `${file}#${at}`, object: object as unknown as KubeObject }]
          : [],
      )
    })
}

const registration = 'admissionregistration.k8s.io'

export const isRegistration = ({ apiVersion }: KubeObject): boolean =>
  groupVersionOf(textOf(apiVersion)).group === registration

/** Upgrades admission objects to v1 so that older manifests can be tested too. */
export const asServed = (object: KubeObject): KubeObject =>
  isRegistration(object) ? { ...object, apiVersion: `${registration}/v1` } : object

/** Builds a dry-run create request, or returns null if the kind is not served. */
export function creation(
  { id, object }: CorpusObject,
  namespace: string,
  offered: readonly ResourceInfo[],
): CaseRequest | null {
  const metadata = fieldsOf(object.metadata)
  const place = placeOf({ ...object, metadata: { name: '', ...metadata } } as KubeObject, offered)
  if (place === null) return null
  const { group, version, resource } = place
  const isIn = offered.some(
    each => each.namespaced && each.group === group && each.version === version && each.resource === resource,
  )
  const sent = isIn ? ({ ...object, metadata: { ...metadata, namespace } } as KubeObject) : object
  return {
    ...{ id, operation: 'create', group, version, resource, object: sent, dryRun: true },
    ...(isIn ? { namespace } : {}),
    expect: { outcome: 'allowed' },
  }
}
