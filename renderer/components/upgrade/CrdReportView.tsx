import { type ReactNode, Suspense, useMemo, useState } from 'react'
import { lazyNamed } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { groupByEffect, isBreakingEffect, mergeVersions } from '#shared/apiserver/crd/grouping.ts'
import type { FieldEffect } from '#shared/apiserver/crd/types.ts'
import type { CrdReport, ReportedChange } from '#shared/ipc/index.ts'
import type { ObjectRef } from '#shared/kube/index.ts'
import styles from './Report.module.css'
import { IssueGroup, ObjectCell, ReportGroup, Verdict } from './ReportGroup.tsx'

const MarkedField = lazyNamed(async () => (await import('./MarkedField.tsx')).MarkedField)

interface CrdReportProps extends ContextProps {
  readonly report: CrdReport
}

/** The impact of a CRD change: the verdict, then its details. */
export function CrdReportView({ context, report }: CrdReportProps): ReactNode {
  return (
    <div className="stack gap-1">
      <Verdict report={report} />
      <CrdDetails context={context} report={report} />
    </div>
  )
}

/** The affected objects, dependents and schema changes. */
export function CrdDetails({ context, report }: CrdReportProps): ReactNode {
  const { rejections, objects, dependents, newCrds } = report
  const changes = useMemo(() => mergeVersions(report.changes), [report.changes])
  const groups = useMemo(() => groupByEffect(objects), [objects])
  return (
    <>
      <ReportGroup title="Rejected by the API server" tone="bad" items={rejections}>
        {({ crd, message, advice }) => (
          <>
            <p>{crd}</p>
            <div>
              <p>{message}</p>
              <p className="primary-text">{advice}</p>
            </div>
          </>
        )}
      </ReportGroup>
      {groups.map(group => (
        <ReportGroup
          key={group.effect}
          title={group.title}
          tone={isBreakingEffect(group) ? 'bad' : 'warning'}
          items={group.items}
        >
          {({ object, effects }) => (
            <>
              <ObjectCell context={context} object={object} />
              <div>
                {effects.map(effect => (
                  <Field
                    key={`${effect.path} ${effect.message}`}
                    context={context}
                    objectRef={object.ref}
                    {...effect}
                  />
                ))}
              </div>
            </>
          )}
        </ReportGroup>
      ))}
      <IssueGroup context={context} title="Dependents that break" issues={dependents} isBreaking />
      <IssueGroup context={context} title="Dependents to review" issues={dependents} />
      <ReportGroup title="Breaking changes" items={changes.filter(({ isBreaking }) => isBreaking)}>
        {renderChange}
      </ReportGroup>
      <ReportGroup title="Other changes" isFolded items={changes.filter(({ isBreaking }) => !isBreaking)}>
        {renderChange}
      </ReportGroup>
      <ReportGroup title="New CRDs" isFolded items={newCrds}>
        {name => <p>{name}</p>}
      </ReportGroup>
    </>
  )
}

function Field({
  context,
  objectRef,
  path,
  message,
}: ContextProps & FieldEffect & { readonly objectRef: ObjectRef | null }): ReactNode {
  const [isOpen, setIsOpen] = useState(false)
  if (path === '' || objectRef === null) return <p>{message}</p>
  return (
    <details onToggle={event => setIsOpen(event.currentTarget.open)}>
      <summary>
        <mark>{path}</mark> {message}
      </summary>
      <Suspense>{isOpen && <MarkedField context={context} objectRef={objectRef} path={path} />}</Suspense>
    </details>
  )
}

function renderChange({ crd, version, path, description, before, after }: ReportedChange): ReactNode {
  const className = `${styles.yaml} tone-background`
  return (
    <>
      <div>
        <p className="primary-text">
          <code>{path}</code> {description}
        </p>
        <p className="caption-text">{`${crd} ${version}`}</p>
      </div>
      <div>
        {before && (
          <del className={className} data-tone="bad">
            {before.replace(/^/gm, '− ')}
          </del>
        )}
        {after && (
          <ins className={className} data-tone="good">
            {after.replace(/^/gm, '+ ')}
          </ins>
        )}
      </div>
    </>
  )
}
