/** Builds the binding graph of a policy. Node IDs have the form `<type> <binding ID>`. */

import { Folder, Layers, Link, ScrollText } from 'lucide-react'
import type { GraphEdge, GraphGroup, GraphNode, GraphStatus } from '#renderer/components/graph/model.ts'
import { type EntryFinding, toneOfFinding } from '#shared/admission/findings/types.ts'
import { describeResources, describeRules, formatNameList } from '#shared/admission/model/format.ts'
import { escapeHidden } from '#shared/kube/index.ts'
import { createNamespaceResolver, describeCondition } from '#shared/policy/catalog/coverage.ts'
import type { CatalogBinding, CatalogPolicy, PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import type { Violations } from './violations.ts'

const neutralStatus = (text: string): GraphStatus => ({ text, tone: null })

function getProblemStatus([worst]: readonly EntryFinding[], fallbackText: string): GraphStatus {
  return worst === undefined ? neutralStatus(fallbackText) : { text: worst.label, tone: toneOfFinding(worst) }
}

export function formatBindingScope({ namespaces }: CatalogBinding): string {
  if (namespaces === null) return 'Cluster-scoped'
  return [...new Set(namespaces.map(describeCondition))].join(', ') || 'All namespaces'
}

export function buildBindingGraph(
  policy: CatalogPolicy,
  namespaces: PolicyCatalog['namespaces'],
  violations: Violations | null,
): GraphGroup {
  const resolveNamespaces = createNamespaceResolver(namespaces)
  const isMissing = policy.ref === null && policy.resourceRules.length === 0
  const nodes: GraphNode[] = [
    {
      id: 'policy',
      icon: ScrollText,
      caption: 'Policy',
      title: policy.name,
      status: getProblemStatus(
        policy.problems,
        isMissing ? 'Not available' : describeRules(policy.resourceRules),
      ),
      shape: isMissing ? 'dashed' : undefined,
    },
  ]
  const edges: GraphEdge[] = []
  const addNode = (from: string, node: GraphNode): string => {
    nodes.push({
      ...node,
      title: escapeHidden(node.title),
      status: { ...node.status, text: escapeHidden(node.status.text) },
    })
    edges.push({ from, to: node.id, label: '', isDashed: false, isFailing: node.status.tone === 'bad' })
    return node.id
  }
  for (const binding of policy.bindings) {
    const { id, name, caption, actions, parameter } = binding
    const bindingNodeId = addNode('policy', {
      id: `binding ${id}`,
      icon: Link,
      caption: `${caption} · ${actions.join(', ')}`,
      title: name,
      status: getProblemStatus(binding.problems, parameter === null ? '' : `Parameter: ${parameter.name}`),
    })
    if (isMissing) continue
    const namespaceNames = resolveNamespaces(binding)
    const scopeNodeId = addNode(bindingNodeId, {
      id: `scope ${id}`,
      icon: Folder,
      caption: 'Namespaces',
      title: formatBindingScope(binding),
      status: getScopeStatus(binding, namespaceNames),
    })
    addNode(scopeNodeId, {
      id: `objects ${id}`,
      icon: Layers,
      caption: 'Objects',
      title: describeResources(
        binding.resourceRules.length > 0 ? binding.resourceRules : policy.resourceRules,
      ),
      status: getViolationStatus(binding, violations),
    })
  }
  return { id: 'graph', header: null, isExpanded: true, nodes, edges }
}

function getScopeStatus({ namespaces }: CatalogBinding, names: readonly string[] | null): GraphStatus {
  if (namespaces === null) return neutralStatus('No namespace')
  if (names === null) return { text: 'Unknown', tone: 'unknown' }
  if (names.length > 2) return neutralStatus(pluralize(names.length, 'namespace'))
  return neutralStatus(formatNameList(names) || 'None')
}

function getViolationStatus({ name }: CatalogBinding, violations: Violations | null): GraphStatus {
  if (violations === null) return neutralStatus('Not audited')
  const groups = violations.groups.filter(({ binding }) => binding === undefined || binding === name)
  const count = groups.reduce((sum, group) => sum + group.count, 0)
  if (count > 0) return { text: pluralize(count, 'violation'), tone: 'warning' }
  if (!violations.isAudited) return neutralStatus('Not audited')
  return violations.isPartial ? { text: 'Partly audited', tone: 'unknown' } : neutralStatus('No violations')
}
