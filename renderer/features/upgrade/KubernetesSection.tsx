import { type ReactNode, useState } from 'react'
import { Button, FormError, Section, Select } from '#renderer/components/ui/index.ts'
import { IssueGroup, Verdict } from '#renderer/components/upgrade/ReportGroup.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useSession, useStream } from '#renderer/platform/live/index.ts'
import { formatAddress, navigate } from '#renderer/routing/index.ts'
import { getMinorOrNewest } from '#shared/kube/index.ts'

interface KubernetesProps extends ContextProps {
  /** Empty for the next minor version. */
  readonly to: string
}

export function KubernetesSection({ context, to }: KubernetesProps): ReactNode {
  const [runCount, setRunCount] = useState(0)
  const serverVersion = useSession(context)?.serverVersion
  const minor = getMinorOrNewest(serverVersion)
  const target = to || `1.${minor + 1}`
  const versions = new Set([...[1, 2, 3, 4].map(step => `1.${minor + step}`), target])
  return (
    <Section title="Kubernetes upgrade" subtitle={serverVersion && `from ${serverVersion}`}>
      <div className="row">
        <Select
          label="Target version"
          options={[...versions].map(id => ({ id, label: id }))}
          value={target}
          onChange={version => navigate(formatAddress({ view: 'upgrade', context, to: version }))}
        />
        <Button onPress={() => setRunCount(runCount + 1)}>Check again</Button>
      </div>
      <Result key={runCount} context={context} to={target} />
    </Section>
  )
}

function Result({ context, to }: KubernetesProps): ReactNode {
  const { value, error } = useStream('upgrade.kubernetes', { context, namespace: '', to })
  if (error !== null) return <FormError error={error} />
  if (value === null) return <p role="status">{`Checking the upgrade to ${to}…`}</p>
  return (
    <div className="stack gap-1">
      <Verdict report={value} />
      <IssueGroup context={context} title="Blockers" issues={value.issues} isBreaking />
      <IssueGroup context={context} title="Warnings" issues={value.issues} />
    </div>
  )
}
