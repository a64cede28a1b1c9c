import {
  dns1035LabelErrors,
  dnsLabelErrors,
  dnsSubdomainErrors,
  isBase64,
  isDate,
  isDateTime,
  labelValueErrors,
  maskTrailingDash,
  qualifiedNameErrors,
  withCharacterUnit,
} from '#shared/kube/index.ts'
import { getRequestUriError } from './urls.ts'

/** A named string format. Source: `library/format.go` and `k8s.io/apimachinery` validation. */
export interface Format {
  readonly name: string
  /** The nominal regex length, used to compute the cost. */
  readonly patternSize: number
  /** Returns error messages, or an empty list for valid text. */
  readonly validate: (text: string) => readonly string[]
}

const isUuid = (text: string): boolean =>
  /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i.test(text)

const fromPredicate =
  (isValid: (text: string) => boolean, error: string) =>
  (text: string): readonly string[] =>
    isValid(text) ? [] : [error]

function validateUri(text: string): readonly string[] {
  const error = getRequestUriError(text)
  return error === null ? [] : [error]
}

const format = (name: string, patternSize: number, validate: Format['validate']): Format => ({
  name,
  patternSize,
  validate,
})

const dnsName = (name: string, patternSize: number, validate: Format['validate']): Format =>
  format(name, patternSize, text => withCharacterUnit(validate(text)))

/** A prefix may end in a dash, because the API server appends a generated suffix. */
const dnsPrefix: typeof dnsName = (name, patternSize, validate) =>
  dnsName(name, patternSize, text => validate(maskTrailingDash(text)))

/** Keyed by CEL function name. */
export const formats: ReadonlyMap<string, Format> = new Map([
  ['dns1123Label', dnsName('DNS1123Label', 30, dnsLabelErrors)],
  ['dns1123Subdomain', dnsName('DNS1123Subdomain', 60, dnsSubdomainErrors)],
  ['dns1035Label', dnsName('DNS1035Label', 30, dns1035LabelErrors)],
  ['qualifiedName', format('QualifiedName', 60, qualifiedNameErrors)],
  ['dns1123LabelPrefix', dnsPrefix('DNS1123LabelPrefix', 30, dnsLabelErrors)],
  ['dns1123SubdomainPrefix', dnsPrefix('DNS1123SubdomainPrefix', 60, dnsSubdomainErrors)],
  ['dns1035LabelPrefix', dnsPrefix('DNS1035LabelPrefix', 30, dns1035LabelErrors)],
  ['labelValue', format('LabelValue', 40, labelValueErrors)],
  ['uri', format('URI', 1103, validateUri)],
  ['uuid', format('uuid', 70, fromPredicate(isUuid, 'does not match the UUID format'))],
  ['byte', format('byte', 84, fromPredicate(isBase64, 'invalid base64'))],
  ['date', format('date', 71, fromPredicate(isDate, 'invalid date'))],
  ['datetime', format('datetime', 71, fromPredicate(isDateTime, 'invalid datetime'))],
])
