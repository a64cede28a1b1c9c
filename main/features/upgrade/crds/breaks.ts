/** The certain harm in a CRD report. */

import { createBreak } from '#main/features/writes/effects.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { groupByEffect, isBreakingEffect } from '#shared/apiserver/crd/grouping.ts'
import { findSchemaField } from '#shared/apiserver/crd/schemaField.ts'
import { valueAt } from '#shared/diff/index.ts'
import type { AffectedObject, Break, BreakOrigin, CrdReport } from '#shared/ipc/index.ts'
import { crdRef, getCrdVersions, kindOf, type LinkedObject } from '#shared/kinds/index.ts'
import { isEqual, type KubeObject, textAt } from '#shared/kube/index.ts'
import { splitFieldPath } from '#shared/manifest/pathRange.ts'
import type { ObjectChange, Overlay } from '#shared/overlay/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { linkTo } from '../check.ts'

const crdKind = 'CustomResourceDefinition'
const maxFields = 3

export function findCrdBreaks(report: CrdReport, { changes }: Overlay): readonly Break[] {
  const objects = withoutMigrated(report.objects, changes)
  return changes.flatMap(({ before, after }) => {
    if (before?.kind !== crdKind || after === null) return []
    const own = objects.filter(
      ({ object: { ref } }) => `${ref?.resource.resource}.${ref?.resource.group}` === after.metadata.name,
    )
    return [...findUnservedVersions(before, after), ...findBrokenObjects(after, own)]
  })
}

/** Leaves out the objects that the same plan deletes, and the fields that it rewrites. */
function withoutMigrated(
  objects: readonly AffectedObject[],
  changes: readonly ObjectChange[],
): readonly AffectedObject[] {
  const byKey = Map.groupBy(
    changes,
    ({ before }) =>
      before &&
      `${kindOf(before).group}/${before.kind}/${before.metadata.namespace ?? ''}/${before.metadata.name}`,
  )
  return objects.map(({ object, effects }) => {
    const [change] =
      byKey.get(`${object.ref?.resource.group}/${object.kind}/${object.namespace}/${object.name}`) ?? []
    const isKept = (path: BreakOrigin['path']): boolean =>
      change === undefined ||
      (change.after !== null && isEqual(valueAt(change.before, path), valueAt(change.after, path)))
    return { object, effects: effects.filter(({ path }) => isKept(splitFieldPath(path))) }
  })
}

function linkToCrd(name: string): LinkedObject {
  return linkTo({ kind: crdKind, ref: crdRef(name) })
}

function findUnservedVersions(before: KubeObject, after: KubeObject): readonly Break[] {
  const { served } = getCrdVersions(after)
  const crd = linkToCrd(after.metadata.name)
  return getCrdVersions(before)
    .served.filter(version => !served.includes(version))
    .map(version =>
      createBreak({
        id: `crd ${crd.name} ${version}`,
        code: 'versionUnserved',
        when: 'now',
        title: `${crd.name} stops serving ${version}`,
        detail: `Clients and manifests that use ${textAt(after, 'spec', 'group')}/${version} fail.`,
        suggestedFix:
          served.length === 0
            ? 'Serve at least one version.'
            : `Move them to ${formatNameList(served)} first.`,
        responsibleObject: crd,
        affected: [crd],
        origin: {
          object: crd,
          path: splitFieldPath(findSchemaField(after, version, '')),
          summary: 'spec.versions changed',
        },
        steps: [{ object: crd, status: `${version} not served` }],
      }),
    )
}

function findBrokenObjects(after: KubeObject, objects: readonly AffectedObject[]): readonly Break[] {
  const crd = linkToCrd(after.metadata.name)
  return groupByEffect(objects)
    .filter(isBreakingEffect)
    .map(({ effect, title, items }) => {
      const affected = items.map(({ object }) => object)
      const effects = items.flatMap(item => item.effects)
      const messages = new Set(
        effects.map(({ path, message }) => (path === '' ? message : `${path}: ${message}`)),
      )
      const field = findSchemaField(after, affected[0]?.ref?.resource.version ?? '', effects[0]?.path ?? '')
      return createBreak({
        id: `crd ${crd.name} ${effect}`,
        code: effect,
        when: effect === 'unreadable' || effect === 'losesData' ? 'now' : 'later',
        title: `${title}: ${pluralize(affected.length, `${textAt(after, 'spec', 'names', 'kind')} object`)}`,
        detail: [...messages].slice(0, maxFields).join('\n'),
        suggestedFix: 'Update the objects before you change the CRD.',
        responsibleObject: crd,
        affected,
        origin: { object: crd, path: splitFieldPath(field), summary: 'Schema changed' },
        steps: [
          { object: crd, status: 'New schema' },
          ...affected.slice(0, 1).map(object => ({ object, status: title })),
        ],
      })
    })
}
