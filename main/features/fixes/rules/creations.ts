/** Drafts an object that is referenced but does not exist. */

import { toLink } from '#main/cluster/diagnosis/index.ts'
import { type Link, linkByName } from '#main/cluster/model/index.ts'
import { kinds, longRunningWorkloads, podPorts, podSpecOf } from '#shared/kinds/index.ts'
import {
  apiVersionOf,
  at,
  type Fields,
  type KubeObject,
  listAt,
  numberAt,
  parseApiVersion,
  stringMapAt,
  textAt,
} from '#shared/kube/index.ts'
import { isServiceReference } from './ports.ts'
import { type FixContext, mapMappings, type Proposal } from './proposal.ts'
import { listRequiredKeys } from './references.ts'

interface Draft extends Pick<Proposal, 'needsInput' | 'caveat'> {
  readonly fields: Fields
}

const maxParameters = 3

export function proposeCreations(context: FixContext): readonly Proposal[] {
  const { model, problem } = context
  if (problem.code === 'parameter-missing') return proposeParameters(context)
  if (problem.responsibleObject.ref !== null) return []
  const link = toLink(model, problem.responsibleObject)
  const draft = draftObject(context, link)
  return draft === null ? [] : toProposals(context, link, `Create ${link.kind.kind}`, draft)
}

function toProposals(
  { model }: FixContext,
  link: Link,
  label: string,
  { fields, ...options }: Draft,
): readonly Proposal[] {
  const {
    kind: { group, kind },
    namespace,
    name,
  } = link
  const info = model.findKind(group, kind)
  if (info === null || model.find(link).resources.length > 0) return []
  const parent = namespace === '' ? null : linkByName(model, kinds.namespace, '', namespace)
  // A snapshot often has the objects of a namespace without the Namespace itself.
  if (parent && !model.sources.servedApis.mayLackCrds && model.isMissing(parent)) return []
  if (parent && model.find(parent).resources[0]?.symptom?.type === 'deleting') return []
  const after: KubeObject = {
    apiVersion: apiVersionOf(info),
    kind,
    metadata: { name, ...(namespace && { namespace }) },
    ...fields,
  }
  const title = namespace === '' ? `Create ${kind} ${name}` : `Create ${kind} ${name} in ${namespace}`
  return [{ label, title, change: { before: null, after }, ...options }]
}

function toEmptyValues(keys: readonly string[]): Fields {
  return Object.fromEntries(keys.map(key => [key, '']))
}

function draftObject(context: FixContext, link: Link): Draft | null {
  const values = toEmptyValues(listRequiredKeys(context.objects, link))
  switch (link.kind.key) {
    case '/ServiceAccount':
      return {
        fields: {},
        caveat: 'The ServiceAccount may also need role bindings, pull Secrets or annotations.',
      }
    case '/ConfigMap':
      return { fields: { data: values }, needsInput: true }
    case '/Secret':
      return { fields: { stringData: values }, needsInput: true }
    case '/PersistentVolumeClaim':
      return {
        fields: { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '' } } } },
        needsInput: true,
      }
    case 'scheduling.k8s.io/PriorityClass':
      return { fields: { value: 0 }, needsInput: true }
    case '/Service':
      return draftService(context, link)
    default:
      return null
  }
}

/** Like `kubectl expose`, for a workload that has the Service's name and one port. */
function draftService({ model, objects }: FixContext, link: Link): Draft | null {
  const [workload] = longRunningWorkloads.flatMap(
    kind => model.readObject(linkByName(model, kind, link.namespace, link.name)) ?? [],
  )
  const selector = stringMapAt(workload, 'spec', 'selector', 'matchLabels')
  const [target, otherTarget] = workload ? podPorts(podSpecOf(workload)) : []
  if (selector === null || target === undefined) return null
  const wanted: unknown[] = []
  for (const object of objects)
    mapMappings(object, (mapping, parent) => {
      if (isServiceReference(parent) && mapping.name === link.name) wanted.push(mapping)
      return mapping
    })
  const [reference] = wanted
  const name = textAt(reference, 'port', 'name') || target.name
  const port = numberAt(reference, 'port') ?? numberAt(reference, 'port', 'number') ?? target.number
  return {
    fields: {
      spec: {
        selector,
        ports: [
          {
            ...(name && { name }),
            port,
            protocol: target.protocol,
            targetPort: target.name || target.number,
          },
        ],
      },
    },
    needsInput: otherTarget !== undefined || at(workload, 'spec', 'serviceName') === link.name,
    caveat: 'Other clients may expect another port or type of Service.',
  }
}

function proposeParameters(context: FixContext): readonly Proposal[] {
  const { model, objects, problem } = context
  const binding = objects.find(object => textAt(object, 'spec', 'paramRef', 'name') !== '')
  const policy = objects.find(
    object =>
      at(object, 'spec', 'paramKind') && object.metadata.name === textAt(binding, 'spec', 'policyName'),
  )
  if (policy === undefined) return []
  const { group } = parseApiVersion(textAt(policy, 'spec', 'paramKind', 'apiVersion'))
  const kind = { group, kind: textAt(policy, 'spec', 'paramKind', 'kind') }
  const expressions = ['matchConditions', 'variables', 'validations']
    .flatMap(field => listAt(policy, 'spec', field))
    .map(item => textAt(item, 'expression'))
  const reads = [
    ...expressions.join('\n').matchAll(/\bparams\.\??(data|spec)(?:\.\??(\w+)\b(?!\()|\[\??['"]([^'"]+))/g),
  ]
  const sections = [...Map.groupBy(reads, ([, section]) => section)]
  const fields = Object.fromEntries(
    sections.map(([section, items]) => [
      section,
      toEmptyValues(items.map(([, , field, key]) => field ?? key ?? '')),
    ]),
  )
  const fixed = textAt(binding, 'spec', 'paramRef', 'namespace')
  const isPerNamespace = fixed === '' && model.findKind(group, kind.kind)?.namespaced
  const namespaces = isPerNamespace ? (problem.namespaces ?? []).filter(Boolean) : [fixed]
  return namespaces
    .slice(0, maxParameters)
    .map(namespace => linkByName(model, kind, namespace, textAt(binding, 'spec', 'paramRef', 'name')))
    .flatMap(link => toProposals(context, link, 'Create parameter', { fields, needsInput: true }))
}
