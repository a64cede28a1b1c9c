import { at, textAt } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import { dnsSubdomain, labelSelector, positiveQuantity } from './formats.ts'
import {
  compareAsQuantity,
  each,
  immutable,
  isSame,
  oneOf,
  onUpdate,
  optional,
  type Result,
  type Rule,
  reportedAt,
  required,
  validate,
} from './rules.ts'

const accessModeRule = oneOf('ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod')

export const pvcSpecRule: Rule = [
  {
    accessModes: required(
      [
        each(reportedAt(mode => mode.parent.path, accessModeRule)),
        modes =>
          modes.items.some(mode => mode.is('ReadWriteOncePod')) &&
          modes.items.some(mode => mode.is('ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce')) &&
          modes.forbidden('may not use ReadWriteOncePod with other access modes'),
      ],
      'at least 1 access mode is required',
    ),
    selector: labelSelector,
  },
  spec =>
    validate(
      required(positiveQuantity('must be greater than zero')),
      spec.get('resources.requests.storage').withPath(`${spec.path}.resources[storage]`),
    ),
  { storageClassName: optional(dnsSubdomain), volumeMode: oneOf('Block', 'Filesystem') },
]

function validatePvcUpdate(pvc: Field): Result {
  const spec = pvc.get('spec')
  const isBound = textAt(pvc.old, 'status', 'phase') === 'Bound'
  const size = spec.get('resources.requests.storage')
  const mutableFields = [
    // The API server copies each of the two data source fields to the other.
    ...['resources', 'dataSource', 'dataSourceRef'],
    ...(isBound ? ['volumeAttributesClassName'] : []),
    ...['volumeName', 'storageClassName'].filter(name => spec.get(name).old === undefined),
  ]
  const hasImmutableChange =
    !isSame(spec.value, spec.old, mutableFields) ||
    !isSame(spec.get('resources').value, spec.get('resources').old, isBound ? ['requests'] : [])
  const capacity = at(pvc.old, 'status', 'capacity', 'storage') ?? 0
  return [
    hasImmutableChange &&
      spec.forbidden(
        'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims',
      ),
    compareAsQuantity(size.value, size.old) < 0 &&
      compareAsQuantity(size.value, capacity) <= 0 &&
      size.forbidden('field can not be less than status.capacity'),
    validate(immutable, spec.get('volumeMode').withPath('volumeMode')),
  ]
}

export const persistentVolumeClaim: Rule = [{ spec: pvcSpecRule }, onUpdate(validatePvcUpdate)]
