/** Summaries of APIServices, ResourceClaims and policy reports. */
import { kinds } from '#shared/kinds/index.ts'
import { at, fieldsOf, isSet, type KubeObject, listAt, parseApiVersion, textAt } from '#shared/kube/index.ts'
import { formatInline } from './generic.ts'
import {
  chipPart,
  codePart,
  type FieldPart,
  linkPart,
  optionalLink,
  type Summary,
  scalarPart,
  scalarText,
  textPart,
  toFields,
} from './summaryFields.ts'

export function summarizeApiService({ spec }: KubeObject): Summary {
  return {
    fields: toFields({
      API: codePart([textAt(spec, 'group'), textAt(spec, 'version')].filter(Boolean).join('/')),
      'Served by': textPart(
        isSet(spec, 'service') ? 'An aggregated API server' : 'The Kubernetes API server',
      ),
      'Group priority': scalarPart(at(spec, 'groupPriorityMinimum')),
      'Version priority': scalarPart(at(spec, 'versionPriority')),
    }),
    tables: [],
  }
}

export function summarizeResourceClaim({ metadata, spec, status }: KubeObject): Summary {
  const deviceClass = { group: 'resource.k8s.io', kind: 'DeviceClass' }
  const requests = listAt(spec, 'devices', 'requests').flatMap(request => {
    const alternatives = listAt(request, 'firstAvailable')
    // In v1beta1, the fields of `exactly` are in the request itself.
    return (alternatives.length > 0 ? alternatives : [at(request, 'exactly') ?? request]).map(subrequest => [
      [
        codePart(
          alternatives.length > 0
            ? `${textAt(request, 'name')}/${textAt(subrequest, 'name')}`
            : textAt(request, 'name'),
        ),
      ],
      [linkPart(deviceClass, '', textAt(subrequest, 'deviceClassName'))],
      [
        textPart(
          textAt(subrequest, 'allocationMode') === 'All' ? 'All' : scalarText(at(subrequest, 'count') ?? 1),
        ),
      ],
      listAt(subrequest, 'selectors').map(selector => codePart(textAt(selector, 'cel', 'expression'))),
    ])
  })
  const devices = listAt(status, 'allocation', 'devices', 'results').map(result =>
    ['device', 'driver', 'pool', 'request'].map(field => [codePart(textAt(result, field))]),
  )
  const consumers = listAt(status, 'reservedFor').map(consumer =>
    textAt(consumer, 'resource') === 'pods'
      ? linkPart(kinds.pod, metadata.namespace ?? '', textAt(consumer, 'name'))
      : codePart(`${textAt(consumer, 'resource')}/${textAt(consumer, 'name')}`),
  )
  return {
    fields: toFields({
      Allocation: textPart(isSet(status, 'allocation') ? 'Allocated' : 'Not allocated'),
      Nodes: listAt(status, 'allocation', 'nodeSelector', 'nodeSelectorTerms').flatMap(
        describeNodeSelectorTerm,
      ),
      'Reserved for': consumers,
    }),
    tables: [
      { title: 'Devices', columns: ['Device', 'Driver', 'Pool', 'Request'], rows: devices },
      { title: 'Requests', columns: ['Name', 'DeviceClass', 'Count', 'Selectors'], rows: requests },
    ],
  }
}

function describeNodeSelectorTerm(term: unknown): readonly (FieldPart | null)[] {
  const [field] = listAt(term, 'matchFields')
  return textAt(field, 'key') === 'metadata.name' && textAt(field, 'operator') === 'In'
    ? listAt(field, 'values').map(name => optionalLink(kinds.node, '', textAt(name)))
    : [codePart(formatInline(term))]
}

const resultTones = { fail: 'bad', error: 'bad', warn: 'warning', pass: 'good', skip: null } as const

export function summarizePolicyReport(report: KubeObject): Summary {
  const describeObjectRef = (reference: unknown): readonly FieldPart[] => {
    const kind = {
      group: parseApiVersion(textAt(reference, 'apiVersion')).group,
      kind: textAt(reference, 'kind'),
    }
    return [textPart(kind.kind), linkPart(kind, textAt(reference, 'namespace'), textAt(reference, 'name'))]
  }
  const tones = new Map(Object.entries(resultTones))
  const order = [...tones.keys()]
  const rank = (result: unknown): number => order.indexOf(textAt(result, 'result'))
  const rows = listAt(report, 'results')
    .toSorted((a, b) => rank(a) - rank(b))
    .map(result => [
      [chipPart(textAt(result, 'result'), tones.get(textAt(result, 'result')))],
      [codePart(textAt(result, 'policy'))],
      textAt(result, 'rule') === '' ? [] : [codePart(textAt(result, 'rule'))],
      listAt(result, 'resources').flatMap(describeObjectRef),
      [textPart(textAt(result, 'message'))],
    ])
  const counts = Object.entries(fieldsOf(report.summary)).filter(([, count]) => Boolean(count))
  return {
    fields: toFields({
      Object: isSet(report, 'scope') ? describeObjectRef(report.scope) : [],
      Totals: counts.map(([result, count]) => chipPart(`${scalarText(count)} ${result}`, tones.get(result))),
    }),
    tables: [{ title: 'Results', columns: ['Result', 'Policy', 'Rule', 'Object', 'Message'], rows }],
  }
}
