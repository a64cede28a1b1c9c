import { Box, Boxes, Folder, Globe, type LucideIcon } from 'lucide-react'
import { type ReactNode, useMemo, useState } from 'react'
import { GraphView } from '#renderer/components/graph/GraphView.tsx'
import type { GraphGroup, GraphNode } from '#renderer/components/graph/model.ts'
import { EmptyState, SearchSelect } from '#renderer/components/ui/index.ts'
import type { NetworkPeers, PeerGroup } from '#shared/ipc/index.ts'
import { namespacedName } from '#shared/kube/index.ts'
import { refId } from '#shared/network/refs.ts'
import { pluralize } from '#shared/text/index.ts'
import { type NetworkTabProps, toSearchOptions } from './QueryBar.tsx'

interface PeerGraphProps extends NetworkTabProps {
  readonly focus: string // The ID of the workload or policy in the center.
  readonly isLoading: boolean
}

const icons: Readonly<Record<PeerGroup['type'], LucideIcon>> = {
  workload: Box,
  namespace: Folder,
  cluster: Boxes,
  addresses: Globe,
}
const maxPeers = 40

/** Shows a workload or policy between its allowed sources (left) and destinations (right). */
export function PeerGraph({ result, onChange, focus, isLoading }: PeerGraphProps): ReactNode {
  const [selection, setSelection] = useState<{ readonly focus: string; readonly id: string | null } | null>(
    null,
  )
  // Select the center node by default. The graph scrolls to the selection, so that node starts in view.
  const selected = selection?.focus === focus ? selection.id : 'subject'
  const peers = isLoading ? undefined : result.peers // A string is an error message.
  const groups = useMemo(() => (typeof peers === 'object' ? [buildGraphGroup(peers)] : []), [peers])
  const options = useMemo(
    () => toSearchOptions([...result.workloads, ...result.policies]),
    [result.workloads, result.policies],
  )
  const checkConnection = (id: string): void => {
    const [side, index] = id.split(' ')
    if (typeof peers !== 'object' || (side !== 'sources' && side !== 'targets')) return
    const [peer, workload] = [peers[side][Number(index)]?.representativeId, peers.workloads.map(refId)[0]]
    if (peer === undefined || workload === undefined) return
    onChange({
      focus,
      port: '',
      ...(side === 'sources' ? { from: peer, to: workload } : { from: workload, to: peer }),
    })
  }
  const placeholder =
    focus === ''
      ? 'Choose a workload or a policy to see its allowed peers.'
      : typeof peers === 'string'
        ? peers
        : 'Computing peers…'
  return (
    <GraphView
      label="Allowed peers"
      groups={groups}
      resetKey={focus}
      isLoading={isLoading}
      fileName="peers"
      toolbar={
        <SearchSelect
          label="Peers of:"
          options={options}
          value={focus}
          onChange={id => onChange({ focus: id })}
          placeholder="workload or policy"
        />
      }
      placeholder={<EmptyState title={placeholder} />}
      selected={selected}
      onSelect={id => setSelection({ focus, id })}
      onOpen={checkConnection}
    />
  )
}

function buildGraphGroup(peers: NetworkPeers): GraphGroup {
  const { workloads, sources, targets } = peers
  const buildPeerNodes = (side: 'sources' | 'targets'): readonly GraphNode[] => [
    ...peers[side].slice(0, maxPeers).map(
      ({ type, title, caption, ports, isUncertain }, index): GraphNode => ({
        id: `${side} ${index}`,
        icon: icons[type],
        caption,
        title,
        status: isUncertain ? { text: `Uncertain: ${ports}`, tone: 'unknown' } : { text: ports, tone: null },
      }),
    ),
    ...(peers[side].length > maxPeers
      ? [
          {
            id: `${side} rest`,
            icon: Boxes,
            caption: 'Not shown',
            title: pluralize(peers[side].length - maxPeers, 'more peer'),
            status: { text: 'See the matrix', tone: null },
          },
        ]
      : []),
  ]
  const [first] = workloads
  const centerNode: GraphNode = {
    id: 'subject',
    icon: workloads.length > 1 ? Boxes : Box,
    caption: workloads.length > 1 ? pluralize(workloads.length, 'selected workload') : (first?.kind ?? ''),
    title:
      workloads.length > 1
        ? workloads
            .slice(0, 5)
            .map(({ name }) => name)
            .join(', ')
        : workloads.map(namespacedName).join(),
    status: {
      text: [sources.length === 0 && 'All ingress denied', targets.length === 0 && 'All egress denied']
        .filter(Boolean)
        .join('. '),
      tone: null,
    },
    isHighlighted: true,
  }
  const edgeStyle = { label: '', isDashed: false, isFailing: false }
  const [sourceNodes, targetNodes] = [buildPeerNodes('sources'), buildPeerNodes('targets')]
  return {
    id: 'peers',
    header: null,
    isExpanded: true,
    nodes: [...sourceNodes, centerNode, ...targetNodes],
    edges: [
      ...sourceNodes.map(({ id }) => ({ ...edgeStyle, from: id, to: centerNode.id })),
      ...targetNodes.map(({ id }) => ({ ...edgeStyle, from: centerNode.id, to: id })),
    ],
  }
}
