/** Collects the facts that each view and command reports, and finds contradictions. */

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
const dependencies = [...configurations, apiService, databaseCrd].map(idOf)
const policies = [replicaLimit, costCenter].map(({ policy }) => policy.metadata.name)
const releaseId = idOf({ kind: 'HelmRelease', ...release })

const failing = (id: string, isFailing: boolean): Statement => [`is ${id} failing`, isFailing]
/** A quota that denies as intended causes a problem, but has no cause of its own. */
const cause = (object: ObjectName, title = 'none'): Statement => [
  `cause of ${idOf(object)}`,
  object.kind === 'ResourceQuota' ? 'none' : title,
]

function health(object: KubeObject | ObjectName, state: string | null | undefined): readonly Statement[] {
  // A view that shows no health state is not compared.
  if (!state || state === 'none') return []
  const id = idOf(object)
  const statement: Statement = [`health of ${id}`, state]
  const isVerdict = dependencies.includes(id) && (state === 'healthy' || state === 'degraded')
  return isVerdict ? [statement, failing(id, state === 'degraded')] : [statement]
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
    ...[...dependencies, releaseId].map(id => failing(id, chains.map(idOf).includes(id))),
    ...policies.map(name =>
      failing(
        `policy ${name}`,
        chains.some(entry => entry.name === name),
      ),
    ),
    ...problems.flatMap(({ responsible, affected, title }) =>
      [responsible, ...affected].map(entry => cause(entry, title)),
    ),
  ]
}

const mapStatements = ({ groups }: ResourceMap): readonly Statement[] =>
  groups
    .flatMap(({ nodes }) => nodes)
    .flatMap(node =>
      node.type === 'object' && node.object
        ? [...health(node.object, node.health.state), cause(node.object, node.cause?.title)]
        : [],
    )

const severeFindings = (findings: readonly { key: string; severity: string }[]): Statement => [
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
      return object ? health(object, healthOf(object).state) : []
    },
    [`${subject.kind} list`]: async () => {
      using list = open('tables.view', tableViewParams(context, ref.resource))
      const { rows } = await list.loaded()
      return rows.flatMap(row => (row.health ? health({ ...row, kind: subject.kind }, row.health.state) : []))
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
      return (await releases.loaded()).revisions.map(({ failure }) => failing(releaseId, failure !== null))
    },
    ...admissionViews({ context, open }),
  }
}

function admissionViews({ context, open }: Pick<Session, 'context' | 'open'>): Sources {
  return {
    'Webhooks and Findings': async () => {
      using inventory = open('admission.webhooks', { context })
      using findings = open('admission.findings', { context })
      const [{ webhooks }, view] = await Promise.all([inventory.loaded(), findings.loaded()])
      const failed = webhooks.filter(({ id }) =>
        view.webhooks.some(entry => entry.id === id && entry.status === 'failing'),
      )
      return [
        severeFindings(view.findings),
        ...configurations.map(entry =>
          failing(
            idOf(entry),
            failed.some(({ ref }) => ref.name === entry.metadata.name),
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
        failing(`policy ${entry.name}`, getPolicyStatus(entry).tone === 'bad'),
      )
    },
    backends: async () => {
      using stream = open('admission.backends', { context })
      using findings = open('admission.findings', { context })
      const calls = (await findings.loaded()).findings.filter(({ id }) => id === 'webhook-failing')
      return (await stream.loaded()).backends.map(({ type, ref, problems, unavailable }) =>
        failing(
          idOf(type === 'APIService' ? apiService : databaseCrd),
          unavailable !== null ||
            problems.some(({ severity }) => severity === 'high') ||
            calls.some(({ objects }) => objects[0]?.ref.name === ref.name),
        ),
      )
    },
  }
}

interface Item {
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
  const json = async (command: string) => JSON.parse((await run(`${command} -o json`.split(' '))) || '{}')
  const subjectSources = ({ kind, metadata: { name, namespace = 'default' } }: KubeObject): Sources => ({
    [`gatehouse tree ${name}`]: async () => {
      const nodes: Item[] = (await json(`tree ${kind}/${name} -n ${namespace}`)).nodes ?? []
      return nodes
        .filter(({ exists }) => exists)
        .flatMap(node => [...health(node.object, node.health), cause(node.object, node.cause?.title)])
    },
  })
  return {
    ...Object.assign({}, ...subjects.map(subjectSources)),
    'gatehouse health': async () =>
      (await json('health -A')).items.flatMap((item: Item) => health(item.object, item.health)),
    'gatehouse why': async () => {
      const { causes } = JSON.parse(
        await run(['why', 'failed calling webhook "inject.example.com": EOF', '-o=json']),
      )
      return [failing(idOf(injectorWebhook), causes[0].problems.length > 0)]
    },
    'gatehouse findings': async () => [severeFindings((await json('findings')).findings)],
    'gatehouse problems': async () =>
      problemStatements(
        (await json('problems')).problems.map((entry: Record<string, unknown>) => ({
          ...entry,
          responsible: entry.cause,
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
