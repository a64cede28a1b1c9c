/** Keeps `apply` from sending files that only a controller can finish. */

import { dirname } from 'node:path'
import { findResourceForObject } from '#main/features/admission/index.ts'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import { needsDecryption, sopsMarker } from '#main/platform/secrets/index.ts'
import { getArgoSources } from '#shared/kinds/index.ts'
import {
  fieldsOf,
  isSet,
  type KubeObject,
  listAt,
  type ResourceInfo,
  textAt,
  toManifestRef,
} from '#shared/kube/index.ts'
import { formatResultObject } from '#shared/printing/results.ts'
import { listObjects } from '../ci/positions.ts'
import { UsageError } from '../exit.ts'
import { inputError } from '../input.ts'
import type { OpenedSource } from '../session.ts'
import { readAccess } from './access.ts'
import { isFolder, openRepositories } from './checkInput.ts'

/** @throws UsageError */
export function assertNotEncrypted(files: readonly ManifestFile[]): void {
  for (const input of listObjects(
    files.filter(({ text, kustomization }) => kustomization !== undefined || text.includes(sopsMarker)),
  ))
    if (needsDecryption(input.object as KubeObject))
      throw inputError(input, 'The object is encrypted with SOPS. Decrypt it, and pipe the result into -f -.')
}

/** Standard input is always sent as it is. @throws UsageError */
export async function assertFullyRendered(
  source: OpenedSource,
  files: readonly ManifestFile[],
  namespace: string,
): Promise<void> {
  const onDisk = files.filter(({ file }) => file !== 'standard input' && !/^\/(?:dev|proc)\//.test(file))
  if (onDisk.length === 0) return
  const access = await readAccess(source)
  if (access.objects.length === 0) return
  for (const [folder, group] of Map.groupBy(
    onDisk,
    ({ file, kustomization }) => kustomization ?? dirname(file),
  )) {
    const [repository] = isFolder(folder) ? openRepositories([folder], { isRecursive: false }) : []
    for (const delivery of repository?.findDeliveries(access) ?? []) {
      const field = findUnappliedField(delivery, group, namespace, source.api.discovery.get().resources)
      if (field !== undefined)
        throw new UsageError(
          `${formatResultObject(toManifestRef(delivery))} deploys ${folder} with spec.${field}, which apply would leave out. Commit the change instead. To apply the files as they are, pipe them into -f -.`,
        )
    }
  }
}

function findUnappliedField(
  { spec }: KubeObject,
  files: readonly ManifestFile[],
  namespace: string,
  resources: readonly ResourceInfo[],
): string | undefined {
  if (isSet(spec, 'postBuild') && files.some(({ text }) => /\$[{$]/.test(text))) return 'postBuild'
  const declared = listObjects(files)
    .filter(({ object }) => findResourceForObject(resources, object, '')?.namespaced)
    .map(({ object }) => textAt(object, 'metadata', 'namespace'))
  const target = textAt(spec, 'targetNamespace')
  if (target !== '' && declared.some(name => (name || namespace) !== target)) return 'targetNamespace'
  if (declared.includes('') && !['', namespace].includes(textAt(spec, 'destination', 'namespace')))
    return 'destination.namespace'
  if (getArgoSources({ spec }).some(item => Object.keys(fieldsOf(item.kustomize)).length > 0))
    return 'source.kustomize'
  return ['patches', 'images', 'components', 'namePrefix', 'nameSuffix'].find(
    field => listAt(spec, field).length > 0 || textAt(spec, field) !== '',
  )
}
