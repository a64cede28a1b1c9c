import { omitValue } from '#shared/apiserver/schema/problem.ts'
import { stringOf } from '#shared/kube/index.ts'
import type { Field } from './field.ts'
import { labelSelector, labelValue, qualifiedName, stringFormat } from './formats.ts'
import { podTemplate } from './pods.ts'
import {
  type Check,
  each,
  findDuplicates,
  ifChanged,
  immutable,
  invalidIf,
  nonNegative,
  onCreate,
  oneOf,
  onUpdate,
  type Result,
  type Rule,
  required,
  sameRuleFor,
  validate,
  when,
} from './rules.ts'
import { getScheduleError } from './schedule.ts'
import { selectsTemplate } from './workloads.ts'

const isIndexed = (spec: Field): boolean => spec.get('completionMode').is('Indexed')

const oneOfRequired = (...values: readonly string[]): Check =>
  required(oneOf(...values), `valid values: [${values.map(value => `"${value}"`).join(' ')}]`)

function validateExitCodes(requirement: Field): Result {
  const [name, values] = [requirement.get('containerName'), requirement.get('values')]
  // `requirement` is at `podFailurePolicy.rules[i].onExitCodes`, four levels below the Job's spec.
  const podSpec = requirement.parent.parent.parent.parent.get('template.spec')
  const containers = [...podSpec.get('containers').items, ...podSpec.get('initContainers').items]
  const codes = values.items
  return [
    name.isSet &&
      !containers.some(container => container.get('name').is(name.value)) &&
      name.invalid('must be one of the container or initContainer names in the pod template'),
    values.isEmpty && values.invalid('at least one value is required'),
    requirement.get('operator').is('In') &&
      codes.map(code => code.is(0) && code.invalid('must not be 0 for the In operator')),
    findDuplicates(codes).map(code => code.duplicate()),
    codes.some((code, index) => code.number > (codes[index + 1]?.number ?? code.number)) &&
      values.invalid('must be ordered'),
  ]
}

const failureRule: Rule = [
  {
    action: oneOfRequired('Count', 'FailIndex', 'FailJob', 'Ignore'),
    onExitCodes: [{ operator: oneOfRequired('In', 'NotIn') }, validateExitCodes],
    onPodConditions: each({ type: qualifiedName, status: oneOfRequired('False', 'True', 'Unknown') }),
  },
  rule =>
    rule.has('onExitCodes') === !rule.get('onPodConditions').isEmpty &&
    rule.invalid(
      rule.has('onExitCodes')
        ? 'specifying both OnExitCodes and OnPodConditions is not supported'
        : 'specifying one of OnExitCodes and OnPodConditions is required',
      omitValue,
    ),
]

function validateRestartPolicy(spec: Field): Result {
  const policy = spec.get('template.spec.restartPolicy')
  if (policy.is('Always', undefined)) return policy.required('valid values: "OnFailure", "Never"')
  if (policy.is('OnFailure') && spec.has('podFailurePolicy'))
    return policy.invalid('only "Never" is supported when podFailurePolicy is specified')
  return validate(oneOf('OnFailure', 'Never'), policy)
}

const jobSpec: Rule = [
  sameRuleFor(
    'parallelism completions activeDeadlineSeconds backoffLimit ttlSecondsAfterFinished backoffLimitPerIndex maxFailedIndexes',
    nonNegative,
  ),
  when(spec => spec.has('maxFailedIndexes'), {
    backoffLimitPerIndex: required([], 'when maxFailedIndexes is specified'),
  }),
  { completionMode: oneOf('NonIndexed', 'Indexed') },
  when(isIndexed, {
    completions: required([], 'when completion mode is Indexed'),
    parallelism: invalidIf(
      ({ number }) => number > 100_000,
      'must be less than or equal to 100000 when completion mode is Indexed',
    ),
    maxFailedIndexes: invalidIf(
      field => field.number > field.parent.get('completions').number,
      'must be less than or equal to completions',
    ),
  }),
  when(
    spec => spec.get('completionMode').is('NonIndexed', undefined),
    sameRuleFor('backoffLimitPerIndex maxFailedIndexes successPolicy', field =>
      field.invalid('requires indexed completion mode'),
    ),
  ),
  {
    'podFailurePolicy.rules': each(failureRule),
    podReplacementPolicy: when(
      field => field.parent.has('podFailurePolicy'),
      oneOf('Failed'),
      oneOf('Failed', 'TerminatingOrFailed'),
    ),
    template: podTemplate,
  },
  validateRestartPolicy,
]

/** Without `manualSelector`, the API server generates the selector and copies the Job's name to a label. */
function validateGeneratedSelector(spec: Field): Result {
  const selector = spec.get('selector')
  const isGenerated = (key: string): boolean =>
    /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/.test(key)
  const labels = spec.get('template.metadata.labels')
  const hasNameLabels = labels.has('job-name') && labels.has('batch.kubernetes.io/job-name')
  const name = spec.root.get('metadata.name')
  // The API server shortens a generated name to fit.
  const isNameChecked = !hasNameLabels && !spec.root.get('metadata').has('generateName')
  return [
    !selector.get('matchLabels').keys.every(isGenerated) && selector.invalid('`selector` not auto-generated'),
    isNameChecked && validate(labelValue, name.withPath(`${spec.path}.template.labels`)),
  ]
}

const jobUpdate: Rule = [
  when(
    isIndexed,
    {
      completions: ifChanged(
        invalidIf(
          field => field.isSet && !field.is(field.parent.get('parallelism').value),
          'can only be modified in tandem with spec.parallelism',
        ),
      ),
    },
    { completions: immutable },
  ),
  { selector: immutable },
  // Which parts of a suspended Job's template may change depends on feature gates.
  when(spec => spec.get('suspend').old !== true, {
    template: ifChanged(template => template.invalid('field is immutable', omitValue)),
  }),
  sameRuleFor('completionMode podFailurePolicy backoffLimitPerIndex successPolicy', immutable),
]

export const job: Rule = {
  spec: [
    jobSpec,
    when(
      spec => spec.get('manualSelector').is(true) || spec.get('selector').old !== undefined,
      [{ selector: required(labelSelector) }, selectsTemplate],
      onCreate(validateGeneratedSelector),
    ),
    onUpdate(jobUpdate),
  ],
}

function getTimeZoneError(name: string): string | false {
  if (name === '') return 'timeZone must be nil or non-empty string'
  if (name.toLowerCase() === 'local')
    return 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'
  try {
    new Intl.DateTimeFormat('en', { timeZone: name })
    return false
  } catch {
    return `unknown time zone ${name}`
  }
}

export const cronJob: Rule = {
  spec: {
    schedule: required([
      stringFormat(text => [getScheduleError(text) ?? false]),
      invalidIf(
        ({ text, old }) => text.includes('TZ') && !stringOf(old).includes('TZ'),
        'cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
      ),
    ]),
    startingDeadlineSeconds: nonNegative,
    timeZone: stringFormat(name => [getTimeZoneError(name)]),
    concurrencyPolicy: oneOf('Allow', 'Forbid', 'Replace'),
    'jobTemplate.spec': [jobSpec, { selector: field => field.invalid('`selector` will be auto-generated') }],
    ...sameRuleFor('successfulJobsHistoryLimit failedJobsHistoryLimit', nonNegative),
  },
  'metadata.name': onCreate(invalidIf(({ text }) => text.length > 52, 'must be no more than 52 characters')),
}
