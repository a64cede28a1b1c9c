import { useMemo } from 'react'
import { amountText, shareText } from '#renderer/components/charts/amounts.ts'
import { drawnFigure, levelOf } from '#renderer/components/charts/figure.ts'
import { ShareBar, type ShareBarProps } from '#renderer/components/charts/ShareBar.tsx'
import { useLooked } from '#renderer/components/charts/useLooked.ts'
import { type LocalRow, LocalTable } from '#renderer/components/table/index.ts'
import { Section } from '#renderer/components/ui/index.ts'
import { useSettings } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import type { NodeUsage, ObjectUsage, PodUsage } from '#shared/ipc/index.ts'
import objectStyles from '../../Object.module.css'
import { useSubject } from '../../subject.ts'
import { podColumns, podFigures } from './podColumns.ts'
import styles from './Usage.module.css'

/** The node's allocated resources and its Pods. */
export function NodeSections() {
  const { context, ref } = useSubject()
  const { value } = useLooked('usage.object', { context, ref, labelSelector: '' })
  if (value === null) return null
  return (
    <>
      {value.node !== null && (
        <Section title="Allocated resources">
          <NodeBars node={value.node} />
        </Section>
      )}
      <Section title="Pods" aside={value.podsInAll.toLocaleString()}>
        <PodTable usage={value} />
      </Section>
    </>
  )
}

interface BarLine extends ShareBarProps {
  readonly name: string
  readonly text: string
}

function NodeBars({ node }: { readonly node: NodeUsage }) {
  const { pods } = node.allocatable
  return (
    <div className={styles.room}>
      <Bars title={roomText(node, 'cpu', 'CPU')} lines={linesOf(node, 'cpu')} />
      <Bars title={roomText(node, 'memory', 'Memory')} lines={linesOf(node, 'memory')} />
      {pods !== null && (
        <Bars
          title={`Pods: ${pods} allocatable`}
          lines={[
            {
              name: 'running',
              text: `${node.pods} · ${shareText(node.pods, pods)}`,
              share: node.pods / pods,
              look: levelOf(node.pods / pods),
            },
          ]}
        />
      )}
    </div>
  )
}

function Bars({ title, lines }: { readonly title: string; readonly lines: readonly BarLine[] }) {
  return (
    <div>
      <h3 className={styles.resource}>{title}</h3>
      <dl className={styles.bars}>
        {lines.map(({ name, text, share, look }) => (
          <div key={name} className={styles.barLine}>
            <dt>{name}</dt>
            <dd>
              <ShareBar share={share} look={look} />
              <span className={styles.amount}>{text}</span>
            </dd>
          </div>
        ))}
      </dl>
    </div>
  )
}

function roomText(node: NodeUsage, unit: 'cpu' | 'memory', name: string): string {
  const { capacity, allocatable } = node
  const [has, room] = [capacity[unit], allocatable[unit]]
  if (has === null || room === null) return name
  return `${name}: ${amountText(unit, room)} allocatable, ${amountText(unit, has)} capacity`
}

function linesOf(node: NodeUsage, unit: 'cpu' | 'memory'): readonly BarLine[] {
  const room = node.allocatable[unit]
  const { used, requests, limits } = node[unit]
  const line = (name: string, value: number | null, isUse: boolean): BarLine => {
    const share = value === null || room === null || room === 0 ? null : value / room
    const level = isUse ? levelOf(share ?? 0) : (share ?? 0) > 1 ? 'warning' : 'promised'
    const percent = value === null || room === null ? '' : ` · ${shareText(value, room)}`
    return {
      name,
      text: value === null ? 'unknown' : value === 0 ? 'none' : `${amountText(unit, value)}${percent}`,
      share,
      look: level,
    }
  }
  return [line('used', used, true), line('requested', requests, false), line('limits', limits, false)]
}

const pods = { group: '', version: 'v1', resource: 'pods' }
const mostInSight = 14
const bySize = { column: 'Memory', descending: true }

function PodTable({ usage }: { readonly usage: ObjectUsage }) {
  const { context } = useSubject()
  const rowHeight = useSettings()?.density === 'comfortable' ? 32 : 26
  const rows = useMemo(() => usage.podList.map(rowOf), [usage.podList])
  if (usage.pods.state === 'unreadable')
    return <p className={objectStyles.hint}>{usage.pods.error?.message ?? 'Could not list Pods.'}</p>
  if (rows.length === 0)
    return (
      <p className={objectStyles.hint}>
        {usage.pods.state === 'loading' ? 'Loading Pods…' : 'No Pods on this node.'}
      </p>
    )
  const open = ({ namespace, name }: LocalRow) =>
    navigate(addressOf.object(context, { resource: pods, namespace, name }))
  const height = (Math.min(rows.length, mostInSight) + 1) * rowHeight + 14
  const hidden = usage.podsInAll - rows.length
  return (
    <>
      <div className={styles.podTable} style={{ height }}>
        <LocalTable
          label="Pods on the node"
          context={context}
          columns={podColumns}
          figures={podFigures}
          rows={rows}
          firstSort={bySize}
          onOpen={open}
        />
      </div>
      {hidden > 0 && (
        <p className={objectStyles.hint}>{`${hidden.toLocaleString()} more Pods are not shown.`}</p>
      )}
    </>
  )
}

function rowOf(pod: PodUsage): LocalRow {
  const { namespace, name, phase, created, cpu, memory } = pod
  const amount = (unit: 'cpu' | 'memory', value: number | null) => ({
    order: value,
    cell: {
      text: value === null ? '' : amountText(unit, value),
      share: null,
      mark: null,
      level: 'plain' as const,
      words: value === null ? 'none' : amountText(unit, value),
      path: '',
    },
  })
  const use = (unit: 'cpu' | 'memory') => ({
    order: pod[unit].used,
    cell: { ...drawnFigure(unit, pod[unit]), path: '' },
  })
  return {
    key: `${namespace}/${name}`,
    namespace,
    name,
    cells: [namespace, name, phase, created],
    figures: {
      CPU: use('cpu'),
      'CPU requested': amount('cpu', cpu.requests),
      'CPU limit': amount('cpu', cpu.limits),
      Memory: use('memory'),
      'Memory requested': amount('memory', memory.requests),
      'Memory limit': amount('memory', memory.limits),
    },
  }
}
