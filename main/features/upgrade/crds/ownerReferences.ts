import { mapConcurrent } from '#shared/async/index.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import { objectsAt, stringOf, toRef } from '#shared/kube/index.ts'
import { type Check, linkTo, listForCheck } from '../check.ts'
import { mergeIssues } from './objectNotes.ts'
import type { Removals } from './removals.ts'

const concurrency = 8

/** Finds objects that name their owner in a version that will not be served. The garbage collector skips them. */
export async function findOrphans(check: Check, crds: readonly Removals[]): Promise<readonly UpgradeIssue[]> {
  const owners = crds.flatMap(({ group, kind, versions }) =>
    versions.map(version => `${group}/${version} ${kind}`),
  )
  if (owners.length === 0) return []
  const { resources, failures } = check.api.discovery.get()
  const kinds = resources.filter(
    ({ preferred, resource, verbs }) => preferred && resource !== 'events' && verbs.includes('watch'),
  )
  // One gap stands for all kinds, because a user with few permissions would get hundreds.
  const scan = { ...check, isPartial: false, incomplete: new Set<string>() }
  for (const { groupVersion, error } of failures)
    scan.incomplete.add(`Could not discover ${groupVersion}. ${error.message}`)
  const issues = await mapConcurrent(kinds, concurrency, async info => {
    const found: UpgradeIssue[] = []
    const options = { namespace: info.namespaced ? check.namespace : '', metadataOnly: true }
    for await (const { items } of listForCheck(scan, info, options))
      for (const { metadata } of items)
        for (const { apiVersion, kind } of objectsAt(metadata, 'ownerReferences')) {
          const owner = `${stringOf(apiVersion)} ${stringOf(kind)}`
          if (!owners.includes(owner)) continue
          const object = linkTo({
            kind: info.kind,
            ref: toRef(info, metadata.namespace ?? '', metadata.name),
          })
          const reason = `This ${info.kind} names its owner as ${owner}, so it will not be deleted with its owner. Update its ownerReferences.`
          found.push({ code: 'owner-removed-api', object, reason, isBreaking: true })
        }
    return mergeIssues(found)
  })
  const [gap] = check.isPartial ? ['The snapshot may not include all objects.'] : scan.incomplete
  if (gap !== undefined) check.incomplete.add(`Not all ownerReferences were checked. ${gap}`)
  return issues.flat()
}
