import type { Field } from './field.ts'
import { matching, relativePath } from './formats.ts'
import { between, type Check, each, oneOf, type Rule, required, sameRuleFor, unique, when } from './rules.ts'

const unixId = between(0, 2 ** 31 - 1)
const isLocalhost = (profile: Field): boolean => profile.get('type').is('Localhost')

const profileRule = (name: string, field: string, localhostProfile: Rule): Rule => [
  {
    type: required(
      oneOf('Localhost', 'RuntimeDefault', 'Unconfined'),
      `type is required when ${field} is set`,
    ),
  },
  when(
    isLocalhost,
    parent =>
      !parent.has('localhostProfile') &&
      parent.get('localhostProfile').required(`must be set when ${name} type is Localhost`),
    { localhostProfile: path => path.invalid(`can only be set when ${name} type is Localhost`) },
  ),
  when(isLocalhost, { localhostProfile }),
]

const commonRules: Rule = {
  ...sameRuleFor('runAsUser runAsGroup', unixId),
  seccompProfile: profileRule('seccomp', 'seccompProfile', relativePath),
  appArmorProfile: profileRule('AppArmor', 'appArmorProfile', []),
}

const validateEscalation: Check = context =>
  context.get('allowPrivilegeEscalation').is(false) && [
    context.get('privileged').is(true) &&
      context.invalid('cannot set `allowPrivilegeEscalation` to false and `privileged` to true'),
    context.get('capabilities.add').items.some(name => name.is('CAP_SYS_ADMIN')) &&
      context.invalid('cannot set `allowPrivilegeEscalation` to false and `capabilities.Add` CAP_SYS_ADMIN'),
  ]

export const containerSecurityContext: Rule = [commonRules, validateEscalation]

const sysctlName = matching(
  /^[a-z0-9]([-_a-z0-9]*[a-z0-9])?([./][a-z0-9]([-_a-z0-9]*[a-z0-9])?)*$/,
  'must have at most 253 characters and match regex ^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$',
)

export const podSecurityContext: Rule = [
  { fsGroup: unixId },
  commonRules,
  {
    supplementalGroups: each(unixId),
    sysctls: [each({ name: required(sysctlName) }), unique('name')],
    fsGroupChangePolicy: oneOf('Always', 'OnRootMismatch'),
  },
]
