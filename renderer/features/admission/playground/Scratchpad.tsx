import { lazy, type ReactNode, Suspense, useMemo } from 'react'
import { SplitPane } from '#renderer/components/ui/index.ts'
import { default as viewStyles } from '#renderer/components/view/View.module.css'
import { useCall, useContextEntry, useDiscovery, useSession } from '#renderer/platform/live/index.ts'
import type { AdmissionQuestion, ScratchPlace } from '#renderer/routing/index.ts'
import type { Discovery, KindSchema } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, minorOf, visibleText } from '#shared/kube/index.ts'
import { RequestBar } from '../trace/RequestBar.tsx'
import { kindOf, type ResolvedRequest, resolveRequest } from '../trace/resolveRequest.ts'
import { paramKindOf } from './paramKind.ts'
import { Results } from './Results.tsx'
import styles from './Scratchpad.module.css'
import { TakePolicy } from './TakePolicy.tsx'
import { useEvaluation } from './useEvaluation.ts'
import { useStoredPolicy } from './useStoredPolicy.ts'

const CelField = lazy(async () => ({ default: (await import('./CelField.tsx')).CelField }))
const YamlEditor = lazy(async () => ({
  default: (await import('#renderer/components/yaml/index.ts')).YamlEditor,
}))

export interface ScratchpadProps {
  readonly context: ContextId
  readonly scratch: ScratchPlace
  readonly question: AdmissionQuestion
  readonly onScratch: (part: Partial<ScratchPlace>) => void
  readonly onQuestion: (part: Partial<AdmissionQuestion>) => void
  /** Rendered at the end of the toolbar. */
  readonly children?: ReactNode
}

/** Evaluates an expression or policy against a request as the user types. */
export function Scratchpad(props: ScratchpadProps) {
  const { context, scratch, question, onScratch, onQuestion } = props
  const discovery = useDiscovery(context)
  const home = useContextEntry(context)?.namespace || 'default'
  const wanted = resolveRequest(question, { discovery, home })
  // Expressions that need no object are still evaluated if the kind is missing.
  const asked: ResolvedRequest =
    wanted.type === 'question' && wanted.lacksKind !== undefined ? { type: 'missing', what: 'kind' } : wanted
  const stored = useStoredPolicy(context, scratch)
  const text = scratch.text === '' ? (stored.text ?? '') : scratch.text
  const isEmpty = text.trim() === ''
  const request =
    asked.type === 'question'
      ? asked.question
      : asked.what === 'discovery'
        ? null
        : requestWithout(question, home)
  const evaluation = useEvaluation(context, isEmpty ? null : { type: scratch.type, text }, request)
  const kind = asked.type === 'question' ? asked.kind : kindOf(discovery, question.resource)
  const { value: schema } = useCall(
    'resources.schema',
    kind === null ? null : { context, group: kind.group, version: kind.version, kind: kind.kind },
  )
  const params = useParamSchema(context, discovery, scratch.type === 'policy' ? text : '')
  const minor = minorOf(useSession(context)?.serverVersion)
  const { answer } = evaluation
  const expressions = answer?.state === 'evaluated' ? answer.expressions : noExpressions
  const field = (
    <section className={styles.writing} aria-label="Playground">
      <Suspense fallback={null}>
        <CelField
          key={scratch.type}
          type={scratch.type}
          text={text}
          onChange={next => onScratch({ text: next })}
          expressions={expressions}
          schema={schema}
          params={params}
          minor={minor}
        />
      </Suspense>
    </section>
  )
  return (
    <div className={viewStyles.view}>
      <div className={viewStyles.toolbar}>
        <TakePolicy context={context} scratch={scratch} onScratch={onScratch} onQuestion={onQuestion} />
        {stored.problem !== null && <span className={viewStyles.hint}>{visibleText(stored.problem)}</span>}
        <span className={viewStyles.gap} />
        <span className={viewStyles.hint}>{`Kubernetes 1.${minor}`}</span>
        {props.children}
      </div>
      <RequestBar
        context={context}
        discovery={discovery}
        question={question}
        asked={asked.type === 'question' ? asked.question : null}
        kind={kind}
        onChange={onQuestion}
        hasObject
        hasWebhooks={false}
      >
        {null}
      </RequestBar>
      <SplitPane
        direction="columns"
        label="Resize results pane"
        share={46}
        first={
          question.object.type === 'text' ? (
            <SplitPane
              direction="rows"
              label="Resize object YAML pane"
              share={50}
              first={field}
              second={<WrittenObject question={question} onQuestion={onQuestion} answer={answer} />}
            />
          ) : (
            field
          )
        }
        second={
          <Results schema={schema} evaluation={evaluation} lack={lackOf(asked, question)} isEmpty={isEmpty} />
        }
      />
    </div>
  )
}

/** Loads the schema of a policy's `paramKind`. */
function useParamSchema(context: ContextId, discovery: Discovery | null, policy: string): KindSchema | null {
  const wanted = useMemo(() => paramKindOf(policy), [policy])
  const info =
    wanted === null
      ? undefined
      : discovery?.resources.find(
          each => each.kind === wanted.kind && apiVersionOf(each) === wanted.apiVersion,
        )
  const { value } = useCall(
    'resources.schema',
    info === undefined ? null : { context, group: info.group, version: info.version, kind: info.kind },
  )
  return value
}

const noExpressions: readonly never[] = []

function WrittenObject({
  question,
  onQuestion,
  answer,
}: Pick<ScratchpadProps, 'question' | 'onQuestion'> & {
  readonly answer: ReturnType<typeof useEvaluation>['answer']
}) {
  const isWrong = answer?.state === 'invalid' && answer.part === 'request' && answer.line !== undefined
  return (
    <section className={styles.writing} aria-label="Object">
      <Suspense fallback={null}>
        <YamlEditor
          label="Object YAML"
          text={question.object.type === 'text' ? question.object.text : ''}
          onChange={text => onQuestion({ object: { type: 'text', text } })}
          problem={isWrong ? { line: answer.line ?? 1, message: answer.error.message } : null}
          placeholder={'Paste the YAML of a test object,\nor select “existing” in the Object menu.'}
        />
      </Suspense>
    </section>
  )
}

/** Builds a request without an object, for expressions that do not need one. */
function requestWithout(question: AdmissionQuestion, home: string) {
  const { operation, resource, subresource, namespace, user, assumeWebhooks } = question
  return {
    operation,
    resource: resource ?? { group: '', version: 'v1', resource: 'pods' },
    subresource,
    namespace: namespace || home,
    name: '',
    object: { type: 'unknown' as const },
    user,
    assumeWebhooks,
  }
}

function lackOf(asked: ResolvedRequest, question: AdmissionQuestion): string {
  if (asked.type === 'question')
    return question.isTextAway ? 'This link does not include the object’s YAML. Paste the YAML again.' : ''
  switch (asked.what) {
    case 'kind':
      return 'No kind selected. An empty Pod is used, so only its kind and namespace are known.'
    case 'name':
      return 'No object selected, so only the kind and namespace are known. Enter a name or paste YAML.'
    case 'text':
      return 'No object entered, so only the kind and namespace are known.'
    default:
      return ''
  }
}
