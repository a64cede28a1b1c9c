/** Reads everything that drift compares in one cluster. */

import { formatNameList } from '#shared/admission/model/format.ts'
import { readSelector, selectorMatches } from '#shared/admission/model/selectors.ts'
import { formatLevel, labelPrefix, readPolicy } from '#shared/apiserver/plugins/podSecurity/levels.ts'
import { mapSteps, type Steps } from '#shared/async/index.ts'
import type { GroupKind } from '#shared/kinds/index.ts'
import {
  type Fields,
  fieldsOf,
  identityOf,
  isEqual,
  type KubeObject,
  listAt,
  textAt,
} from '#shared/kube/index.ts'
import { toCatalogNamespace } from '#shared/policy/catalog/catalog.ts'
import { createNamespaceResolver } from '#shared/policy/catalog/coverage.ts'
import { normalizeCrd } from './crds.ts'
import { toOriginMetadata } from './origin.ts'
import { type Part, toSortedJson } from './part.ts'
import { admissionKinds, readAdmissionSubjects } from './policies.ts'
import { isUneditedDefault, listSubjects, normalizeRole, normalizeRoleBinding } from './rbac.ts'
import { crdKind, DriftReader, type DriftSource, helmKind } from './reader.ts'
import { type Pair, type Subject, subjectId } from './subject.ts'
import type { DriftInclusion } from './types.ts'
import { toImages, toWorkloadVersion, workloadKinds } from './workloads.ts'

export interface Profile {
  readonly isLoading: boolean
  /** Empty if the cluster is still connecting. */
  readonly loadingKinds: readonly string[]
  readonly serverVersion: string
  readonly subjects: ReadonlyMap<string, Subject>
  /** The labels of each namespace. */
  readonly namespaces: ReadonlyMap<string, Part>
  readonly resolveNamespaces: ReturnType<typeof createNamespaceResolver>
  /** The actions by namespace, for each list of scopes. Many policies have the same list. */
  readonly actionCache: Map<string, ReadonlyMap<string, string> | null>
  /** What could not be read. */
  readonly gaps: readonly string[]
  /** For each partial list, the namespaces that it covers. */
  readonly readIn?: readonly (readonly string[])[]
  /** Why an object of a kind may exist although it is not in `subjects`. Empty if it does not. */
  getGap(kind: GroupKind, namespace?: string): string
}

export interface ClusterPair {
  readonly profiles: Pair<Profile>
  readonly referenceName: string
}

export const namespaceKind: GroupKind = { group: '', kind: 'Namespace' }
const rbacGroup = 'rbac.authorization.k8s.io'
const rbacKinds = ['ClusterRole', 'ClusterRoleBinding'].map(kind => ({ group: rbacGroup, kind }))

/** The profile of a cluster that cannot be read at all. */
export function createUnknownProfile(reason: string, isLoading = false): Profile {
  const empty = { subjects: new Map(), namespaces: new Map(), actionCache: new Map(), serverVersion: '' }
  return {
    ...empty,
    isLoading,
    loadingKinds: [],
    resolveNamespaces: () => null,
    gaps: [reason],
    getGap: () => reason,
  }
}

export function isSameProfile(a: Profile, b: Profile): boolean {
  const toData = ({
    isLoading,
    loadingKinds,
    serverVersion,
    gaps,
    readIn,
    subjects,
    namespaces,
  }: Profile): unknown => [
    isLoading,
    loadingKinds,
    serverVersion,
    gaps,
    readIn,
    [...subjects.values()],
    [...namespaces.values()],
  ]
  return isEqual(toData(a), toData(b))
}

/** Keeps only the comparable text of a CRD, which can be a megabyte. */
export function reduceCrd(crd: KubeObject): KubeObject {
  return {
    apiVersion: `${crdKind.group}/v1`,
    kind: crdKind.kind,
    metadata: toOriginMetadata(crd),
    json: toSortedJson(normalizeCrd(crd)),
  }
}

const toReducedJson = (crd: KubeObject): string => textAt(crd, 'json')
const toReleaseContent = ({ spec }: KubeObject): Fields => fieldsOf(spec)
const toLabels = (object: KubeObject): Fields => ({ metadata: { labels: identityOf(object).labels } })

function toPodSecurityLabels(namespace: KubeObject): Fields {
  const policy = readPolicy(identityOf(namespace).labels)
  const modes = (['enforce', 'warn', 'audit'] as const).filter(
    // An explicit `privileged` overrides the cluster's default level, which cannot be read.
    mode =>
      policy[mode].level !== 'privileged' ||
      textAt(namespace, 'metadata', 'labels', labelPrefix + mode) !== '',
  )
  // The warn mode follows enforce by default.
  const listed = modes.filter(mode => mode !== 'warn' || !isEqual(policy.warn, policy.enforce))
  return Object.fromEntries(listed.map(mode => [mode, formatLevel(policy[mode]).replace(/:latest$/, '')]))
}

export function* buildProfile(source: DriftSource, include: readonly DriftInclusion[] = []): Steps<Profile> {
  const reader = new DriftReader(source)
  // Start all large lists at once, and do not compute a result for each one that arrives.
  for (const kind of [crdKind, ...admissionKinds, ...rbacKinds, helmKind]) {
    reader.list(kind)
    yield
  }
  const namespaces = reader.list(namespaceKind).items
  const workloads = include.includes('applications')
    ? workloadKinds.flatMap(kind => reader.listNamespaced({ ...kind, isReduced: true }))
    : []
  const roles = include.includes('roles')
    ? ['Role', 'RoleBinding'].flatMap(kind => reader.listNamespaced({ group: rbacGroup, kind }))
    : []
  if (reader.loadingKinds.size > 0)
    return { ...createUnknownProfile('Loading…', true), loadingKinds: [...reader.loadingKinds] }
  const subjects = [
    ...(yield* mapSteps(
      reader.list(crdKind).items,
      (crd): Subject => ({ category: 'crd', part: reader.toPart(crd, toReducedJson) }),
    )),
    ...(yield* readAdmissionSubjects(reader)),
    ...(yield* mapSteps(namespaces, (namespace): Subject => {
      const part = reader.toPart(namespace, toPodSecurityLabels)
      return { category: 'podSecurity', part, hasNoEffect: part.json === '{}' }
    })),
    ...(yield* mapSteps(reader.list(helmKind).items, (release): Subject => {
      const [part, error] = [reader.toPart(release, toReleaseContent), textAt(release, 'error')]
      if (error !== '') reader.gaps.set(error, error)
      if (release.spec === undefined && error === '') reader.loadingKinds.add(helmKind.kind)
      return {
        category: 'helm',
        part,
        ...(release.spec === undefined && { error: error || 'Loading the release…' }),
      }
    })),
    ...(yield* readRbacSubjects(reader)),
    ...(yield* mapSteps(roles, object => toRoleSubject(reader, object))),
    ...(yield* mapSteps(
      workloads,
      (object): Subject => ({
        category: 'application',
        part: reader.toPart(object, toImages),
        workload: toWorkloadVersion(object),
      }),
    )),
  ]
  const labels = yield* mapSteps(
    namespaces,
    object => [object.metadata.name, reader.toPart(object, toLabels)] as const,
  )
  return {
    isLoading: reader.loadingKinds.size > 0,
    loadingKinds: [...reader.loadingKinds],
    serverVersion: source.serverVersion,
    subjects: new Map(yield* mapSteps(subjects, subject => [subjectId(subject.part), subject] as const)),
    namespaces: new Map(labels),
    resolveNamespaces: createNamespaceResolver(namespaces.map(toCatalogNamespace)),
    actionCache: new Map(),
    gaps: [...new Set(reader.gaps.values())],
    readIn: [...reader.readIn.values()],
    getGap: (kind, namespace) => reader.getGap(kind, namespace),
  }
}

function* readRbacSubjects(reader: DriftReader): Steps<readonly Subject[]> {
  const roles = reader.list({ group: rbacGroup, kind: 'ClusterRole' }).items
  const selectors = roles.flatMap(role =>
    listAt(role, 'aggregationRule', 'clusterRoleSelectors').map(selector => ({
      role,
      selector: readSelector(selector),
    })),
  )
  const roleSubjects = yield* mapSteps(roles, (role): Subject => {
    const { labels } = identityOf(role)
    const aggregators = selectors.filter(
      entry => entry.role !== role && selectorMatches(entry.selector, labels),
    )
    return {
      category: 'rbac',
      part: reader.toPart(role, normalizeRole),
      isReleaseDefault: isUneditedDefault(role),
      effect: aggregators.map(entry => `aggregated into ${entry.role.metadata.name}`).join(', '),
      aggregation: {
        roles: aggregators.map(entry => subjectId(reader.toPart(entry.role, normalizeRole))),
        labels: reader.toPart(role, toLabels),
      },
    }
  })
  const bindings = reader.list({ group: rbacGroup, kind: 'ClusterRoleBinding' }).items
  const bindingSubjects = yield* mapSteps(
    bindings,
    (binding): Subject => ({
      category: 'rbac',
      part: reader.toPart(binding, normalizeRoleBinding),
      isReleaseDefault: isUneditedDefault(binding),
      effect: describeBinding(binding),
    }),
  )
  return [...roleSubjects, ...bindingSubjects]
}

function describeBinding(binding: KubeObject): string {
  return `binds ${formatNameList(listSubjects(binding), 2) || 'no subjects'} to ${textAt(binding, 'roleRef', 'name')}`
}

function toRoleSubject(reader: DriftReader, object: KubeObject): Subject {
  const isBinding = object.kind === 'RoleBinding'
  return {
    category: 'role',
    part: reader.toPart(object, isBinding ? normalizeRoleBinding : normalizeRole),
    isReleaseDefault:
      ['kube-system', 'kube-public'].includes(identityOf(object).namespace) && isUneditedDefault(object),
    ...(isBinding && { effect: describeBinding(object) }),
  }
}
