import { kindOf } from '#shared/admission/evaluation/versions.ts'
import { badRequest } from '#shared/admission/model/statuses.ts'
import { registrationProblems } from '#shared/admission/validation/problems.ts'
import { definitionProblems } from '#shared/apiserver/crd/problems.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { defaultsVersion } from '#shared/apiserver/defaults/table.ts'
import { sameJson } from '#shared/apiserver/go/index.ts'
import type { SchemaKnown, TraceStep } from '#shared/apiserver/request/types.ts'
import { type ValidateOptions, validateAgainst } from '#shared/apiserver/schema/builtIn.ts'
import type { CustomKind } from '#shared/apiserver/schema/customKind.ts'
import { builtInMetadataProblems } from '#shared/apiserver/schema/metadata.ts'
import {
  type FieldProblem,
  type FieldValidation,
  statusOf,
  warningsOf,
} from '#shared/apiserver/schema/problem.ts'
import { validateKind } from '#shared/apiserver/validation/kinds.ts'
import { podWarnings } from '#shared/apiserver/warnings/kinds.ts'
import { fieldsOf, type JsonObject, stringOf } from '#shared/kube/index.ts'
import { received } from './received.ts'
import type { Run } from './run.ts'

function isWritten(run: Run): boolean {
  const { operation, object } = run.request
  return object !== null && (operation === 'CREATE' || operation === 'UPDATE')
}

function stepOf(run: Run, rest: Pick<TraceStep, 'outcome' | 'reason'> & Partial<TraceStep>): TraceStep {
  const certainty = rest.outcome === 'unknown' ? 'unknown' : 'predicted'
  return { phase: 'schema', kind: run.request.kind.kind, name: '', round: 0, certainty, ...rest }
}

/** Defaults to Warn, as the API server does. */
function fieldValidationOf(run: Run): FieldValidation {
  const given = stringOf(fieldsOf(run.request.options).fieldValidation)
  return given === 'Strict' || given === 'Ignore' ? given : 'Warn'
}

/** Every request for a deprecated CRD version gets a warning. */
export function warnOfVersion(run: Run): void {
  if (run.ended !== null) return
  const known = kindOf(run.request, run.world)
  if (known.type === 'custom' && known.custom.deprecation !== null) run.warn(known.custom.deprecation)
}

/** Applies defaults and handles unknown fields, before admission. */
export function decodeObject(run: Run): void {
  const { request, object: sent } = run
  if (run.ended !== null || sent === null || !isWritten(run) || !request.isObjectKnown) return
  const object = received(sent, request)
  const known = kindOf(request, run.world)
  if (known.type === 'custom') decodeCustom(known.custom, object, run)
  else if (known.type === 'builtIn') decodeBuiltIn(object, run)
  else {
    run.assume(`Defaults for ${request.kind.kind} are not applied: ${known.why}.`)
    if (known.isAggregated)
      run.assume(
        `${request.kind.kind} is served by an aggregated API server, which is assumed to use the same admission configuration.`,
      )
  }
}

function decodeCustom(custom: CustomKind, object: JsonObject, run: Run): void {
  const { object: pruned, problems } = custom.pruneAndDefault(object)
  if (refuse(problems, run)) return
  decoded(pruned, run)
}

function decodeBuiltIn(object: JsonObject, run: Run): void {
  const { request, world } = run
  const schema = world.schema(request.kind)
  if (schema.state === 'known') {
    const problems = validateAgainst(schema, object, optionsOf(run))
    if (
      refuse(
        problems.filter(each => each.stage !== 'validation'),
        run,
      )
    )
      return
  }
  const { object: filled, assumptions, problem } = withDefaults(request.kind, object)
  for (const assumption of assumptions) run.assume(assumption)
  if (problem !== undefined) {
    const { kind, version } = request.kind
    const status = badRequest(
      `${kind} in version ${JSON.stringify(version)} cannot be handled as a ${kind}: ${problem}`,
    )
    run.add(stepOf(run, { outcome: 'denied', reason: `The object cannot be decoded: ${problem}`, status }))
    run.end(status, 'decoding')
    return
  }
  decoded(filled, run)
}

function optionsOf({ request, world }: Run): ValidateOptions {
  const { operation, oldObject, subresource } = request
  return { isUpdate: operation === 'UPDATE', old: oldObject, subresource, minor: world.minor }
}

function decoded(object: JsonObject, run: Run): void {
  if (sameJson(run.object, object)) return
  const change = run.change(object)
  run.add(
    stepOf(run, {
      outcome: 'mutated',
      reason: 'Defaults are applied and unknown fields are dropped.',
      change,
    }),
  )
}

/** Returns true if the problems deny the request. Otherwise they become warnings. */
function refuse(problems: readonly FieldProblem[], run: Run): boolean {
  const { kind, name } = run.request
  const fieldValidation = fieldValidationOf(run)
  const unknownFields = warningsOf(problems, fieldValidation)
  for (const warning of unknownFields) run.warn(warning)
  const isNew = run.request.operation === 'CREATE' && run.request.subresource === ''
  const subject = {
    ...kind,
    kind: stringOf(run.object?.kind) || kind.kind,
    name: nameOf(run) || (isNew ? '' : name),
  }
  const status = statusOf(problems, subject, fieldValidation)
  if (status === null) {
    if (unknownFields.length > 0)
      run.add(stepOf(run, { outcome: 'warned', reason: strictReason(unknownFields) }))
    return false
  }
  const [first] = problems
  const field = first === undefined || first.field === '' ? {} : { field: first.field }
  const certainty = run.contentDoubt === null ? 'predicted' : 'unknown'
  run.add(
    stepOf(run, { outcome: 'denied', reason: first?.message ?? status.message, status, certainty, ...field }),
  )
  run.end(status, `the ${kind.kind} schema`, certainty === 'predicted')
  return true
}

const strictReason = (unknownFields: readonly string[]): string =>
  `kubectl apply would fail with 400 because it requests strict validation: ${unknownFields.join(', ')}. Other clients get a warning.`

const nameOf = (run: Run): string => stringOf(fieldsOf(fieldsOf(run.object).metadata).name)

/** Validates the mutated object, before validating admission. */
export function validateObject(run: Run): void {
  if (run.ended !== null || !isWritten(run)) return
  const { request, object } = run
  if (!request.isObjectKnown) {
    run.add(
      stepOf(run, {
        outcome: 'unknown',
        reason: 'Provide an object to validate it against the schema.',
      }),
    )
    return
  }
  const known = kindOf(request, run.world)
  if (object === null) return
  if (known.type === 'custom') validateCustom(known.custom, object, run)
  else if (known.type === 'builtIn') validateBuiltIn(object, run)
  else run.add(stepOf(run, { outcome: 'unknown', reason: `Cannot validate the object: ${known.why}.` }))
}

function validateCustom(custom: CustomKind, object: JsonObject, run: Run): void {
  const { oldObject, subresource } = run.request
  const { errors, warnings } = custom.validateAll(object, oldObject, subresource)
  for (const warning of warnings) run.warn(warning)
  if (refuse(errors, run)) return
  const reason = 'The object passes the CRD’s schema and validation rules.'
  run.add(stepOf(run, { outcome: 'passed', reason }))
}

function validateBuiltIn(object: JsonObject, run: Run): void {
  const { request, world } = run
  if (request.subresource === '' && refuse(ownProblems(object, run), run)) return
  const schema = world.schema(request.kind)
  switch (schema.state) {
    case 'known':
      validateWithSchema(schema, object, run)
      return
    case 'none': {
      const reason = `The API server publishes no schema for ${request.kind.kind}, so the object is assumed to be valid.`
      run.assume(reason)
      run.add(stepOf(run, { outcome: 'passed', reason, isUnmodeled: true }))
      return
    }
    default: {
      const why = schema.state === 'loading' ? 'is still loading' : 'could not be loaded'
      run.add(
        stepOf(run, {
          outcome: 'unknown',
          reason: `Cannot validate the object: the ${request.kind.kind} schema ${why}.`,
        }),
      )
    }
  }
}

const builtInAssumption = `Built-in kinds are checked for field types, metadata and common mistakes, using the rules of Kubernetes ${defaultsVersion}. Rarely used fields are not checked. A server dry run checks every rule.`

const definitionAssumption =
  'Only the name, field types and CEL rules of a CRD are checked. The structure of its schema is not checked.'

function validateWithSchema(
  schema: Extract<SchemaKnown, { state: 'known' }>,
  object: JsonObject,
  run: Run,
): void {
  const { kind, operation, oldObject, subresource, dryRun, verb } = run.request
  const old = operation === 'UPDATE' ? oldObject : null
  const { minor } = run.world
  const rules = validateKind({
    kind,
    schemaName: schema.root,
    object,
    old,
    subresource,
    minor,
    isDryRun: dryRun,
    isPatch: verb === 'patch',
  })
  // Where rules exist, they replace the schema's required fields and enums, which are less exact.
  const general = rules.isModeled
    ? builtInMetadataProblems(object, old)
    : validateAgainst(schema, object, optionsOf(run)).filter(each => each.stage === 'validation')
  const isDefinition = kind.kind === 'CustomResourceDefinition'
  const isModeled =
    rules.isModeled || (subresource === '' && (isDefinition || kind.group === registrationGroup))
  if (isModeled) run.assume(isDefinition ? definitionAssumption : builtInAssumption)
  for (const assumption of rules.assumptions) run.assume(assumption)
  if (refuse([...general, ...rules.problems], run)) return
  warnOfName(object, run)
  warnOfPods(object, run)
  if (isModeled) {
    run.add(
      stepOf(run, {
        outcome: 'passed',
        reason: 'The object passes the schema and the validation rules that Gatehouse checks.',
      }),
    )
    return
  }
  const subject = subresource === '' ? kind.kind : `the ${subresource} subresource`
  const reason = `The object passes the OpenAPI schema. The API server’s other validation rules for ${subject} are not checked. Run a dry run to check them.`
  run.add(stepOf(run, { outcome: 'passed', reason, isUnmodeled: true }))
}

const registrationGroup = 'admissionregistration.k8s.io'

/** Validates admission configurations and CRDs, which have dedicated validators. */
function ownProblems(object: JsonObject, { request, world }: Run): readonly FieldProblem[] {
  const { group, kind } = request.kind
  const { minor } = world
  const old = request.oldObject
  if (group === registrationGroup)
    return [...builtInMetadataProblems(object, old), ...registrationProblems(kind, { object, old, minor })]
  if (group === 'apiextensions.k8s.io' && kind === 'CustomResourceDefinition')
    return [...builtInMetadataProblems(object, old), ...definitionProblems(object, minor, old)]
  return []
}

/** Subresource writes have different warning rules, so they are skipped. */
function warnOfPods(object: JsonObject, run: Run): void {
  const { kind, oldObject, operation, subresource } = run.request
  if (subresource !== '') return
  const old = operation === 'UPDATE' ? oldObject : null
  const written = { kind: `${kind.group}/${kind.kind}`, object, old, minor: run.world.minor }
  for (const warning of podWarnings(written)) run.warn(warning)
}

/** The minor version that added manifest-based configurations and reserved their name suffix. */
const firstWithFiles = 36

function warnOfName(object: JsonObject, run: Run): void {
  const { request, world } = run
  if (request.kind.group !== registrationGroup || request.operation !== 'CREATE') return
  const name = stringOf(fieldsOf(object.metadata).name)
  if (world.minor >= firstWithFiles && name.endsWith('.static.k8s.io'))
    run.warn(
      'metadata.name: names ending with ".static.k8s.io" are reserved for static manifest-based configurations and cannot be managed via the API',
    )
}
