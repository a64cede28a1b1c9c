import { Tabs } from '#renderer/components/ui/index.ts'
import { type CompareParams, navigate, urlFor } from '#renderer/routing/index.ts'
import styles from './Compare.module.css'
import { KindTab } from './KindTab.tsx'
import { ManifestsTab } from './ManifestsTab.tsx'
import { ObjectsTab } from './ObjectsTab.tsx'
import type { CompareTabProps } from './tab.ts'

const tabs = [
  { id: 'objects', title: 'Objects' },
  { id: 'kind', title: 'Contexts' },
  { id: 'manifests', title: 'Manifests' },
] as const

/** Compares two objects, a kind in two contexts, or a folder of manifests with a cluster. */
export function CompareView({ context, params }: Omit<CompareTabProps, 'onChange'>) {
  const onChange = (patch: Partial<CompareParams>) =>
    navigate(urlFor.compare(context, { ...params, ...patch }), { replace: true })
  const props = { context, params, onChange }
  return (
    <div className={styles.view}>
      <Tabs
        label="Comparison type"
        items={tabs}
        selected={params.tab}
        onSelect={id => onChange({ tab: tabs.find(tab => tab.id === id)?.id ?? 'objects' })}
      >
        {params.tab === 'objects' && <ObjectsTab {...props} />}
        {params.tab === 'kind' && <KindTab {...props} />}
        {params.tab === 'manifests' && <ManifestsTab {...props} />}
      </Tabs>
    </div>
  )
}
