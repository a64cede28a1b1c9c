import { useMemo } from 'react'
import { Button, EmptyState, MultiSelect, SplitPane } from '#renderer/components/ui/index.ts'
import { LazyYamlEditor } from '#renderer/components/view/LazyYamlEditor.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import {
  useNamespaces,
  useSelectedNamespaces,
  useStream,
  withClusterScope,
} from '#renderer/platform/live/index.ts'
import { type AuditParams, navigate, urlFor } from '#renderer/routing/index.ts'
import type { AuditRequest } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { AuditResult } from './AuditResult.tsx'
import { isAuditRunning } from './auditSummary.ts'
import { DraftTools } from './DraftTools.tsx'
import { cancelAudit, getPoliciesRunKey, startAudit, useAuditRun } from './runs.ts'

export interface AuditViewProps extends ContextProps {
  readonly params: AuditParams
}

/** Audits existing objects against the current policies, optionally with a draft policy applied. */
export function AuditView({ context, params }: AuditViewProps) {
  const { draft, compare = false } = params
  const runKey = `${context} ${compare ? 'comparison' : 'view'}`
  const run = useAuditRun(runKey)
  const policiesRun = useAuditRun(getPoliciesRunKey(context))
  const updateParams = (patch: Partial<AuditParams>) => {
    const isTyping = draft !== null && typeof patch.draft === 'string'
    navigate(urlFor.audit(context, { ...params, ...patch }), { replace: isTyping })
  }
  const request = toAuditRequest(context, params)
  const hasSides = !compare || params.policies.length === (draft === null ? 2 : 1)
  const onDraftChange = (text: string): void => {
    updateParams({ draft: text })
    // Start the audit when a manifest is pasted into the empty editor.
    if (draft === '' && hasSides && text.trim().includes('\n'))
      startAudit(runKey, { ...request, draft: text })
  }
  const { view = null } = run ?? {}
  const isRunning = run !== null && run.error === null && isAuditRunning(view?.state)
  const isStale = run !== null && JSON.stringify(run.request) !== JSON.stringify(request)
  const draftError =
    !isStale && view?.state === 'invalid' && view.line !== undefined
      ? { line: view.line, message: view.error?.message ?? '' }
      : null
  const selected = useSelectedNamespaces(context)
  // A draft's results are never filtered, because the policy would also apply in other namespaces.
  const followsSelection =
    params.namespaces.length === 0 && draft === null && run?.request.draft === undefined
  const namespaces = followsSelection ? withClusterScope(selected) : [...params.namespaces]
  const scope = { context, policies: [...params.policies], namespaces }
  const result =
    compare && (run === null || isStale) ? (
      <EmptyState
        title="Compare two policies"
        detail="Select two policies, or one policy and a draft. Then select Compare."
      />
    ) : draft !== null && run?.request.draft === undefined ? (
      <EmptyState
        title="Test a draft against existing objects"
        detail="See which denials, warnings and mutations the draft would add or remove. Nothing is applied to the cluster."
      />
    ) : (
      <AuditResult
        scope={scope}
        run={run ?? (policiesRun?.view?.error || policiesRun?.error ? null : policiesRun)}
        isStale={isStale}
      />
    )
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <AuditFilters context={context} params={params} onChange={updateParams} />
        <Button
          isPressed={draft !== null}
          onPress={() => updateParams({ draft: draft === null ? '' : null })}
        >
          Test a draft
        </Button>
        <Button isPressed={compare} onPress={() => updateParams({ compare: !compare, policies: [] })}>
          Compare policies
        </Button>
        <span className={viewStyles.gap} />
        {isRunning ? (
          <Button onPress={() => cancelAudit(runKey)}>Cancel</Button>
        ) : (
          <Button
            variant="primary"
            isDisabled={draft?.trim() === '' || !hasSides}
            onPress={() => startAudit(runKey, request)}
          >
            {compare ? 'Compare' : 'Run audit'}
          </Button>
        )}
      </div>
      {draft === null ? (
        result
      ) : (
        <SplitPane
          direction="columns"
          label="Resize results pane"
          initialPercent={56}
          first={
            <section className="pane" aria-label="Draft">
              <DraftTools context={context} text={draft} onChange={text => updateParams({ draft: text })} />
              <LazyYamlEditor
                label="Draft YAML"
                autoFocus
                text={draft}
                onChange={onDraftChange}
                placeholder={placeholder}
                problem={draftError}
              />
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

function toAuditRequest(context: ContextId, params: AuditParams): AuditRequest {
  const { policies, namespaces, draft, compare } = params
  return {
    context,
    ...(compare && { compare, isPrivate: true }),
    ...(policies.length === 0 ? {} : { policies: [...policies] }),
    ...(namespaces.length === 0 ? {} : { namespaces: [...namespaces] }),
    ...(draft === null ? {} : { draft }),
    ...(draft === null && !compare && { includesPodSecurity: true }),
  }
}

interface AuditFiltersProps extends ContextProps {
  readonly params: AuditParams
  readonly onChange: (patch: Partial<AuditParams>) => void
}

function AuditFilters({ context, params, onChange }: AuditFiltersProps) {
  const catalog = useStream('admission.catalog', { context }).value
  const { names, incompleteContexts } = useNamespaces([context])
  const policies = useMemo(
    () =>
      (catalog?.policies ?? [])
        .filter(({ supportedTools, bindings }) => supportedTools.includes('audit') && bindings.length > 0)
        .filter(({ kind }) => kind !== podSecurityKind || (!params.compare && params.draft === null))
        .map(({ kind, name }) => (params.compare ? `${kind}/${name}` : name))
        .sort(),
    [catalog, params.compare, params.draft],
  )
  const unreadableSources = catalog?.sources.filter(({ state }) => state === 'unreadable') ?? []
  return (
    <>
      <MultiSelect
        label="Policies"
        options={[...new Set(policies)].map(name => ({ id: name, label: name }))}
        selected={params.policies}
        onChange={selected => onChange({ policies: selected })}
        placeholder={params.compare ? 'select' : 'all bound policies'}
        note={unreadableSources.length > 0 ? 'Some policies could not be loaded.' : undefined}
        allowsCustomValue
      />
      <MultiSelect
        label="Audit scope"
        options={names.map(name => ({ id: name, label: name }))}
        selected={params.namespaces}
        onChange={selected => onChange({ namespaces: selected })}
        placeholder="whole cluster"
        note={
          incompleteContexts.length > 0
            ? 'Cannot list namespaces. Type the name of the namespace that you need.'
            : undefined
        }
        allowsCustomValue
      />
    </>
  )
}
