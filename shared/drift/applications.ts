/** Assigns workloads to applications, and other differences to the upgrade that explains them. */

import { getOrCreate, type Steps } from '#shared/async/index.ts'
import { at, isEqual, listAt } from '#shared/kube/index.ts'
import { contentOf } from './part.ts'
import type { Profile } from './profile.ts'
import type { Pair, Subject } from './subject.ts'
import type { DriftApplication, DriftCategory, DriftItem, WorkloadVersion } from './types.ts'

interface Group {
  readonly application: DriftApplication
  readonly workloadIds: string[]
}

const upgradeCategories: readonly DriftCategory[] = ['crd', 'webhook', 'rbac', 'role', 'helm']
const webhookSettings = [
  'failurePolicy',
  'namespaceSelector',
  'objectSelector',
  'matchConditions',
  'clientConfig',
  'timeoutSeconds',
]
const sensitiveRule = /"(\*|secrets|pods\/exec|escalate|bind|impersonate)"/

/** Workloads are matched by kind, namespace and name, so their labels may differ between clusters. */
export function* assignApplications(
  items: readonly DriftItem[],
  profiles: readonly Profile[],
): Steps<readonly DriftItem[]> {
  const groupsByName = new Map<string, Map<string, Group>>()
  const result: DriftItem[] = []
  for (const item of items.filter(({ category }) => category === 'application')) {
    const origin = profiles.map(({ subjects }) => subjects.get(item.id)?.part.origin).find(Boolean)
    const { name, namespace } = origin ?? item.object
    const groups = getOrCreate(groupsByName, name, () => new Map<string, Group>())
    const group = getOrCreate(
      groups,
      namespace,
      (): Group => ({ application: { name, namespace }, workloadIds: [] }),
    )
    group.workloadIds.push(item.id)
    result.push({
      ...item,
      application: group.application,
      versions: profiles.map(profile => getVersion(profile, item)),
    })
    yield
  }
  for (const item of items.filter(({ category }) => category !== 'application')) {
    const group = upgradeCategories.includes(item.category)
      ? findGroup(item, profiles, groupsByName)
      : undefined
    result.push(
      group && isExplained(item, group, profiles) ? { ...item, application: group.application } : item,
    )
    yield
  }
  return result
}

function getVersion(profile: Profile, { id, object }: DriftItem): WorkloadVersion {
  const kind = { group: object.ref?.resource.group ?? '', kind: object.kind }
  const status = profile.getGap(kind, object.namespace) ? 'unknown' : 'absent'
  return profile.subjects.get(id)?.workload ?? { status, tags: [], images: [] }
}

/** The one application that the object names in every cluster that has it. */
function findGroup(
  { id, category, object }: DriftItem,
  profiles: readonly Profile[],
  groupsByName: ReadonlyMap<string, ReadonlyMap<string, Group>>,
): Group | undefined {
  const found = profiles
    .flatMap(({ subjects }) => subjects.get(id) ?? [])
    .map(({ part }) => {
      const origin = category === 'helm' ? object : part.origin
      const groups = origin && groupsByName.get(origin.name)
      if (!origin || !groups) return undefined
      return origin.namespace === '' && groups.size === 1
        ? [...groups.values()][0]
        : groups.get(origin.namespace)
    })
  return new Set(found).size === 1 ? found[0] : undefined
}

/** True if the application has another version in every cluster where the object differs. */
function isExplained(
  { id, cells }: DriftItem,
  { workloadIds }: Group,
  profiles: readonly Profile[],
): boolean {
  if (cells.every(({ state }) => state === 'same')) return false
  return cells.every(({ state, differences }, index) => {
    if (state === 'same') return true
    // A second difference is a gap, or comes from other objects, such as the labels of a namespace.
    if (state === 'unknown' || differences.length > 1) return false
    const getPair = (key: string): Pair<Subject | undefined> => [
      profiles[0]?.subjects.get(key),
      profiles[index + 1]?.subjects.get(key),
    ]
    const shared = workloadIds.map(getPair).filter(([a, b]) => a && b)
    const upgraded = shared.filter(
      ([a, b]) => !isEqual(a?.workload?.tags.toSorted(), b?.workload?.tags.toSorted()),
    )
    const pair = getPair(id)
    if (upgraded.length === 0 || hasLocalChange(pair)) return false
    const labels = pair.map(subject => subject?.part.origin?.version ?? '')
    // Without a version label, the object may belong to a workload that was not upgraded.
    if (!labels.some(Boolean)) return upgraded.length === shared.length || pair[0]?.category === 'helm'
    return (
      labels[0] !== labels[1] &&
      upgraded.some(workloads =>
        labels.every((label, side) => !pair[side] || hasVersion(workloads[side], label)),
      )
    )
  })
}

function hasVersion(subject: Subject | undefined, label: string): boolean {
  const normalize = (version: string): string => version.replace(/^v|@.*/g, '')
  const versions = [subject?.part.origin?.version ?? '', ...(subject?.workload?.tags ?? [])]
  return label !== '' && versions.map(normalize).includes(normalize(label))
}

/** Differences that are more likely an administrator's decision than part of a release. */
function hasLocalChange(pair: Pair<Subject | undefined>): boolean {
  const [expected, actual] = pair
  if (expected?.part.json === actual?.part.json) return true
  const category = (expected ?? actual)?.category
  if (category === 'crd') return false
  const [before, after] = pair.map(subject => subject && contentOf(subject.part))
  if (category === 'helm') return !isEqual(before?.values, after?.values) || before?.status !== after?.status
  if (category === 'webhook') {
    const toSettings = (webhook: unknown): unknown => webhookSettings.map(field => at(webhook, field))
    const [first, second] = [before, after].map(content => listAt(content, 'webhooks').map(toSettings))
    return !isEqual(first, second)
  }
  if ((before ?? after)?.roleRef) return true
  const [first, second] = [before, after].map(content =>
    listAt(content, 'rules').filter(rule => sensitiveRule.test(JSON.stringify(rule))),
  )
  return !isEqual(first, second)
}
