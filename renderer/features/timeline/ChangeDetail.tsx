import { type ReactNode, useMemo } from 'react'
import { DiffView } from '#renderer/components/diff/DiffView.tsx'
import { ObjectName, objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { formatTimestamp } from '#renderer/components/ui/index.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useCall } from '#renderer/platform/live/index.ts'
import { diffTexts, printYaml } from '#shared/diff/index.ts'
import type { TimelineChange } from '#shared/ipc/index.ts'
import { parseJsonExact } from '#shared/kube/index.ts'

export function ChangeDetail({
  context,
  change,
}: ContextProps & { readonly change: TimelineChange }): ReactNode {
  const { object, time, earliest, manager, summary, related = [], versions } = change
  const { value, error } = useCall('timeline.versions', versions ? { context, ids: [...versions] } : null)
  const rows = useMemo(() => {
    const [before = '', after = ''] = (value ?? []).map(text => text && printYaml(parseJsonExact(text)))
    return diffTexts(before, after)
  }, [value])
  const when = earliest
    ? `Between ${formatTimestamp(earliest)} and ${formatTimestamp(time)}`
    : formatTimestamp(time)
  return (
    <aside className="pane surface" aria-label="Change details">
      <div className="toolbar">
        <h2 className="card-title break-anywhere">
          <ObjectName context={context} object={object} />
        </h2>
        <span className="help-text">{`${when} · Field manager: ${manager || 'unknown'}`}</span>
      </div>
      {value && <DiffView rows={rows} beforeLabel="Before" afterLabel="After" emptyDetail="" />}
      {versions && !value && <LoadingOrError noun="the diff" error={error} />}
      {!versions && (
        <div className="scroll-page gap-3">
          <p className="break-anywhere">{summary}</p>
          <p className="wrapping-row">
            {related.length > 0 && 'Includes:'}
            {related.map(item => (
              <ObjectName key={objectKey(item)} context={context} object={item} />
            ))}
          </p>
        </div>
      )}
    </aside>
  )
}
