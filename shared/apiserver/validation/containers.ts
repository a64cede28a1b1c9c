import { notFound } from '#shared/apiserver/schema/problem.ts'
import { dnsSubdomainErrors, maskTrailingDash } from '#shared/kube/index.ts'
import { envFieldRef, resourceFieldRef } from './downwardApi.ts'
import type { Field } from './field.ts'
import {
  configKey,
  dnsLabel,
  dnsSubdomain,
  matching,
  portName,
  portNumber,
  portNumberOrName,
  protocol,
  relativePath,
  stringFormat,
} from './formats.ts'
import { resourceRequirements } from './resources.ts'
import {
  atLeast,
  type Check,
  each,
  findDuplicates,
  forbidden,
  invalidIf,
  nonNegative,
  oneOf,
  type Result,
  type Rule,
  reportedAt,
  required,
  sameRuleFor,
  unique,
  validate,
  when,
  withDefault,
} from './rules.ts'
import { containerSecurityContext } from './security.ts'
import { volume } from './volumes.ts'

const envName = matching(
  /^[ -<>-~]+$/,
  "a valid environment variable name must consist only of printable ASCII characters other than '='",
)

const multipleFieldsMessage = 'may not have more than one field specified at a time'

function validateValueFrom(source: Field): Result {
  if (source.isEmpty)
    return source.invalid(
      'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`',
      '',
    )
  if (!source.parent.get('value').isEmpty)
    return source.invalid('may not be specified when `value` is not empty', '')
  return source.keys.length > 1 && source.invalid(multipleFieldsMessage, '')
}

const env = each({
  name: required(envName),
  valueFrom: [
    {
      fieldRef: envFieldRef,
      resourceFieldRef,
      ...sameRuleFor('configMapKeyRef secretKeyRef', {
        name: withDefault('', dnsSubdomain),
        key: required(configKey),
      }),
    },
    validateValueFrom,
  ],
})

const envFrom = each([
  {
    prefix: envName,
    ...sameRuleFor('configMapRef secretRef', {
      name: required(stringFormat(name => dnsSubdomainErrors(maskTrailingDash(name)))),
    }),
  },
  source =>
    source.has('configMapRef') === source.has('secretRef') &&
    source.parent.invalid(
      source.has('secretRef') ? multipleFieldsMessage : 'must specify one of: `configMapRef` or `secretRef`',
      '',
    ),
])

const volumeNameCache = new WeakMap<Field, ReadonlySet<string>>()

/** The API server treats an invalid volume as missing. */
function hasVolume(podSpec: Field, name: string): boolean {
  const names =
    volumeNameCache.get(podSpec) ??
    new Set(
      podSpec
        .get('volumes')
        .items.filter(item => validate(volume, item).length === 0)
        .map(item => item.get('name').text),
    )
  volumeNameCache.set(podSpec, names)
  return names.has(name)
}

function validateVolumeMount(mount: Field): Result {
  const container = mount.parent.parent
  const name = mount.get('name')
  const subPathExpr = mount.get('subPathExpr')
  // The API server reports the remaining fields without the index of the mount.
  const unindexed = mount.withPath(mount.parent.path)
  const propagation = unindexed.get('mountPropagation')
  return [
    validate(required(), name),
    !hasVolume(container.parent.parent, name.text) && notFound(name.path, name.text),
    validate(required(), mount.get('mountPath')),
    mount.has('subPath') &&
      subPathExpr.isSet &&
      subPathExpr.invalid('subPathExpr and subPath are mutually exclusive'),
    validate(sameRuleFor('subPath subPathExpr', relativePath), unindexed),
    validate(oneOf('Bidirectional', 'HostToContainer', 'None'), propagation),
    propagation.is('Bidirectional') &&
      !container.get('securityContext.privileged').is(true) &&
      propagation.forbidden('Bidirectional mount propagation is available only to privileged containers'),
  ]
}

const handlerRules: Readonly<Record<string, Rule>> = {
  exec: { command: required() },
  httpGet: {
    port: portNumberOrName,
    scheme: oneOf('HTTP', 'HTTPS'),
    httpHeaders: each({
      name: reportedAt(
        name => name.parent.parent.path,
        matching(
          /^[-A-Za-z0-9]+$/,
          "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
        ),
      ),
    }),
  },
  tcpSocket: { port: portNumberOrName },
  grpc: { port: portNumber },
  sleep: [],
}

const validateHandler: Check = field => {
  const handlers = Object.entries(handlerRules).filter(([name]) => field.has(name))
  if (handlers.length === 0) return field.required('must specify a handler type')
  return handlers.map(([name, rule], index) =>
    index === 0
      ? validate(rule, field.get(name))
      : field.get(name).forbidden('may not specify more than 1 handler type'),
  )
}

const probe: Rule = [
  validateHandler,
  sameRuleFor(
    'initialDelaySeconds timeoutSeconds periodSeconds successThreshold failureThreshold',
    nonNegative,
  ),
  { terminationGracePeriodSeconds: atLeast(1, 'must be greater than 0') },
]

const singleSuccessProbe: Rule = [probe, { successThreshold: invalidIf(count => !count.is(1), 'must be 1') }]

const probesAndHooks: Rule = {
  lifecycle: sameRuleFor('postStart preStop', validateHandler),
  livenessProbe: singleSuccessProbe,
  readinessProbe: [
    probe,
    { terminationGracePeriodSeconds: field => field.invalid('must not be set for readinessProbes') },
  ],
  startupProbe: singleSuccessProbe,
}

export const commonContainer: Rule = {
  name: required(dnsLabel),
  image: required(),
  terminationMessagePolicy: oneOf('File', 'FallbackToLogsOnError'),
  ports: [
    each({
      name: portName,
      containerPort: when(
        port => port.is(0),
        port => port.required(),
        portNumber,
      ),
      hostPort: portNumber,
      protocol,
    }),
    unique('name'),
  ],
  env,
  envFrom,
  volumeMounts: [
    each(validateVolumeMount),
    mounts =>
      findDuplicates(mounts.items.map(mount => mount.get('mountPath'))).map(path =>
        path.invalid('must be unique'),
      ),
  ],
  imagePullPolicy: oneOf('Always', 'IfNotPresent', 'Never'),
  resources: resourceRequirements,
  securityContext: containerSecurityContext,
}

export const container: Rule = [commonContainer, probesAndHooks]

export const initContainer: Rule = [
  commonContainer,
  { restartPolicy: oneOf('Always', 'Never', 'OnFailure') },
  when(
    field => field.get('restartPolicy').is('Always'),
    probesAndHooks,
    sameRuleFor(
      'lifecycle livenessProbe readinessProbe startupProbe',
      forbidden('may not be set for init containers without restartPolicy=Always'),
    ),
  ),
]
