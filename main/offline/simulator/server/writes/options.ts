import { type JsonObject, listOf, objectOf } from '#shared/kube/index.ts'
import { toText } from '../../tables/index.ts'
import { parseJson } from '../body.ts'
import { badRequest, invalidOptions, type StatusError, unsupportedOption } from '../status.ts'

type OptionsKind = 'CreateOptions' | 'UpdateOptions' | 'PatchOptions' | 'DeleteOptions'

const group = 'meta.k8s.io'

/** @throws StatusError 400 or 422 for invalid options */
function parseQueryOptions(query: URLSearchParams, kind: OptionsKind): JsonObject {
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
  const graceSeconds = query.get('gracePeriodSeconds') ?? ''
  const orphan = query.get('orphanDependents') ?? ''
  if (!/^-?\d*$/.test(graceSeconds))
    throw badRequest(`strconv.ParseInt: parsing ${JSON.stringify(graceSeconds)}: invalid syntax`)
  return {
    ...(policy === '' ? {} : { propagationPolicy: policy }),
    ...(graceSeconds === '' ? {} : { gracePeriodSeconds: Number(graceSeconds) }),
    ...(orphan === '' ? {} : { orphanDependents: orphan !== 'false' && orphan !== '0' }),
  }
}

const optionKinds: ReadonlyMap<string, OptionsKind> = new Map([
  ['POST', 'CreateOptions'],
  ['PUT', 'UpdateOptions'],
  ['PATCH', 'PatchOptions'],
  ['DELETE', 'DeleteOptions'],
])

/**
 * Returns null for methods that are not writes.
 * @throws StatusError 400 or 422
 */
export function parseWriteOptions(method: string, query: URLSearchParams, body: string): JsonObject | null {
  const kind = optionKinds.get(method)
  if (kind === undefined) return null
  if (kind !== 'DeleteOptions' || body.trim() === '') return parseQueryOptions(query, kind)
  // If a DELETE has a body, its query parameters are ignored.
  const { kind: _kind, apiVersion: _version, ...rest } = objectOf(parseJson(body, 'invalid request options'))
  return validateOptions(kind, rest)
}

function validateOptions(kind: OptionsKind, options: JsonObject): JsonObject {
  const dryRun = listOf(options.dryRun)
  if (dryRun.some(value => value !== 'All')) throw unsupportedOption(kind, 'dryRun', dryRun, ['All'])
  const validation = toText(options.fieldValidation)
  if (!['', 'Ignore', 'Warn', 'Strict'].includes(validation))
    throw unsupportedOption(kind, 'fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn'])
  const policy = toText(options.propagationPolicy)
  if (!['', 'Background', 'Foreground', 'Orphan'].includes(policy))
    throw unsupportedOption(kind, 'propagationPolicy', policy, ['Background', 'Foreground', 'Orphan', 'nil'])
  if (policy !== '' && typeof options.orphanDependents === 'boolean') throw conflictingPoliciesError(policy)
  // Admission receives UpdateOptions for a patch.
  return {
    kind: kind === 'PatchOptions' ? 'UpdateOptions' : kind,
    apiVersion: `${group}/v1`,
    ...options,
  }
}

export const isDryRun = ({ dryRun }: JsonObject): boolean => listOf(dryRun).length > 0

function conflictingPoliciesError(policy: string): StatusError {
  const message = `Invalid value: ${JSON.stringify(policy)}: orphanDependents and deletionPropagation cannot be both set`
  return invalidOptions('DeleteOptions', 'FieldValueInvalid', 'propagationPolicy', message)
}
