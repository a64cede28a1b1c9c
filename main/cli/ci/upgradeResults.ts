import type { ApiClient } from '#main/cluster/api/index.ts'
import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import { groupByEffect, isBreakingEffect } from '#shared/apiserver/crd/grouping.ts'
import { findSchemaField } from '#shared/apiserver/crd/schemaField.ts'
import type { CrdReport, UpgradeIssue } from '#shared/ipc/index.ts'
import { parseApiVersion, textAt } from '#shared/kube/index.ts'
import type { CheckResult, ResultLocation } from '#shared/printing/results.ts'
import { objectReference } from '../objectReference.ts'
import { asIndirect, type Locate, listObjects, locateInput } from './positions.ts'

const crdType = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' }

export function toIssueResult(api: ApiClient, issue: UpgradeIssue, locate: Locate): CheckResult {
  const object = objectReference(api, issue.object)
  const [level, label] = issue.isBreaking ? (['error', 'Breaks'] as const) : (['warning', 'Warning'] as const)
  return { rule: issue.code, level, label, message: issue.reason, object, position: locate(object) }
}

/** Rejections, affected objects and breaking changes, each located in the new CRD. */
export function toCrdResults(api: ApiClient, report: CrdReport, files: ManifestFile[]): CheckResult[] {
  const crds = listObjects(files).filter(({ object }) => object.kind === crdType.kind)
  const locateCrd = (name: string, version = '', path = ''): ResultLocation => {
    const input = crds.findLast(({ object }) => textAt(object, 'metadata', 'name') === name)
    const position = input && locateInput(input, findSchemaField(input.object, version, path))
    return { object: { ...crdType, namespace: '', name }, position }
  }
  const results: CheckResult[] = []
  for (const rejection of report.rejections) {
    const message = [rejection.message, rejection.advice].filter(Boolean).join('. ')
    results.push({
      rule: 'rejected',
      level: 'error',
      label: 'Rejected',
      message,
      ...locateCrd(rejection.crd),
    })
  }
  for (const { effect, title, items } of groupByEffect(report.objects))
    for (const { object: link, effects } of items) {
      const object = objectReference(api, link)
      const { group, version } = parseApiVersion(object.apiVersion)
      const level = isBreakingEffect({ effect }) ? 'error' : 'warning'
      for (const { path, message: detail } of effects) {
        const { position } = locateCrd(`${link.ref?.resource.resource}.${group}`, version, path)
        const message = path === '' ? detail : `${path}: ${detail}`
        results.push({ rule: effect, level, label: title, message, object, position: asIndirect(position) })
      }
    }
  for (const { crd, version, path, type, description } of report.changes.filter(
    change => change.isBreaking,
  )) {
    const message = `${[version, path].filter(Boolean).join(' ') || crd}: ${description}`
    const location = locateCrd(crd, version, path)
    results.push({ rule: type, level: 'warning', label: 'Breaking change', message, ...location })
  }
  return results
}
