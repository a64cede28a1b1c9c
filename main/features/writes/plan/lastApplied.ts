import { kubectlManager, lastAppliedPath, parseLastApplied } from '#shared/apiserver/apply/kubectl.ts'
import { toYamlSafeJson, valueAt, withValue } from '#shared/diff/index.ts'
import {
  formatPath,
  formatPointer,
  isMapping,
  type KubeObject,
  stringMapAt,
  tryParseJsonExact,
} from '#shared/kube/index.ts'
import type { PlannedRequest } from '../types.ts'
import { isEquivalent } from './changes.ts'
import { applyPatchType, jsonPatchType } from './request.ts'
import { concurrentChangeError } from './update.ts'

/** Whether the API server will copy the request body into the last-applied annotation. */
export function replacesLastApplied(
  { contentType, query }: PlannedRequest,
  live: KubeObject | null,
): boolean {
  return (
    contentType === applyPatchType &&
    query?.fieldManager === kubectlManager &&
    valueAt(live, lastAppliedPath) !== undefined
  )
}

/**
 * Extends a Secret write to also remove old values from the last-applied annotation. The annotation itself is
 * kept, because `kubectl apply` needs it to remove keys. Returns the same request if the annotation needs no
 * change.
 * @param result the Secret after the request is applied
 */
export function withoutOldSecretValues(
  request: PlannedRequest,
  live: KubeObject | null,
  result: KubeObject,
): PlannedRequest {
  const { body, contentType, refreshBody } = request
  const manifest = parseLastApplied(result)
  if (manifest === null || typeof body !== 'string' || !isObjectOrArray(body)) return request
  if (replacesLastApplied(request, live)) return request
  if (JSON.stringify(live?.data) === JSON.stringify(result.data)) return request
  const annotation = JSON.stringify(withCurrentValues(manifest, stringMapAt(result, 'data') ?? {}))
  if (annotation === JSON.stringify(manifest)) return request
  const addAnnotation = (text: string): string => {
    const value = tryParseJsonExact(text)
    return toYamlSafeJson(
      contentType === jsonPatchType && Array.isArray(value)
        ? [...value, { op: 'add', path: formatPointer(lastAppliedPath), value: annotation }]
        : withValue(value, lastAppliedPath, annotation),
    )
  }
  return {
    ...request,
    // A simulated preview reports no conflicts, so force ownership of the annotation explicitly.
    ...(request.buildDryRun && {
      forcedFields: [...(request.forcedFields ?? []), formatPath(lastAppliedPath)],
      query: { ...request.query, force: true },
    }),
    body: addAnnotation(body),
    refreshBody: current => {
      if (!isEquivalent(valueAt(current, lastAppliedPath), valueAt(live, lastAppliedPath)))
        throw concurrentChangeError([lastAppliedPath])
      return addAnnotation(refreshBody?.(current) ?? body)
    },
  }
}

function isObjectOrArray(body: string): boolean {
  const value = tryParseJsonExact(body)
  return isMapping(value) || Array.isArray(value)
}

function withCurrentValues(manifest: object, data: Readonly<Record<string, string>>): object {
  const getCurrentValues = (field: string, encoding: 'base64' | 'utf8'): object | undefined => {
    const oldValues = stringMapAt(manifest, field)
    if (oldValues === null) return undefined
    const keys = Object.keys(oldValues).filter(key => Object.hasOwn(data, key))
    return Object.fromEntries(
      keys.map(key => [key, Buffer.from(data[key] ?? '', 'base64').toString(encoding)]),
    )
  }
  return {
    ...manifest,
    data: getCurrentValues('data', 'base64'),
    stringData: getCurrentValues('stringData', 'utf8'),
  }
}

/** Predicts a Secret's data and annotation after a write, for use when a dry run is unavailable. */
export function predictSecret(
  { method, contentType }: PlannedRequest,
  live: KubeObject,
  desired: unknown,
): KubeObject {
  const isFullObject = method === 'PUT' || contentType === jsonPatchType
  const encoded = Object.entries(stringMapAt(desired, 'stringData') ?? {}).map(([key, value]) => [
    key,
    Buffer.from(value).toString('base64'),
  ])
  const data = {
    ...(isFullObject ? {} : stringMapAt(live, 'data')),
    ...stringMapAt(desired, 'data'),
    ...Object.fromEntries(encoded),
  }
  const annotation = valueAt(isFullObject ? desired : live, lastAppliedPath)
  return withValue({ ...live, data }, lastAppliedPath, annotation) as KubeObject
}
