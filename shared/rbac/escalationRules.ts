/** The ways in which one subject can gain the permissions of another. */
import type { Binding } from './model.ts'
import { type AccessRequest, type RbacSubject, accessRequest as request } from './subjects.ts'

/** A running Pod, or a Secret of type `kubernetes.io/service-account-token`. */
export interface ServiceAccountUsage {
  readonly namespace: string
  readonly name: string
  readonly serviceAccount: string
}

export interface EscalationContext {
  /** The bindings of the subject that escalates, cluster-wide and in the target's namespace. */
  readonly bindings: readonly Binding[]
  /** The namespaces in which the subject may be able to impersonate. */
  readonly impersonationNamespaces: readonly string[]
  /** The ClusterRoles that allow everything. */
  readonly adminRoles: readonly string[]
  /** The Pods and token Secrets of the target. A single entry without a name if they are unknown. */
  readonly pods: readonly ServiceAccountUsage[]
  readonly tokens: readonly ServiceAccountUsage[]
  /** True if the target is a cluster administrator without further steps. */
  readonly isAdmin: boolean
  /** The verbs that allow exec and attach. */
  readonly execVerbs: readonly string[]
}

/** Alternative sets of permissions. A subject needs every permission in any one set. */
type Alternatives = readonly (readonly AccessRequest[])[]

export interface EscalationRule {
  readonly id: string
  /** Completes "The subject can …". */
  readonly summary: string
  /** The verbs and resources that this escalation can involve. Roles that grant none of them are skipped. */
  readonly uses: { readonly verbs: readonly string[]; readonly resources: readonly string[] }
  /**
   * Returns the permission sets that allow escalating to `target`. The target `system:masters` means becoming
   * a cluster administrator.
   */
  getRequirements(target: RbacSubject, context: EscalationContext): Alternatives
}

const rbac = (resource: string): string => `${resource}.rbac.authorization.k8s.io`
const admission = (resource: string): string => `${resource}.admissionregistration.k8s.io`
const csrResource = 'certificatesigningrequests.certificates.k8s.io'
const readVerbs = ['get', 'list', 'watch']
const writeVerbs = ['create', 'update', 'patch']
const execResources = ['pods/exec', 'pods/attach']
const workloadResources = [
  'replicationcontrollers',
  'deployments.apps',
  'daemonsets.apps',
  'statefulsets.apps',
  'replicasets.apps',
  'jobs.batch',
  'cronjobs.batch',
]

const pluralOf = (resource: string): string => resource.split('.')[0] ?? ''

const isMastersGroup = ({ kind, name }: RbacSubject): boolean => kind === 'Group' && name === 'system:masters'

const forServiceAccounts =
  (getRequirements: EscalationRule['getRequirements']): EscalationRule['getRequirements'] =>
  (target, context) =>
    target.kind === 'ServiceAccount' ? getRequirements(target, context) : []

/**
 * For escalations that take over a whole scope: the cluster if the target is `system:masters`, or the
 * namespace if it is a ServiceAccount.
 */
const forTargetScope =
  (
    getRequirements: (namespace: string, context: EscalationContext) => Alternatives,
  ): EscalationRule['getRequirements'] =>
  (target, context) =>
    isMastersGroup(target) || target.kind === 'ServiceAccount'
      ? getRequirements(target.namespace, context)
      : []

/**
 * Returns the `resourceNames` of the subject's rules for a verb and resource, plus an empty name that
 * represents any object.
 */
function getResourceNames(
  verb: string,
  resource: string,
  { bindings }: EscalationContext,
): readonly string[] {
  const matches = (list: readonly string[], value: string): boolean =>
    list.includes(value) || list.includes('*')
  const names = new Set([''])
  for (const { rules } of bindings)
    for (const { rule } of rules ?? [])
      if (
        rule.resourceNames.length > 0 &&
        matches(rule.verbs, verb) &&
        matches(rule.resources, pluralOf(resource))
      )
        for (const name of rule.resourceNames) names.add(name)
  return [...names]
}

/** Returns the requests that can write a resource. Access to one existing object is enough. */
function getWriteRequests(
  resource: string,
  namespace: string,
  context: EscalationContext,
): readonly AccessRequest[] {
  return writeVerbs.flatMap(verb =>
    (verb === 'create' ? [''] : getResourceNames(verb, resource, context)).map(name =>
      request(verb, resource, namespace, name),
    ),
  )
}

/**
 * Returns the first object's name and those listed in the subject's `resourceNames`. RBAC treats all other
 * names the same, so they need no check.
 */
function getNamesToCheck(
  usages: readonly ServiceAccountUsage[],
  { bindings }: EscalationContext,
): readonly string[] {
  if (usages.length < 2) return usages.map(({ name }) => name)
  const listedNames = new Set(
    bindings.flatMap(({ rules }) => (rules ?? []).flatMap(({ rule }) => rule.resourceNames)),
  )
  return usages.filter(({ name }, index) => index === 0 || listedNames.has(name)).map(({ name }) => name)
}

export const escalationRules: readonly EscalationRule[] = [
  {
    id: 'bind',
    summary: 'bind any role to itself',
    uses: {
      verbs: ['bind', ...writeVerbs],
      resources: ['clusterroles', 'clusterrolebindings', 'rolebindings'],
    },
    getRequirements: forTargetScope((namespace, { adminRoles }) =>
      [...adminRoles, ...(namespace === '' ? [] : ['admin', 'edit'])].flatMap(role =>
        writeVerbs.map(verb => [
          request('bind', rbac('clusterroles'), namespace, role),
          request(verb, rbac(namespace === '' ? 'clusterrolebindings' : 'rolebindings'), namespace),
        ]),
      ),
    ),
  },
  {
    id: 'escalate',
    summary: 'add any permission to its own role',
    uses: { verbs: ['escalate'], resources: ['roles', 'clusterroles'] },
    getRequirements: forTargetScope((namespace, { bindings }) =>
      bindings
        .filter(({ ref }) => ref.namespace === namespace)
        .flatMap(({ role }) => {
          const resource = rbac(role.kind === 'Role' ? 'roles' : 'clusterroles')
          return ['update', 'patch'].map(verb =>
            ['escalate', verb].map(item => request(item, resource, role.namespace, role.name)),
          )
        }),
    ),
  },
  {
    id: 'impersonate',
    summary: 'impersonate',
    uses: { verbs: ['impersonate'], resources: ['users', 'groups', 'serviceaccounts'] },
    getRequirements({ kind, name, namespace }, context) {
      if (kind !== 'Group')
        return [[request('impersonate', kind === 'User' ? 'users' : 'serviceaccounts', namespace, name)]]
      // A group can be impersonated only together with a user.
      const users = [
        ...getResourceNames('impersonate', 'users', context).map(user =>
          request('impersonate', 'users', '', user),
        ),
        ...context.impersonationNamespaces.map(scope => request('impersonate', 'serviceaccounts', scope)),
      ]
      return users.map(user => [request('impersonate', 'groups', '', name), user])
    },
  },
  {
    id: 'impersonate-constrained',
    summary: 'create ClusterRoleBindings while impersonating',
    uses: {
      verbs: ['serviceaccount', 'user-info'].flatMap(mode => [
        `impersonate:${mode}`,
        `impersonate-on:${mode}:create`,
      ]),
      resources: ['users', 'groups', 'serviceaccounts', 'clusterrolebindings'],
    },
    getRequirements(target, context) {
      const { kind, name, namespace } = target
      if (!context.isAdmin || isMastersGroup(target)) return []
      const mode = kind === 'ServiceAccount' ? 'serviceaccount' : 'user-info'
      const impersonate = (resource: string, subject: string): AccessRequest =>
        request(`impersonate:${mode}`, `${resource}.authentication.k8s.io`, namespace, subject)
      const action = request(`impersonate-on:${mode}:create`, rbac('clusterrolebindings'))
      if (kind !== 'Group')
        return [[action, impersonate(kind === 'User' ? 'users' : 'serviceaccounts', name)]]
      return getResourceNames(`impersonate:${mode}`, 'users', context).map(user => [
        action,
        impersonate('groups', name),
        impersonate('users', user),
      ])
    },
  },
  {
    id: 'token-request',
    summary: 'request a token for',
    uses: { verbs: ['create'], resources: ['serviceaccounts/token'] },
    getRequirements: forServiceAccounts(({ namespace, name }) => [
      [request('create', 'serviceaccounts/token', namespace, name)],
    ]),
  },
  {
    id: 'token-secret',
    summary: 'read a token Secret of',
    uses: { verbs: [...readVerbs, 'create'], resources: ['secrets'] },
    getRequirements: forServiceAccounts(({ namespace }, context) =>
      readVerbs.flatMap(verb => [
        [request(verb, 'secrets', namespace), request('create', 'secrets', namespace)],
        ...getNamesToCheck(context.tokens, context).map(name => [request(verb, 'secrets', namespace, name)]),
      ]),
    ),
  },
  {
    id: 'create-pod',
    summary: 'run a Pod as',
    uses: { verbs: writeVerbs, resources: ['pods', ...workloadResources.map(pluralOf)] },
    getRequirements: forServiceAccounts(({ namespace }, context) => [
      [request('create', 'pods', namespace)],
      ...workloadResources.flatMap(resource =>
        getWriteRequests(resource, namespace, context).map(item => [item]),
      ),
    ]),
  },
  {
    id: 'enter-pod',
    summary: 'run commands in a Pod of',
    uses: {
      verbs: ['get', ...writeVerbs],
      resources: ['pods', 'pods/ephemeralcontainers', ...execResources],
    },
    getRequirements: forServiceAccounts(({ namespace }, context) =>
      getNamesToCheck(context.pods, context).flatMap(name => [
        ...context.execVerbs.flatMap(verb =>
          execResources.map(item => [request(verb, item, namespace, name)]),
        ),
        ...['update', 'patch'].flatMap(verb =>
          ['pods/ephemeralcontainers', 'pods'].map(resource => [request(verb, resource, namespace, name)]),
        ),
      ]),
    ),
  },
  {
    id: 'approve-csr',
    summary: 'issue itself a client certificate for',
    uses: {
      verbs: ['approve', ...writeVerbs],
      resources: ['signers', pluralOf(csrResource), `${pluralOf(csrResource)}/approval`],
    },
    // The API server rejects certificate requests for system:masters.
    getRequirements: target =>
      isMastersGroup(target)
        ? []
        : ['kubernetes.io/kube-apiserver-client', 'kubernetes.io/*'].flatMap(signer =>
            ['update', 'patch'].map(verb => [
              request('approve', 'signers.certificates.k8s.io', '', signer),
              request('create', csrResource),
              request(verb, `${csrResource}/approval`),
            ]),
          ),
  },
  {
    id: 'node-proxy',
    summary: 'use the kubelet API to run commands in a Pod of',
    uses: { verbs: ['create', 'get'], resources: ['nodes/proxy'] },
    getRequirements: forServiceAccounts((_, { pods }) =>
      pods.length === 0 ? [] : ['create', 'get'].map(verb => [request(verb, 'nodes/proxy')]),
    ),
  },
  {
    id: 'admission',
    summary: 'use mutating admission to inject a container into the Pods of',
    uses: {
      verbs: writeVerbs,
      resources: [
        'mutatingwebhookconfigurations',
        'mutatingadmissionpolicies',
        'mutatingadmissionpolicybindings',
      ],
    },
    getRequirements: forServiceAccounts((_, context) => [
      ...getWriteRequests(admission('mutatingwebhookconfigurations'), '', context).map(item => [item]),
      ...getWriteRequests(admission('mutatingadmissionpolicies'), '', context).flatMap(policy =>
        getWriteRequests(admission('mutatingadmissionpolicybindings'), '', context).map(binding => [
          policy,
          binding,
        ]),
      ),
    ]),
  },
]
