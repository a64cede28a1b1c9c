import { Age, Chip, Section, useAge } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { at, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import objectStyles from '../../Object.module.css'
import { useSubject } from '../../subject.ts'

const leases = { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' }
const leaseNamespace = 'kube-node-lease'
/** The kubelet's default lease duration. */
const usualDuration = 40

/** Shows when the node last renewed its Lease and last reported its status. */
export function NodeHeartbeat() {
  const { context, ref, object } = useSubject()
  const lease = useStream('objects.watch', {
    context,
    ref: { resource: leases, namespace: leaseNamespace, name: ref.name },
  })
  const spec = at(lease.value?.object, 'spec')
  const renewed = Date.parse(textAt(spec, 'renewTime'))
  const duration = numberAt(spec, 'leaseDurationSeconds') ?? usualDuration
  const ready = listAt(object, 'status', 'conditions').find(each => textAt(each, 'type') === 'Ready')
  const told = Date.parse(textAt(ready, 'lastHeartbeatTime'))
  const failure = lease.value?.status.phase === 'failed' ? lease.value.status.error : lease.error
  return (
    <Section title="Heartbeat">
      <p className={objectStyles.hint}>
        {Number.isNaN(renewed) ? (
          (failure?.message ?? 'The node has no Lease.')
        ) : (
          <>
            Lease renewed <Age since={renewed} /> ago (duration {duration} s).{' '}
            <LateChip since={renewed} seconds={duration} />
          </>
        )}
      </p>
      {!Number.isNaN(told) && (
        <p className={objectStyles.hint}>
          Node status was last reported <Age since={told} /> ago.
        </p>
      )}
    </Section>
  )
}

function LateChip({ since, seconds }: { readonly since: number; readonly seconds: number }) {
  // Re-render as time passes.
  useAge(since)
  if (Date.now() - since < seconds * 1000) return null
  return <Chip meaning="bad">overdue</Chip>
}
