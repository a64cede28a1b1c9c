import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import { appError } from '#shared/errors/index.ts'
import { findKindCaseError } from '#shared/kinds/index.ts'
import { type KubeObject, textAt } from '#shared/kube/index.ts'
import { LimitError, manifestLimits } from '#shared/manifest/limits.ts'
import { readObjects } from '#shared/manifest/objects.ts'

function fail(message: string): never {
  throw appError('badConfig', message)
}

/**
 * Returns the CRDs in the files. As with `kubectl apply`, the last of two CRDs with one name wins.
 * @throws AppError if a file is invalid or there is no CRD
 */
export function parseCrds(files: readonly ManifestFile[]): readonly KubeObject[] {
  const crds = new Map<string, KubeObject>()
  let nodeCount = 0
  for (const { file, text, readError } of files) {
    if (readError !== undefined) fail(`${file}: ${readError}`)
    const parsed = readObjects(text)
    if (!parsed.ok) fail(`${file}:${parsed.line}:${parsed.column}: ${parsed.message}`)
    nodeCount += parsed.nodeCount
    if (nodeCount > manifestLimits.nodes) fail(new LimitError('nodes').message)
    for (const { object, line } of parsed.objects) {
      const caseError = findKindCaseError(object)
      if (caseError !== undefined) fail(`${file}:${line}: ${caseError}`)
      if (object.kind !== 'CustomResourceDefinition') continue
      const name = textAt(object, 'metadata', 'name')
      if (name === '') fail(`${file}:${line}: The CRD has no metadata.name.`)
      if (object.apiVersion !== 'apiextensions.k8s.io/v1')
        fail(`${file}:${line}: The apiVersion of a CRD must be apiextensions.k8s.io/v1.`)
      crds.set(name, object as KubeObject)
    }
  }
  if (crds.size === 0)
    fail('The input contains no CRDs. For a Helm chart, run helm template with --include-crds.')
  return [...crds.values()]
}
