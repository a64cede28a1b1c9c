import { resolveRequestKind } from '#shared/admission/evaluation/versions.ts'
import { badRequest } from '#shared/admission/model/statuses.ts'
import { validateAdmissionConfig } from '#shared/admission/validation/validateAdmissionConfig.ts'
import { validateCrd, validateCrdStatus } from '#shared/apiserver/crd/problems.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { defaultsVersion } from '#shared/apiserver/defaults/table.ts'
import type { SchemaLookup } from '#shared/apiserver/request/types.ts'
import { type ValidateOptions, validateBuiltInSchema } from '#shared/apiserver/schema/builtIn.ts'
import type { CustomKind } from '#shared/apiserver/schema/customResource.ts'
import { validateBuiltInMetadata } from '#shared/apiserver/schema/metadata.ts'
import {
  type FieldProblem,
  type FieldValidation,
  getUnknownFieldWarnings,
  toErrorStatus,
} from '#shared/apiserver/schema/problem.ts'
import { validateKind } from '#shared/apiserver/validation/kinds.ts'
import { podWarnings } from '#shared/apiserver/warnings/kinds.ts'
import { fieldsOf, isEqual, type JsonObject, stringOf } from '#shared/kube/index.ts'
import { normalizeRequestObject } from './requestObject.ts'
import type { TraceRun } from './traceRun.ts'

function isObjectWrite(run: TraceRun): boolean {
  const { operation, object } = run.request
  return object !== null && (operation === 'CREATE' || operation === 'UPDATE')
}

/** Defaults to Warn, as the API server does. */
function fieldValidationOf(run: TraceRun): FieldValidation {
  const requested = stringOf(fieldsOf(run.request.options).fieldValidation)
  return requested === 'Strict' || requested === 'Ignore' ? requested : 'Warn'
}

/** Every request for a deprecated CRD version gets a warning. */
export function warnIfDeprecated(run: TraceRun): void {
  if (run.denial !== null) return
  const kindInfo = resolveRequestKind(run.request, run.cluster)
  if (kindInfo.type === 'custom' && kindInfo.custom.deprecationWarning !== null)
    run.warn(kindInfo.custom.deprecationWarning)
}

/** Applies defaults and handles unknown fields, before admission. */
export function decodeObject(run: TraceRun): void {
  const { request, object: submitted } = run
  if (run.denial !== null || submitted === null || !isObjectWrite(run) || !request.isObjectKnown) return
  const object = normalizeRequestObject(submitted, request)
  const kindInfo = resolveRequestKind(request, run.cluster)
  if (kindInfo.type === 'custom') decodeCustom(kindInfo.custom, object, run)
  else if (kindInfo.type === 'builtIn') decodeBuiltIn(object, run)
  else {
    run.addAssumption(`Defaults for ${request.kind.kind} are not applied: ${kindInfo.reason}.`)
    if (kindInfo.isAggregated)
      run.addAssumption(
        `${request.kind.kind} is served by an aggregated API server, which is assumed to use the same admission configuration.`,
      )
  }
}

function decodeCustom(custom: CustomKind, object: JsonObject, run: TraceRun): void {
  const { object: pruned, problems } = custom.pruneAndDefault(object)
  if (reportProblems(problems, run)) return
  recordDecoded(pruned, run)
}

function decodeBuiltIn(object: JsonObject, run: TraceRun): void {
  const { request } = run
  const schema = run.validationSchema(request.kind)
  if (schema.state === 'known') {
    const problems = validateBuiltInSchema(schema, object, getValidateOptions(run))
    const decodeErrors = problems.filter(error => error.stage !== 'validation')
    if (reportProblems(decodeErrors, run)) return
  }
  const { object: defaulted, assumptions, problem } = withDefaults(request.kind, object)
  for (const assumption of assumptions) run.addAssumption(assumption)
  if (problem !== undefined) {
    const { kind, version } = request.kind
    const status = badRequest(
      `${kind} in version ${JSON.stringify(version)} cannot be handled as a ${kind}: ${problem}`,
    )
    const reason = `The object cannot be decoded: ${problem}`
    run.addSchemaStep({ outcome: 'denied', reason, status }, 'decoding')
    return
  }
  recordDecoded(defaulted, run)
}

function getValidateOptions({ request, cluster }: TraceRun): ValidateOptions {
  const { operation, oldObject, subresource } = request
  return { isUpdate: operation === 'UPDATE', old: oldObject, subresource, minor: cluster.minor }
}

function recordDecoded(object: JsonObject, run: TraceRun): void {
  if (isEqual(run.object, object)) return
  const change = run.recordChange(object)
  run.addSchemaStep({
    outcome: 'mutated',
    reason: 'Defaults are applied and unknown fields are dropped.',
    change,
  })
}

/** Records the problems as a denial or as warnings. Returns true if the request is denied. */
function reportProblems(problems: readonly FieldProblem[], run: TraceRun): boolean {
  const { kind, name } = run.request
  const fieldValidation = fieldValidationOf(run)
  const fieldWarnings = getUnknownFieldWarnings(problems, fieldValidation)
  for (const warning of fieldWarnings) run.warn(warning)
  const isNew = run.request.operation === 'CREATE' && run.request.subresource === ''
  const subject = {
    ...kind,
    kind: stringOf(run.object?.kind) || kind.kind,
    name: nameOf(run) || (isNew ? '' : name),
  }
  const status = toErrorStatus(problems, subject, fieldValidation)
  if (status === null) {
    if (fieldWarnings.length > 0)
      run.addSchemaStep({ outcome: 'warned', reason: formatStrictWarning(fieldWarnings) })
    return false
  }
  const [first] = problems
  const field = first === undefined || first.field === '' ? {} : { field: first.field }
  const certainty = run.unknownMutationReason === null ? 'predicted' : 'unknown'
  const reason = first?.message ?? status.message
  run.addSchemaStep({ outcome: 'denied', reason, status, certainty, ...field }, `the ${kind.kind} schema`)
  return true
}

const formatStrictWarning = (fieldWarnings: readonly string[]): string =>
  `kubectl apply would fail with 400 because it requests strict validation: ${fieldWarnings.join(', ')}. Other clients get a warning.`

const nameOf = (run: TraceRun): string => stringOf(fieldsOf(fieldsOf(run.object).metadata).name)

/** Validates the mutated object, before validating admission. */
export function validateObject(run: TraceRun): void {
  if (run.denial !== null || !isObjectWrite(run)) return
  const { request, object } = run
  if (!request.isObjectKnown) {
    run.addSchemaStep({ outcome: 'unknown', reason: 'Provide an object to validate it against the schema.' })
    return
  }
  const kindInfo = resolveRequestKind(request, run.cluster)
  if (object === null) return
  if (kindInfo.type === 'custom') validateCustom(kindInfo.custom, object, run)
  else if (kindInfo.type === 'builtIn') validateBuiltIn(object, run)
  else run.addSchemaStep({ outcome: 'unknown', reason: `Cannot validate the object: ${kindInfo.reason}.` })
}

function validateCustom(custom: CustomKind, object: JsonObject, run: TraceRun): void {
  const { oldObject, subresource } = run.request
  const { errors, warnings } = custom.validateAll(object, oldObject, subresource)
  for (const warning of warnings) run.warn(warning)
  if (reportProblems(errors, run)) return
  const reason = 'The object passes the CRD’s schema and validation rules.'
  run.addSchemaStep({ outcome: 'passed', reason })
}

function validateBuiltIn(object: JsonObject, run: TraceRun): void {
  const { request } = run
  if (reportProblems(validateConfigOrCrd(object, run), run)) return
  const schema = run.validationSchema(request.kind)
  switch (schema.state) {
    case 'known':
      validateWithSchema(schema, object, run)
      return
    case 'none': {
      const reason = `The API server publishes no schema for ${request.kind.kind}, so the object is assumed to be valid.`
      run.addAssumption(reason)
      run.addSchemaStep({ outcome: 'passed', reason, isUnmodeled: true })
      return
    }
    default: {
      const detail = schema.state === 'loading' ? 'is still loading' : 'could not be loaded'
      run.addSchemaStep({
        outcome: 'unknown',
        reason: `Cannot validate the object: the ${request.kind.kind} schema ${detail}.`,
      })
    }
  }
}

const builtInAssumption = `Built-in kinds are checked for field types, metadata and common mistakes, using the rules of Kubernetes ${defaultsVersion}. Rarely used fields are not checked. A server dry run checks every rule.`

const crdAssumption = `CRDs are checked using the rules of Kubernetes ${defaultsVersion}. Certificates in caBundle are not parsed, and the cost of some CEL functions is underestimated. A server dry run checks every rule.`

function validateWithSchema(
  schema: Extract<SchemaLookup, { state: 'known' }>,
  object: JsonObject,
  run: TraceRun,
): void {
  const { kind, operation, oldObject, subresource, dryRun, verb } = run.request
  const old = operation === 'UPDATE' ? oldObject : null
  const { minor } = run.cluster
  const kindResult = validateKind({
    kind,
    schemaName: schema.root,
    object,
    old,
    subresource,
    minor,
    isDryRun: dryRun,
    isPatch: verb === 'patch',
  })
  const isCrd = kind.kind === 'CustomResourceDefinition'
  // If Gatehouse implements the kind's validation, skip the schema's required fields and enums, which are
  // less exact.
  const schemaErrors =
    kindResult.isModeled || isCrd
      ? validateBuiltInMetadata(object, old)
      : validateBuiltInSchema(schema, object, getValidateOptions(run)).filter(
          error => error.stage === 'validation',
        )
  const isModeled =
    kindResult.isModeled || isCrd || (subresource === '' && kind.group === admissionConfigGroup)
  if (isModeled) run.addAssumption(isCrd ? crdAssumption : builtInAssumption)
  for (const assumption of kindResult.assumptions) run.addAssumption(assumption)
  if (reportProblems([...schemaErrors, ...kindResult.problems], run)) return
  warnIfReservedName(object, run)
  addPodWarnings(object, run)
  if (isModeled) {
    run.addSchemaStep({
      outcome: 'passed',
      reason: 'The object passes the schema and the validation rules that Gatehouse checks.',
    })
    return
  }
  const subject = subresource === '' ? kind.kind : `the ${subresource} subresource`
  const reason = `The object passes the OpenAPI schema. The API server’s other validation rules for ${subject} are not checked. Run a dry run to check them.`
  run.addSchemaStep({ outcome: 'passed', reason, isUnmodeled: true })
}

const admissionConfigGroup = 'admissionregistration.k8s.io'

/** Validates admission configurations and CRDs, which have dedicated validators. */
function validateConfigOrCrd(object: JsonObject, { request, cluster }: TraceRun): readonly FieldProblem[] {
  const { group, kind } = request.kind
  const { minor } = cluster
  const old = request.oldObject
  if (group === admissionConfigGroup && request.subresource === '')
    return [...validateBuiltInMetadata(object, old), ...validateAdmissionConfig(kind, { object, old, minor })]
  if (group === 'apiextensions.k8s.io' && kind === 'CustomResourceDefinition')
    return request.subresource === '' ? validateCrd(object, minor, old) : validateCrdStatus(object, minor)
  return []
}

/** Subresource writes have different warning rules, so they are skipped. */
function addPodWarnings(object: JsonObject, run: TraceRun): void {
  const { kind, oldObject, operation, subresource } = run.request
  if (subresource !== '') return
  const old = operation === 'UPDATE' ? oldObject : null
  const input = { kind: `${kind.group}/${kind.kind}`, object, old, minor: run.cluster.minor }
  for (const warning of podWarnings(input)) run.warn(warning)
}

/** The minor version that added manifest-based configurations and reserved their name suffix. */
const staticManifestsSince = 36

function warnIfReservedName(object: JsonObject, run: TraceRun): void {
  const { request, cluster } = run
  if (request.kind.group !== admissionConfigGroup || request.operation !== 'CREATE') return
  const name = stringOf(fieldsOf(object.metadata).name)
  if (cluster.minor >= staticManifestsSince && name.endsWith('.static.k8s.io'))
    run.warn(
      'metadata.name: names ending with ".static.k8s.io" are reserved for static manifest-based configurations and cannot be managed via the API',
    )
}
