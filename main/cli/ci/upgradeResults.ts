import type { ApiClient } from '#main/cluster/api/index.ts'
import { groupByEffect, isBreakingEffect } from '#shared/apiserver/crd/grouping.ts'
import type { CrdReport, UpgradeIssue } from '#shared/ipc/index.ts'
import { at, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { splitFieldPath } from '#shared/manifest/pathRange.ts'
import type { CheckResult, ResultLocation } from '#shared/printing/results.ts'
import type { InputObject } from '../input.ts'
import { objectReference } from '../objectReference.ts'
import { asIndirect, type Locate, locateInput } from './positions.ts'

const crdType = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' }

export function toIssueResults(
  api: ApiClient,
  issues: readonly UpgradeIssue[],
  locate: Locate,
): readonly CheckResult[] {
  return issues.map(({ code, object: link, reason, isBreaking }) => {
    const object = objectReference(api, link)
    return {
      rule: { id: code },
      level: isBreaking ? 'error' : 'warning',
      label: isBreaking ? 'Breaks' : 'Warning',
      message: reason,
      locations: [{ object, position: locate(object) }],
    }
  })
}

/** Rejections, affected objects and breaking changes, each located in the new CRD. */
export function toCrdResults(
  api: ApiClient,
  report: CrdReport,
  inputs: readonly InputObject[],
): readonly CheckResult[] {
  const crds = inputs.filter(({ object }) => object.kind === crdType.kind)
  const locateCrd = (name: string, version = '', path = ''): ResultLocation => {
    const input = crds.findLast(({ object }) => textAt(object, 'metadata', 'name') === name)
    const position = input && locateInput(input, findSchemaField(input.object, version, path))
    return { object: { ...crdType, namespace: '', name }, position }
  }
  const rejections = report.rejections.map(
    ({ crd, message, advice }): CheckResult => ({
      rule: { id: 'crd-rejected' },
      level: 'error',
      label: 'Rejected',
      message: `${message}${advice && `. ${advice}`}`,
      locations: [locateCrd(crd)],
    }),
  )
  const effects = groupByEffect(report.objects).flatMap(({ title, items }) =>
    items.flatMap(({ object: link, effects }) => {
      const object = objectReference(api, link)
      const { group, version } = parseApiVersion(object.apiVersion)
      const crd = `${link.ref?.resource.resource}.${group}`
      return effects.map(
        ({ effect, path, message }): CheckResult => ({
          rule: { id: effect },
          level: isBreakingEffect({ effect }) ? 'error' : 'warning',
          label: title,
          message: path === '' ? message : `${path}: ${message}`,
          locations: [
            {
              object: { ...object, field: path },
              position: asIndirect(locateCrd(crd, version, path).position),
            },
          ],
        }),
      )
    }),
  )
  const changes = report.changes
    .filter(({ isBreaking }) => isBreaking)
    .map(
      ({ crd, version, path, type, description }): CheckResult => ({
        rule: { id: type },
        level: 'warning',
        label: 'Breaking change',
        message: `${[version, path].filter(Boolean).join(' ') || crd}: ${description}`,
        locations: [locateCrd(crd, version, path)],
      }),
    )
  return [...rejections, ...effects, ...changes]
}

/** The field of a CRD that defines an object's field, or its closest parent that is still defined. */
function findSchemaField(crd: unknown, version: string, path: string): string {
  const versions = listAt(crd, 'spec', 'versions')
  const index = versions.findIndex(entry => textAt(entry, 'name') === version)
  if (index === -1) return version === '' ? '' : 'spec.versions'
  if (path === '') return `spec.versions[${index}]`
  const keys = ['schema', 'openAPIV3Schema']
  for (const segment of splitFieldPath(path)) {
    const choices = [['properties', String(segment)], ['items'], ['additionalProperties']]
    const next = choices.find(choice => at(versions[index], ...keys, ...choice) !== undefined)
    if (next === undefined) break
    keys.push(...next)
  }
  return `spec.versions[${index}]${keys.map(key => `["${key}"]`).join('')}`
}
