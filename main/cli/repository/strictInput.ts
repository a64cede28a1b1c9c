/** Keeps `apply` from sending files that only a controller can finish. */

import { dirname } from 'node:path'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import { needsDecryption, sopsMarker } from '#main/platform/secrets/index.ts'
import { at, fieldsOf, isSet, type KubeObject, listAt, textAt, toManifestRef } from '#shared/kube/index.ts'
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
      const field = findUnappliedField(delivery, group, namespace)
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
): string | undefined {
  if (isSet(spec, 'postBuild') && files.some(({ text }) => /\$[{$]/.test(text))) return 'postBuild'
  const declared = listObjects(files).map(({ object }) => textAt(object, 'metadata', 'namespace'))
  const target = textAt(spec, 'targetNamespace')
  if (target !== '' && declared.some(name => (name || namespace) !== target)) return 'targetNamespace'
  if (Object.keys(fieldsOf(at(spec, 'source', 'kustomize'))).length > 0) return 'source.kustomize'
  return ['patches', 'images', 'components', 'namePrefix', 'nameSuffix'].find(
    field => listAt(spec, field).length > 0 || textAt(spec, field) !== '',
  )
}
