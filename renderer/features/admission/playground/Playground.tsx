import { Suspense, useMemo } from 'react'
import { lazyNamed, SplitPane } from '#renderer/components/ui/index.ts'
import { LazyYamlEditor } from '#renderer/components/view/LazyYamlEditor.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useContextEntry, useDiscovery, useSchema, useSession } from '#renderer/platform/live/index.ts'
import type { AdmissionQuery } from '#renderer/routing/index.ts'
import type { Discovery, KindSchema } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, getMinorOrNewest } from '#shared/kube/index.ts'
import { RequestBar } from '../trace/RequestBar.tsx'
import { findResourceInfo, type ResolvedRequest, resolveRequest } from '../trace/resolveRequest.ts'
import { InputControls, type InputControlsProps } from './InputControls.tsx'
import { parseParamKind } from './paramKind.ts'
import { Results } from './Results.tsx'
import { useEvaluation } from './useEvaluation.ts'
import { useStoredPolicy } from './useStoredPolicy.ts'

const CelField = lazyNamed(async () => (await import('./CelField.tsx')).CelField)

export interface PlaygroundProps extends InputControlsProps {
  readonly query: AdmissionQuery
}

/** Evaluates an expression or policy against a request as the user types. */
export function Playground(props: PlaygroundProps) {
  const { context, input, query, onInputChange, onQueryChange } = props
  const discovery = useDiscovery(context)
  const defaultNamespace = useContextEntry(context)?.namespace || 'default'
  const candidate = resolveRequest(query, { discovery, defaultNamespace })
  // Treat an unknown kind as missing, so that expressions that need no object are still evaluated.
  const resolved: ResolvedRequest =
    candidate.type === 'complete' && candidate.kindError !== undefined
      ? { type: 'missing', field: 'kind' }
      : candidate
  const storedPolicy = useStoredPolicy(context, input)
  const text = input.text === '' ? (storedPolicy.text ?? '') : input.text
  const isEmpty = text.trim() === ''
  const request =
    resolved.type === 'complete'
      ? resolved.request
      : resolved.field === 'discovery'
        ? null
        : createEmptyRequest(query, defaultNamespace)
  const evaluation = useEvaluation(context, isEmpty ? null : { type: input.type, text }, request)
  const kind = resolved.type === 'complete' ? resolved.kind : findResourceInfo(discovery, query.resource)
  const schema = useSchema(context, kind)
  const paramSchema = useParamSchema(context, discovery, input.type === 'policy' ? text : '')
  const minor = getMinorOrNewest(useSession(context)?.serverVersion)
  const { result } = evaluation
  const expressions = result?.state === 'evaluated' ? result.expressions : noExpressions
  const editor = (
    <section className="pane" aria-label="Playground">
      <Suspense fallback={null}>
        <CelField
          key={input.type}
          type={input.type}
          text={text}
          onChange={next => onInputChange({ text: next })}
          expressions={expressions}
          schema={schema}
          params={paramSchema}
          minor={minor}
        />
      </Suspense>
    </section>
  )
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <InputControls {...props} />
        {storedPolicy.problem !== null && <span className={viewStyles.hint}>{storedPolicy.problem}</span>}
        <span className={viewStyles.gap} />
        <span className={viewStyles.hint}>{`Kubernetes 1.${minor}`}</span>
      </div>
      <RequestBar
        context={context}
        discovery={discovery}
        query={query}
        request={resolved.type === 'complete' ? resolved.request : null}
        kind={kind}
        onChange={onQueryChange}
        hasWebhooks={false}
      />
      <SplitPane
        direction="columns"
        label="Resize results pane"
        initialPercent={46}
        first={
          query.object.type === 'text' ? (
            <SplitPane
              direction="rows"
              label="Resize object YAML pane"
              initialPercent={50}
              first={editor}
              second={<ObjectEditor query={query} onQueryChange={onQueryChange} result={result} />}
            />
          ) : (
            editor
          )
        }
        second={
          <Results
            schema={schema}
            evaluation={evaluation}
            missingInputHint={describeMissingInput(resolved, query)}
            isEmpty={isEmpty}
          />
        }
      />
    </div>
  )
}

/** Loads the schema of a policy's `paramKind`. */
function useParamSchema(
  context: ContextId,
  discovery: Discovery | null,
  policyYaml: string,
): KindSchema | null {
  const paramKind = useMemo(() => parseParamKind(policyYaml), [policyYaml])
  const info = discovery?.resources.find(
    resource => resource.kind === paramKind?.kind && apiVersionOf(resource) === paramKind.apiVersion,
  )
  return useSchema(context, info)
}

const noExpressions: readonly never[] = []

function ObjectEditor({
  query,
  onQueryChange,
  result,
}: Pick<PlaygroundProps, 'query' | 'onQueryChange'> & {
  readonly result: ReturnType<typeof useEvaluation>['result']
}) {
  const hasSyntaxError = result?.state === 'invalid' && result.part === 'request' && result.line !== undefined
  return (
    <section className="pane" aria-label="Object">
      <LazyYamlEditor
        label="Object YAML"
        text={query.object.type === 'text' ? query.object.text : ''}
        onChange={text => onQueryChange({ object: { type: 'text', text } })}
        problem={hasSyntaxError ? { line: result.line ?? 1, message: result.error.message } : null}
        placeholder={'Paste the YAML of a test object,\nor select “existing” in the Object menu.'}
      />
    </section>
  )
}

/** Builds a request without an object, for expressions that do not need one. */
function createEmptyRequest(query: AdmissionQuery, defaultNamespace: string) {
  const { operation, resource, subresource, namespace, user, assumeWebhooks } = query
  return {
    operation,
    resource: resource ?? { group: '', version: 'v1', resource: 'pods' },
    subresource,
    namespace: namespace || defaultNamespace,
    name: '',
    object: { type: 'unknown' as const },
    user,
    assumeWebhooks,
  }
}

function describeMissingInput(resolved: ResolvedRequest, query: AdmissionQuery): string {
  if (resolved.type === 'complete')
    return query.isTextAway ? 'This link does not include the object’s YAML. Paste the YAML again.' : ''
  return missingInputHints[resolved.field]
}

const missingInputHints = {
  kind: 'No kind selected. An empty Pod is used, so only its kind and namespace are known.',
  name: 'No object selected, so only the kind and namespace are known. Enter a name or paste YAML.',
  text: 'No object entered, so only the kind and namespace are known.',
  discovery: '',
}
