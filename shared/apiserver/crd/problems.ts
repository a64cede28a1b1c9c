import { type DefaultingResult, withDefaults } from '#shared/apiserver/defaults/decode.ts'
import { validateBuiltInMetadata } from '#shared/apiserver/schema/metadata.ts'
import { type FieldProblem, undecodable } from '#shared/apiserver/schema/problem.ts'
import { type Field, rootField } from '#shared/apiserver/validation/field.ts'
import {
  forbidden,
  immutable,
  onCreate,
  oneOf,
  optional,
  type Result,
  type Rule,
  required,
  sameRuleFor,
  validate,
  when,
} from '#shared/apiserver/validation/rules.ts'
import {
  clientConfig,
  hasOnlyUnknownVersions,
  reviewVersions,
} from '#shared/apiserver/validation/webhookClient.ts'
import { type Fields, isMapping, objectOf, objectsAt, stringOf } from '#shared/kube/index.ts'
import { crdName, group, names, validateApproval } from './names.ts'
import { usesKeyword } from './schemas.ts'
import { validateStoredVersions } from './storedVersions.ts'
import { validateVersions } from './versions.ts'

/** A stored CRD without conditions, as in a snapshot of manifests, counts as established. */
function isEstablished({ root, context }: Field): boolean {
  const conditions = objectsAt(root.old, 'status', 'conditions')
  return (
    context.isUpdate && conditions.every(({ type, status }) => type !== 'Established' || status === 'True')
  )
}

/** Does not parse the certificates. */
const isPemOrEmpty = (base64: unknown): boolean =>
  !base64 || /-----BEGIN CERTIFICATE-----.+-----END CERTIFICATE-----/s.test(atob(stringOf(base64)))

const caBundle = (field: Field): Result =>
  isEstablished(field) &&
  isPemOrEmpty(field.old) &&
  !isPemOrEmpty(field.value) &&
  field.invalid('unable to load root certificates: unable to parse bytes as PEM block')

function validateWebhook(conversion: Field): Result {
  const client = conversion.get('webhook.clientConfig').withPath('spec.conversion.webhookClientConfig')
  const versions = conversion
    .get('webhook.conversionReviewVersions')
    .withPath('spec.conversion.conversionReviewVersions')
  const unused = forbidden('should not be set when strategy is not set to Webhook')
  if (!conversion.get('strategy').is('Webhook')) return [validate(unused, client), optional(unused)(versions)]
  return [
    required([clientConfig, { caBundle }], 'required when strategy is set to Webhook')(client),
    required(reviewVersions(hasOnlyUnknownVersions(versions.old)))(versions),
  ]
}

function preserveUnknownFields(field: Field): Result {
  const strategy = field.parent.get('conversion.strategy')
  return [
    usesKeyword(field.parent, 'default') &&
      field.invalid('must be false in order to use defaults in the schema'),
    !strategy.is('None') && strategy.invalid('must be None if spec.preserveUnknownFields is true'),
    field.old !== true &&
      field.invalid(
        'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
      ),
  ]
}

const spec: Rule = [
  { group: required(group), scope: required(oneOf('Cluster', 'Namespaced')) },
  validateVersions,
  {
    names: [sameRuleFor('plural singular kind listKind', required()), names],
    conversion: [{ strategy: required(oneOf('None', 'Webhook')) }, validateWebhook],
    preserveUnknownFields,
  },
  when(isEstablished, sameRuleFor('scope names.kind', immutable)),
  sameRuleFor('group names.plural', immutable),
]

const crd: Rule = [
  ({ value, old }) => validateBuiltInMetadata(value, old),
  { metadata: onCreate(sameRuleFor('generateName name', crdName)), spec },
  validateStoredVersions,
  validateApproval,
]

const crdKind = { group: 'apiextensions.k8s.io', version: 'v1', kind: 'CustomResourceDefinition' }

/** The API server ignores the namespace of a cluster-scoped object. */
function decode(object: Fields): DefaultingResult {
  const metadata = isMapping(object.metadata) ? { ...object.metadata, namespace: '' } : object.metadata
  return withDefaults(crdKind, objectOf({ ...object, metadata }))
}

/**
 * Decodes and validates a CRD as the API server does. Unknown fields are ignored. Never throws on malformed
 * input. Source: apiextensions-apiserver, `apiextensions/validation/validation.go`.
 * @param old The stored CRD, for an update.
 */
export function validateCrd(
  object: Fields,
  minor: number,
  old: Fields | null = null,
): readonly FieldProblem[] {
  // Decoding drops most false and empty values, so the rules only need to test whether a field is set.
  const decoded = decode(object)
  if (decoded.problem !== undefined) return [undecodable('', decoded.problem)]
  const stored = old && decode(old)
  if (stored?.problem) return [undecodable('', `The stored CRD cannot be decoded: ${stored.problem}`)]
  try {
    return validate(crd, rootField(decoded.object, stored?.object ?? null, minor))
  } catch (error) {
    if (error instanceof RangeError) return [undecodable('', 'The schema is nested too deeply to validate.')]
    throw error
  }
}

/** Validates a write to the `status` subresource. The API server accepts any `storedVersions` there. */
export const validateCrdStatus = (object: Fields, minor: number): readonly FieldProblem[] =>
  validate({ 'status.acceptedNames': names }, rootField(object, null, minor))
