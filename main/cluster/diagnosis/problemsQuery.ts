import type { ApiClient } from '#main/cluster/api/index.ts'
import { listObjects } from '#main/cluster/api/index.ts'
import {
  combineLoadStatus,
  commonKinds,
  type GraphResource,
  internKind,
  type Kind,
  type Scope,
} from '#main/cluster/model/index.ts'
import { backgroundSlicer } from '#main/cluster/watch/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { mapSteps, once } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ClusterProblems, LoadStatus } from '#shared/ipc/index.ts'
import { isBuiltInGroup, kinds } from '#shared/kinds/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { completeChain } from './rules/chains.ts'
import { listProblems } from './rules/problems.ts'
import type { DiagnosisQuery } from './watchDiagnosis.ts'

export interface ProblemOptions {
  readonly isBackground: boolean
  readonly listAll?: boolean | undefined
}

const problemKinds: readonly Kind[] = [
  ...commonKinds.filter(({ kind }) => kind !== 'NetworkPolicy'),
  kinds.event,
  kinds.namespace,
  { group: 'apiregistration.k8s.io', kind: 'APIService' },
].map(internKind)

/** Above this Pod count, workloads are checked only while a view shows the result. */
const maxBackgroundPods = 5000
const pausedNotice: LoadStatus['unreadable'] = [
  {
    kind: 'Workloads',
    error: {
      kind: 'invalid',
      reason: 'LimitExceeded',
      message: 'Open Overview to check the workloads of this large cluster.',
    },
  },
]

/** The problem list of a whole cluster. */
export function createProblemsQuery(
  api: ApiClient,
  { isBackground, listAll = false }: ProblemOptions,
): DiagnosisQuery<ClusterProblems> {
  const getScope = once(async (): Promise<Scope | null> => {
    const isPaused = isBackground && (await countPods(api)) > maxBackgroundPods
    return isPaused ? null : { kinds: problemKinds, namespace: '' }
  })
  return {
    getScope,
    async compute(diagnosis) {
      const isPaused = diagnosis.model.scope === null
      const { reports } = diagnosis.evidence
      const { problems, total } = await backgroundSlicer.run(
        listProblems(diagnosis, isPaused ? [] : diagnosis.candidates, listAll),
      )
      return {
        ...combineLoadStatus([
          ...reports,
          { unreadable: isPaused ? pausedNotice : noteAbsentStatuses(diagnosis.candidates) },
        ]),
        problems: await backgroundSlicer.run(
          mapSteps(problems, problem => completeChain(diagnosis.model, problem)),
        ),
        total,
        riskCount: reports.reduce((sum, { riskCount = 0 }) => sum + riskCount, 0),
        isPaused,
      }
    },
  }
}

function noteAbsentStatuses(candidates: ReadonlySet<GraphResource>): LoadStatus['unreadable'] {
  // Other custom resources, such as policies, are checked by their spec.
  const resources = [...candidates].filter(
    ({ symptom, kind, delivery }) =>
      symptom?.type === 'noStatus' && (delivery !== undefined || isBuiltInGroup(kind.group)),
  )
  if (resources.length === 0) return []
  const kindNames = formatNameList([...new Set(resources.map(({ kind }) => kind.kind))].sort())
  const message = `Health was not checked for ${pluralize(resources.length, 'object')} with no status (${kindNames}).`
  return [{ kind: 'Status', error: { kind: 'invalid', reason: 'NoStatus', message } }]
}

/** Returns 0 if the request fails. The Pod watch reports the same error. */
async function countPods({ session }: ApiClient): Promise<number> {
  const pods = { group: '', version: 'v1', resource: 'pods' }
  const options = { limit: 1, metadataOnly: true, purpose: 'list pods' }
  return listObjects(session, pods, options).then(
    ({ items, remaining }) => items.length + (remaining ?? 0),
    error => (isAppError(error) ? 0 : Promise.reject(error)),
  )
}
