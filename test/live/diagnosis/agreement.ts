/** Collects what each view and command claims, and finds contradictions. */

import type { ClusterProblem, ResourceMap } from '#shared/ipc/index.ts'
import { healthOf } from '#shared/kinds/index.ts'
import { type KubeObject, type ObjectRef, parseApiVersion } from '#shared/kube/index.ts'
import { getPolicyStatus } from '#shared/policy/catalog/catalog.ts'
import { collectionPath } from '../../support/platform/api.ts'
import { release } from '../../support/platform/index.ts'
import {
  apiService,
  costCenter,
  databaseCrd,
  gatekeeperWebhook,
  ingressWebhook,
  injectorWebhook,
  replicaLimit,
} from '../../support/platform/objects.ts'
import { mapOptions, tableViewParams } from '../runningApp.ts'
import { idOf, type ObjectName } from './expectations.ts'
import type { Session } from './session.ts'

/** A topic such as `health of Pod shop/web`, and its reported value. */
export type Statement = readonly [topic: string, value: unknown]
export type Sources = Readonly<Record<string, () => Promise<readonly Statement[]>>>

const configurations = [ingressWebhook, injectorWebhook, gatekeeperWebhook]
const dependencyIds = [...configurations, apiService, databaseCrd].map(idOf)
const policyNames = [replicaLimit, costCenter].map(({ policy }) => policy.metadata.name)
const releaseId = idOf({ kind: 'HelmRelease', ...release })

const failingStatement = (id: string, isFailing: boolean): Statement => [`is ${id} failing`, isFailing]
/** A quota that denies as intended causes a problem, but has no cause of its own. */
const causeStatement = (object: ObjectName, title = 'none'): Statement => [
  `cause of ${idOf(object)}`,
  object.kind === 'ResourceQuota' ? 'none' : title,
]

function healthStatements(
  object: KubeObject | ObjectName,
  state: string | null | undefined,
): readonly Statement[] {
  // A view that shows no health state is not compared.
  if (!state || state === 'none') return []
  const id = idOf(object)
  const statement: Statement = [`health of ${id}`, state]
  const isConclusive = dependencyIds.includes(id) && (state === 'healthy' || state === 'degraded')
  return isConclusive ? [statement, failingStatement(id, state === 'degraded')] : [statement]
}

function refOf(object: KubeObject): ObjectRef {
  const resource = {
    ...parseApiVersion(object.apiVersion),
    resource: collectionPath(object).split('/').at(-1) ?? '',
  }
  return { resource, namespace: object.metadata.namespace ?? '', name: object.metadata.name }
}

export function problemStatements(problems: readonly ClusterProblem[]): readonly Statement[] {
  const chains = problems.flatMap(({ chain }) => chain)
  return [
    ['problems', problems.map(({ id, title, blocksRequests }) => [id, title, blocksRequests]).sort()],
    ...[...dependencyIds, releaseId].map(id => failingStatement(id, chains.map(idOf).includes(id))),
    ...policyNames.map(name =>
      failingStatement(
        `policy ${name}`,
        chains.some(entry => entry.name === name),
      ),
    ),
    ...problems.flatMap(({ responsibleObject, affected, title }) =>
      [responsibleObject, ...affected].map(entry => causeStatement(entry, title)),
    ),
  ]
}

const mapStatements = ({ groups }: ResourceMap): readonly Statement[] =>
  groups
    .flatMap(({ nodes }) => nodes)
    .flatMap(node =>
      node.type === 'object' && node.object
        ? [
            ...healthStatements(node.object, node.health.state),
            causeStatement(node.object, node.cause?.title),
          ]
        : [],
    )

const severeFindingsStatement = (findings: readonly { key: string; severity: string }[]): Statement => [
  'high-severity findings',
  findings
    .filter(({ severity }) => severity === 'high')
    .map(({ key }) => key)
    .sort(),
]

export function viewSources({ context, open }: Session, subjects: readonly KubeObject[]): Sources {
  const problems = (isBackground: boolean) => async () => {
    using stream = open('graph.problems', { context, isBackground })
    return problemStatements((await stream.loaded()).problems)
  }
  const subjectSources = (subject: KubeObject, ref = refOf(subject)): Sources => ({
    [`map of ${ref.name}`]: async () => {
      using map = open('graph.map', {
        context,
        scope: { type: 'object', ref, commonKindsOnly: true },
        options: mapOptions,
      })
      return mapStatements(await map.loaded())
    },
    [`page of ${ref.name}`]: async () => {
      using page = open('objects.watch', { context, ref })
      const { object } = await page.loaded()
      return object ? healthStatements(object, healthOf(object).state) : []
    },
    [`${subject.kind} list`]: async () => {
      using list = open('tables.view', tableViewParams(context, ref.resource))
      const { rows } = await list.loaded()
      return rows.flatMap(row =>
        row.health ? healthStatements({ ...row, kind: subject.kind }, row.health.state) : [],
      )
    },
  })
  return {
    ...Object.assign({}, ...subjects.map(entry => subjectSources(entry))),
    Overview: problems(false),
    badge: problems(true),
    'cluster map': async () => {
      using map = open('graph.map', {
        context,
        scope: { type: 'namespace', namespace: '' },
        options: mapOptions,
      })
      return mapStatements(await map.loaded())
    },
    releases: async () => {
      using releases = open('helm.releases', { context })
      return (await releases.loaded()).revisions.map(({ failure }) =>
        failingStatement(releaseId, failure !== null),
      )
    },
    ...admissionSources({ context, open }),
  }
}

function admissionSources({ context, open }: Pick<Session, 'context' | 'open'>): Sources {
  return {
    'Webhooks and Findings': async () => {
      using inventory = open('admission.webhooks', { context })
      using findings = open('admission.findings', { context })
      const [{ webhooks }, view] = await Promise.all([inventory.loaded(), findings.loaded()])
      const failingWebhooks = webhooks.filter(({ id }) =>
        view.webhooks.some(entry => entry.id === id && entry.status === 'failing'),
      )
      return [
        severeFindingsStatement(view.findings),
        ...configurations.map(entry =>
          failingStatement(
            idOf(entry),
            failingWebhooks.some(({ ref }) => ref.name === entry.metadata.name),
          ),
        ),
      ]
    },
    policies: async () => {
      // The catalog does not signal when its findings have loaded.
      using findings = open('admission.findings', { context })
      await findings.loaded()
      using catalog = open('admission.catalog', { context })
      return (await catalog.loaded()).policies.map(entry =>
        failingStatement(`policy ${entry.name}`, getPolicyStatus(entry).tone === 'bad'),
      )
    },
    backends: async () => {
      using stream = open('admission.backends', { context })
      using findings = open('admission.findings', { context })
      const callFailures = (await findings.loaded()).findings.filter(({ id }) => id === 'webhook-failing')
      return (await stream.loaded()).backends.map(({ type, ref, problems, unavailableReason }) =>
        failingStatement(
          idOf(type === 'APIService' ? apiService : databaseCrd),
          unavailableReason !== null ||
            problems.some(({ severity }) => severity === 'high') ||
            callFailures.some(({ objects }) => objects[0]?.ref.name === ref.name),
        ),
      )
    },
  }
}

interface CommandOutputItem {
  readonly object: ObjectName
  readonly health: string
  readonly exists?: boolean
  readonly cause?: { readonly title: string }
}

/** @param run returns a command's standard output, which is empty for an object that does not exist */
export function commandSources(
  run: (args: string[]) => Promise<string>,
  subjects: readonly KubeObject[],
): Sources {
  const runJson = async (command: string) => JSON.parse((await run(`${command} -o json`.split(' '))) || '{}')
  const subjectSources = ({ kind, metadata: { name, namespace = 'default' } }: KubeObject): Sources => ({
    [`gatehouse tree ${name}`]: async () => {
      const nodes: CommandOutputItem[] = (await runJson(`tree ${kind}/${name} -n ${namespace}`)).nodes ?? []
      return nodes
        .filter(({ exists }) => exists)
        .flatMap(node => [
          ...healthStatements(node.object, node.health),
          causeStatement(node.object, node.cause?.title),
        ])
    },
  })
  return {
    ...Object.assign({}, ...subjects.map(subjectSources)),
    'gatehouse health': async () =>
      (await runJson('health -A')).items.flatMap((item: CommandOutputItem) =>
        healthStatements(item.object, item.health),
      ),
    'gatehouse why': async () => {
      const { causes } = JSON.parse(
        await run(['why', 'failed calling webhook "inject.example.com": EOF', '-o=json']),
      )
      return [failingStatement(idOf(injectorWebhook), causes[0].problems.length > 0)]
    },
    'gatehouse findings': async () => [severeFindingsStatement((await runJson('findings')).findings)],
    'gatehouse problems': async () =>
      problemStatements(
        (await runJson('problems')).problems.map((entry: Record<string, unknown>) => ({
          ...entry,
          responsibleObject: entry.cause,
          affected: entry.affects,
        })),
      ),
  }
}

/** Reads the sources in order. Throws if two report different values for the same topic. */
export async function assertAgreement(
  sources: readonly (readonly [string, Sources[string]])[],
): Promise<void> {
  const reports = []
  for (const [source, read] of sources)
    for (const [topic, value] of await read()) reports.push({ source, topic, value: JSON.stringify(value) })
  const conflicts = [...Map.groupBy(reports, ({ topic }) => topic)].flatMap(([topic, topicReports]) => {
    const variants = [...Map.groupBy(topicReports, ({ value }) => value)].map(
      ([value, group]) => `${value} (${[...new Set(group.map(({ source }) => source))].join(', ')})`,
    )
    return variants.length > 1 ? `${topic}: ${variants.join(' or ')}` : []
  })
  if (conflicts.length > 0) throw new Error(['Views disagree.', ...conflicts].join('\n  '))
}
