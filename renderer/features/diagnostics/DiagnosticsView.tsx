import { Tabs } from '#renderer/components/ui/index.ts'
import { useIsViewActive } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import styles from './Diagnostics.module.css'
import { LogTab } from './LogTab.tsx'
import { RequestsTab } from './RequestsTab.tsx'
import { SupportTab } from './SupportTab.tsx'

const tabs = [
  { id: 'log', title: 'Log' },
  { id: 'requests', title: 'Requests' },
  { id: 'support', title: 'Support bundle' },
] as const

/** Shows Gatehouse's own log, request timings and support bundle. */
export function DiagnosticsView({ tab }: { readonly tab: string }) {
  const selected = tabs.find(({ id }) => id === tab)?.id ?? 'log'
  const isActive = useIsViewActive()
  return (
    <div className="fill-column surface">
      <h1 className={styles.heading}>Diagnostics</h1>
      <Tabs
        label="Diagnostics"
        items={tabs}
        selected={selected}
        onSelect={id => navigate(urlFor.diagnostics(id), { replace: true })}
      >
        {selected === 'log' && <LogTab isOpen={isActive} />}
        {selected === 'requests' && <RequestsTab isOpen={isActive} />}
        {selected === 'support' && <SupportTab />}
      </Tabs>
    </div>
  )
}
