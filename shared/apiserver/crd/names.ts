import type { Field } from '#shared/apiserver/validation/field.ts'
import { stringFormat } from '#shared/apiserver/validation/formats.ts'
import {
  type Check,
  each,
  invalidIf,
  optional,
  type Result,
  type Rule,
  sameRuleFor,
} from '#shared/apiserver/validation/rules.ts'
import { dns1035LabelErrors, dnsSubdomainErrors, stringOf, withCharacterUnit } from '#shared/kube/index.ts'

const labelError = (text: string): string => withCharacterUnit(dns1035LabelErrors(text)).join(',')

export const label: Check = stringFormat(text => [labelError(text) || false])

const kindName = stringFormat(text => {
  const error = labelError(text.toLowerCase())
  return [error !== '' && `may have mixed case, but should otherwise match: ${error}`]
})

export const names: Rule = {
  ...sameRuleFor('plural singular', optional(label)),
  kind: optional(kindName),
  listKind: [
    kindName,
    invalidIf(field => field.parent.get('kind').is(field.value), 'kind and listKind may not be the same'),
  ],
  ...sameRuleFor('shortNames categories', each(label)),
}

export const group: Check = stringFormat(text => [
  withCharacterUnit(dnsSubdomainErrors(text)).join(',') ||
    (!text.includes('.') && 'should be a domain with at least one dot'),
])

export const crdName: Check = invalidIf(
  ({ text, root }) => text !== `${root.get('spec.names.plural').text}.${root.get('spec.group').text}`,
  'must be spec.names.plural+"."+spec.group',
)

function getApproval(text: string): 'missing' | 'valid' | 'invalid' {
  if (text === '') return 'missing'
  return /^unapproved|^[a-zA-Z][a-zA-Z\d+.-]*:\/\/[^\s/?#]+([/?]|$)/.test(text) ? 'valid' : 'invalid'
}

/** Groups of the Kubernetes project need an approval annotation, unless the stored CRD had the same mistake. */
export function validateApproval(crd: Field): Result {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(crd.get('spec.group').text)) return false
  const field = crd.get('metadata.annotations').entry('api-approved.kubernetes.io')
  const approval = getApproval(field.text)
  if (approval === 'valid' || (crd.context.isUpdate && approval === getApproval(stringOf(field.old))))
    return false
  const detail = 'protected groups must have approval annotation "api-approved.kubernetes.io"'
  const link = 'see https://github.com/kubernetes/enhancements/pull/1111'
  return approval === 'missing'
    ? field.required(`${detail}, ${link}`)
    : field.invalid(`${detail} with either a URL or a reason starting with "unapproved", ${link}`)
}
