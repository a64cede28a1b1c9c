import type { ReactNode } from 'react'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { CrdSection } from './CrdSection.tsx'
import { KubernetesSection } from './KubernetesSection.tsx'

export function UpgradeView({ context, to }: ContextProps & { readonly to: string }): ReactNode {
  return (
    <div className="scroll-page gap-5">
      <h1 className="visually-hidden">Upgrade</h1>
      <CrdSection context={context} />
      <KubernetesSection context={context} to={to} />
    </div>
  )
}
