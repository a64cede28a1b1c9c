import { lazy, Suspense, useMemo } from 'react'
import { Button, EmptyState, MultiSelect, SplitPane } from '#renderer/components/ui/index.ts'
import { default as viewStyles } from '#renderer/components/view/View.module.css'
import { useNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { type AuditPlace, addressOf, navigate } from '#renderer/routing/index.ts'
import type { AuditRequest } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import styles from './Audit.module.css'
import { AuditResult } from './AuditResult.tsx'
import { DraftTools } from './DraftTools.tsx'
import { isUnderWay } from './groups.ts'
import { cancelAudit, startAudit, useAuditRun } from './runs.ts'

const YamlEditor = lazy(async () => ({
  default: (await import('#renderer/components/yaml/index.ts')).YamlEditor,
}))

export interface AuditViewProps {
  readonly context: ContextId
  readonly place: AuditPlace
}

/** Audits existing objects against the current policies, optionally with a draft policy applied. */
export function AuditView({ context, place }: AuditViewProps) {
  const key = `${context} view`
  const run = useAuditRun(key)
  const { draft } = place
  const change = (part: Partial<AuditPlace>) => {
    const isTyping = draft !== null && typeof part.draft === 'string'
    navigate(addressOf.audit(context, { ...place, ...part }), { replace: isTyping })
  }
  const request = requestOf(context, place)
  const edit = (text: string): void => {
    change({ draft: text })
    if (draft === '' && text.trim().includes('\n')) startAudit(key, { ...request, draft: text })
  }
  const { view = null } = run ?? {}
  const isRunning = run !== null && run.error === null && isUnderWay(view?.state)
  const isOther = run !== null && JSON.stringify(run.request) !== JSON.stringify(request)
  const problem =
    !isOther && view?.state === 'invalid' && view.line !== undefined
      ? { line: view.line, message: view.error?.message ?? '' }
      : null
  const scope = { context, policies: [...place.policies], namespaces: [...place.namespaces] }
  const result =
    draft !== null && run?.request.draft === undefined ? (
      <EmptyState
        title="Test a draft against existing objects"
        detail="See which denials, warnings and mutations the draft would add or remove. Nothing is applied to the cluster."
      />
    ) : (
      <AuditResult scope={scope} run={run} isOther={isOther} />
    )
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <Choices context={context} place={place} onChange={change} />
        <Button isPressed={draft !== null} onPress={() => change({ draft: draft === null ? '' : null })}>
          Test a draft
        </Button>
        <span className={viewStyles.gap} />
        {isRunning ? (
          <Button onPress={() => cancelAudit(key)}>Cancel</Button>
        ) : (
          <Button
            look="primary"
            isDisabled={draft !== null && draft.trim() === ''}
            onPress={() => startAudit(key, request)}
          >
            {draft === null ? 'Run audit' : 'Test draft'}
          </Button>
        )}
      </div>
      {draft === null ? (
        result
      ) : (
        <SplitPane
          direction="columns"
          label="Resize results pane"
          share={56}
          first={
            <section className={styles.draft} aria-label="Draft">
              <DraftTools context={context} text={draft} onChange={text => change({ draft: text })} />
              <Suspense fallback={null}>
                <YamlEditor
                  label="Draft YAML"
                  autoFocus
                  text={draft}
                  onChange={edit}
                  placeholder={placeholder}
                  problem={problem}
                />
              </Suspense>
            </section>
          }
          second={result}
        />
      )}
    </div>
  )
}

const placeholder =
  'Paste policies, bindings or webhook configurations, separated by ---.\nIn this test, a pasted object replaces the existing object with the same name.\nNothing is applied to the cluster.'

function requestOf(context: ContextId, { policies, namespaces, draft }: AuditPlace): AuditRequest {
  return {
    context,
    ...(policies.length === 0 ? {} : { policies: [...policies] }),
    ...(namespaces.length === 0 ? {} : { namespaces: [...namespaces] }),
    ...(draft === null ? {} : { draft }),
  }
}

interface ChoicesProps {
  readonly context: ContextId
  readonly place: AuditPlace
  readonly onChange: (part: Partial<AuditPlace>) => void
}

function Choices({ context, place, onChange }: ChoicesProps) {
  const catalog = useStream('admission.catalog', { context }).value
  const { names, incomplete } = useNamespaces([context])
  const policies = useMemo(
    () =>
      (catalog?.policies ?? [])
        .filter(({ tools, bindings }) => tools.includes('audit') && bindings.length > 0)
        .map(({ name }) => name)
        .sort(),
    [catalog],
  )
  const unread = catalog?.sources.filter(({ state }) => state === 'unreadable') ?? []
  return (
    <>
      <MultiSelect
        label="Policies"
        options={[...new Set(policies)].map(name => ({ id: name, label: name }))}
        selected={place.policies}
        onChange={chosen => onChange({ policies: chosen })}
        noneText="all bound policies"
        note={unread.length > 0 ? 'Some policies could not be loaded.' : undefined}
        allowsOthers
      />
      <MultiSelect
        label="Namespaces"
        options={names.map(name => ({ id: name, label: name }))}
        selected={place.namespaces}
        onChange={chosen => onChange({ namespaces: chosen })}
        noneText="all"
        note={
          incomplete.length > 0
            ? 'Cannot list namespaces. Type the name of the namespace that you need.'
            : undefined
        }
        allowsOthers
      />
    </>
  )
}
