import { Tabs } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { type ExplorerParams, navigate, urlFor } from '#renderer/routing/index.ts'
import { OperationsTab } from './OperationsTab.tsx'
import { SchemaTab } from './SchemaTab.tsx'

export interface ExplorerProps extends ContextProps {
  readonly params: ExplorerParams
}

/** Browses the API server's operations and schemas. */
export function ExplorerView({ context, params }: ExplorerProps) {
  const updateParams = (change: Partial<ExplorerParams>) =>
    navigate(urlFor.explorer(context, { ...params, ...change }))
  const Tab = params.tab === 'schema' ? SchemaTab : OperationsTab
  return (
    <div className="pane">
      <h1 className="visually-hidden">API explorer</h1>
      <Tabs
        label="API explorer sections"
        items={[
          { id: 'operations', title: 'Operations' },
          { id: 'schema', title: 'Schema' },
        ]}
        selected={params.tab}
        onSelect={tab => updateParams({ tab: tab === 'schema' ? 'schema' : 'operations' })}
      >
        <Tab key={context} context={context} {...params} onNavigate={updateParams} />
      </Tabs>
    </div>
  )
}
