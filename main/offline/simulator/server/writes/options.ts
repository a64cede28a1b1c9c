import { type JsonObject, listOf, objectOf } from '#shared/kube/index.ts'
import { text } from '../../tables/index.ts'
import { badRequest, StatusError } from '../status.ts'

export type OptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions' | 'DeleteOptions'

const group = 'meta.k8s.io'

/** @throws StatusError 400 or 422 for invalid options */
export function parseQueryOptions(query: URLSearchParams, kind: OptionsKind): JsonObject {
  const manager = query.get('fieldManager') ?? ''
  const validation = query.get('fieldValidation') ?? ''
  const isDelete = kind === 'DeleteOptions'
  return validateOptions(kind, {
    dryRun: query.getAll('dryRun').filter(value => value !== ''),
    ...(isDelete ? parseDeleteQuery(query) : {}),
    ...(isDelete || manager === '' ? {} : { fieldManager: manager }),
    ...(isDelete || validation === '' ? {} : { fieldValidation: validation }),
  })
}

function parseDeleteQuery(query: URLSearchParams): JsonObject {
  const policy = query.get('propagationPolicy') ?? ''
  const grace = query.get('gracePeriodSeconds') ?? ''
  const orphan = query.get('orphanDependents') ?? ''
  if (!/^-?\d*$/.test(grace))
    throw badRequest(`strconv.ParseInt: parsing ${JSON.stringify(grace)}: invalid syntax`)
  return {
    ...(policy === '' ? {} : { propagationPolicy: policy }),
    ...(grace === '' ? {} : { gracePeriodSeconds: Number(grace) }),
    ...(orphan === '' ? {} : { orphanDependents: orphan !== 'false' && orphan !== '0' }),
  }
}

/** @throws StatusError 422 for invalid options */
export function parseDeleteBody(body: unknown): JsonObject {
  const { kind: _kind, apiVersion: _version, ...rest } = objectOf(body)
  return validateOptions('DeleteOptions', rest)
}

function validateOptions(kind: OptionsKind, options: JsonObject): JsonObject {
  const dryRun = listOf(options.dryRun)
  if (dryRun.some(value => value !== 'All')) throw unsupportedValueError(kind, 'dryRun', dryRun, ['All'])
  const validation = text(options.fieldValidation)
  if (!['', 'Ignore', 'Warn', 'Strict'].includes(validation))
    throw unsupportedValueError(kind, 'fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn'])
  const policy = text(options.propagationPolicy)
  if (!['', 'Background', 'Foreground', 'Orphan'].includes(policy))
    throw unsupportedValueError(kind, 'propagationPolicy', policy, [
      'Background',
      'Foreground',
      'Orphan',
      'nil',
    ])
  if (policy !== '' && typeof options.orphanDependents === 'boolean') throw conflictingPoliciesError(policy)
  // Admission receives UpdateOptions for a patch.
  return {
    kind: kind === 'PatchOptions' ? 'UpdateOptions' : kind,
    apiVersion: `${group}/v1`,
    ...options,
  }
}

export const isDryRun = ({ dryRun }: JsonObject): boolean => listOf(dryRun).length > 0

function unsupportedValueError(
  kind: OptionsKind,
  field: string,
  value: unknown,
  supported: readonly string[],
): StatusError {
  const message = `Unsupported value: ${JSON.stringify(value)}: supported values: ${supported.map(option => `"${option}"`).join(', ')}`
  return invalidOptions(kind, { reason: 'FieldValueNotSupported', message, field })
}

function conflictingPoliciesError(policy: string): StatusError {
  const message = `Invalid value: ${JSON.stringify(policy)}: orphanDependents and deletionPropagation cannot be both set`
  return invalidOptions('DeleteOptions', {
    reason: 'FieldValueInvalid',
    message,
    field: 'propagationPolicy',
  })
}

interface Cause {
  readonly reason: string
  readonly message: string
  readonly field: string
}

export function invalidOptions(kind: OptionsKind, cause: Cause): StatusError {
  const message = `${kind}.${group} "" is invalid: ${cause.field}: ${cause.message}`
  return new StatusError(422, 'Invalid', message, { details: { group, kind, causes: [cause] } })
}
