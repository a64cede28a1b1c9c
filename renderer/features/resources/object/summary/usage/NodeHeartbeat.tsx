import { Age, Chip, Section, useAge } from '#renderer/components/ui/index.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { at, findCondition, numberAt, textAt } from '#shared/kube/index.ts'
import { useCurrentObject } from '../../currentObject.ts'

const leaseResource = { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' }
const leaseNamespace = 'kube-node-lease'
/** The kubelet's default lease duration. */
const defaultLeaseSeconds = 40

/** Shows when the node last renewed its Lease and last reported its status. */
export function NodeHeartbeat() {
  const { context, ref, object } = useCurrentObject()
  const lease = useStream('objects.watch', {
    context,
    ref: { resource: leaseResource, namespace: leaseNamespace, name: ref.name },
  })
  const spec = at(lease.value?.object, 'spec')
  const renewTime = Date.parse(textAt(spec, 'renewTime'))
  const durationSeconds = numberAt(spec, 'leaseDurationSeconds') ?? defaultLeaseSeconds
  const readyCondition = findCondition(object, 'Ready')
  const heartbeatTime = Date.parse(textAt(readyCondition, 'lastHeartbeatTime'))
  const failure = lease.value?.status.phase === 'failed' ? lease.value.status.error : lease.error
  return (
    <Section title="Heartbeat">
      <p className="help-text">
        {Number.isNaN(renewTime) ? (
          (failure?.message ?? 'The node has no Lease.')
        ) : (
          <>
            Lease renewed <Age since={renewTime} /> ago (duration {durationSeconds} s).{' '}
            <OverdueChip since={renewTime} seconds={durationSeconds} />
          </>
        )}
      </p>
      {!Number.isNaN(heartbeatTime) && (
        <p className="help-text">
          Node status was last reported <Age since={heartbeatTime} /> ago.
        </p>
      )}
    </Section>
  )
}

function OverdueChip({ since, seconds }: { readonly since: number; readonly seconds: number }) {
  // Re-render as time passes.
  useAge(since)
  if (Date.now() - since < seconds * 1000) return null
  return <Chip tone="bad">overdue</Chip>
}
