/** Summaries of Namespaces and of the objects that set limits in them. */

import { urlFor } from '#renderer/routing/index.ts'
import {
  at,
  fieldsOf,
  type KubeObject,
  listAt,
  quantityToNumber,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { formatInline } from './generic.ts'
import {
  chipPart,
  codePart,
  type FieldPart,
  type Summary,
  scalarPart,
  scalarText,
  textPart,
  toFields,
  viewLink,
} from './summaryFields.ts'

export function summarizeNamespace(namespace: KubeObject): Summary {
  const { name, labels, deletionTimestamp } = namespace.metadata
  const podSecurityChips = ['enforce', 'warn', 'audit'].flatMap(mode => {
    const level = textAt(labels, `pod-security.kubernetes.io/${mode}`)
    const version = textAt(labels, `pod-security.kubernetes.io/${mode}-version`)
    return level === '' ? [] : [chipPart(`${mode}: ${level} ${version}`.trim())]
  })
  const finalizers = deletionTimestamp === undefined ? [] : stringsOf(at(namespace, 'spec', 'finalizers'))
  return {
    fields: toFields({
      Phase: scalarPart(at(namespace, 'status', 'phase')),
      'Pod Security':
        podSecurityChips.length > 0
          ? podSecurityChips
          : [textPart("No labels. The cluster's default applies.")],
      Finalizers: finalizers.map(codePart),
      Map: viewLink('Show in map', context => urlFor.map(context, name)),
    }),
    tables: [],
  }
}

export function summarizeQuota({ spec, status }: KubeObject): Summary {
  const rows = Object.entries(fieldsOf(at(spec, 'hard'))).map(([resource, value]) => {
    const [used, hard] = [scalarText(at(status, 'used', resource)), scalarText(value)]
    return [
      [codePart(resource)],
      [textPart(used || 'Unknown')],
      [textPart(hard)],
      formatPercentUsed(used, hard),
    ]
  })
  return {
    fields: toFields({
      Scopes: stringsOf(at(spec, 'scopes')).map(codePart),
      'Scope selector': listAt(spec, 'scopeSelector', 'matchExpressions').map(expression =>
        codePart(formatInline(expression)),
      ),
    }),
    tables: [{ title: 'Usage against quota', columns: ['Resource', 'Used', 'Hard', 'Percent used'], rows }],
  }
}

function formatPercentUsed(usedText: string, hardText: string): readonly FieldPart[] {
  const [used, hard] = [quantityToNumber(usedText), quantityToNumber(hardText)]
  if (used === null || hard === null || hard === 0) return []
  const percent = `${Math.round((100 * used) / hard)}%`
  return [used >= 0.9 * hard ? chipPart(percent, 'warning') : textPart(percent)]
}

export function summarizeLimitRange(range: KubeObject): Summary {
  const fields = ['min', 'max', 'defaultRequest', 'default', 'maxLimitRequestRatio']
  const rows = listAt(range, 'spec', 'limits').flatMap(limit =>
    [...new Set(fields.flatMap(field => Object.keys(fieldsOf(at(limit, field)))))].map(resource => [
      [textPart(textAt(limit, 'type'))],
      [codePart(resource)],
      ...fields.map(field => {
        const value = scalarText(at(limit, field, resource))
        return value === '' ? [] : [textPart(value)]
      }),
    ]),
  )
  const columns = ['Type', 'Resource', 'Min', 'Max', 'Default request', 'Default limit', 'Max ratio']
  return { fields: [], tables: [{ title: 'Limits', columns, rows }] }
}
