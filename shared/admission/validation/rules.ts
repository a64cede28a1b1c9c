import type { Field } from '#shared/apiserver/validation/field.ts'
import {
  type Check,
  each,
  invalidIf,
  oneOf,
  type Result,
  type Rule,
  required,
} from '#shared/apiserver/validation/rules.ts'
import { stringsOf } from '#shared/kube/index.ts'

const exclusiveWildcard = (wildcard: string, label: string): Check =>
  invalidIf(
    ({ items }) => items.length > 1 && items.some(item => item.is(wildcard)),
    `if '${wildcard}' is present, must not specify other ${label}`,
  )

function validateNoOverlap(list: Field): Result {
  const seen = new Set<string>()
  return list.items.map(item => {
    const slashIndex = item.text.indexOf('/')
    if (slashIndex < 0) return item.isEmpty && item.required()
    const conflicts = [`${item.text.slice(0, slashIndex)}/*`, `*${item.text.slice(slashIndex)}`].filter(
      wildcard => seen.has(wildcard),
    )
    seen.add(item.text)
    return conflicts.map(wildcard =>
      item.invalid(`if '${wildcard}' is present, must not specify ${item.text}`),
    )
  })
}

/** Like the API server, accepts `*` with other resources if it is the last entry without a subresource. */
function hasResourceAfterWildcard({ value }: Field): boolean {
  const resources = stringsOf(value).filter(name => name !== '' && !name.includes('/'))
  return resources.includes('*') && resources.at(-1) !== '*'
}

export const resourceRule: Rule = {
  operations: required([
    exclusiveWildcard('*', 'operations'),
    each(oneOf('*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE')),
  ]),
  apiGroups: required(exclusiveWildcard('*', 'API groups')),
  apiVersions: required([exclusiveWildcard('*', 'API versions'), each(required())]),
  resources: required([
    validateNoOverlap,
    exclusiveWildcard('*/*', 'resources'),
    invalidIf(
      hasResourceAfterWildcard,
      "if '*' is present, must not specify other resources without subresources",
    ),
  ]),
  scope: oneOf('*', 'Cluster', 'Namespaced'),
}
