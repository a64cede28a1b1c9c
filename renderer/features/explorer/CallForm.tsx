import { useState } from 'react'
import { announceError, Button, Section, Select } from '#renderer/components/ui/index.ts'
import { LazyYamlEditor } from '#renderer/components/view/LazyYamlEditor.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { ApiOperation, ApiParameter } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Explorer.module.css'
import { ParameterField } from './ParameterField.tsx'
import { RequestText } from './RequestText.tsx'
import type { DraftCall } from './useDraftCall.ts'

interface CallFormProps extends ContextProps {
  readonly operation: ApiOperation
  readonly draft: DraftCall
}

/** The form for an operation's path parameters, query parameters, response format and body. */
export function CallForm({ context, operation, draft }: CallFormProps) {
  const pathParams = operation.parameters.filter(parameter => parameter.in === 'path')
  const queryParams = operation.parameters.filter(parameter => parameter.in === 'query')
  return (
    <>
      {pathParams.length > 0 && (
        <Section title="Path">
          <ParameterList parameters={pathParams} draft={draft} />
        </Section>
      )}
      {operation.body !== null && <BodySection context={context} operation={operation} draft={draft} />}
      {operation.accepts.length > 1 && (
        <div className="wrapping-row">
          <Select
            label="Response format"
            options={operation.accepts.map(id => ({ id, label: getContentTypeLabel(id), detail: id }))}
            value={draft.call.accept || (operation.accepts[0] ?? '')}
            onChange={accept => draft.update({ accept })}
          />
        </div>
      )}
      <RequestText preview={draft.preview} error={draft.error} />
      {queryParams.length > 0 && <QuerySection parameters={queryParams} draft={draft} />}
    </>
  )
}

interface ParameterListProps {
  readonly parameters: readonly ApiParameter[]
  readonly draft: DraftCall
}

function ParameterList({ parameters, draft }: ParameterListProps) {
  return (
    <div className="column">
      {parameters.map(parameter => (
        <ParameterField
          key={`${parameter.in} ${parameter.name}`}
          parameter={parameter}
          values={draft.getValues(parameter.name)}
          error={getFieldError(parameter, draft)}
          onChange={values => draft.setValues(parameter.name, values)}
        />
      ))}
    </div>
  )
}

/** Only invalid values get a field error. Missing values are reported in the request preview. */
function getFieldError({ name }: ApiParameter, draft: DraftCall): string | undefined {
  if (draft.getValues(name).every(value => value === '')) return undefined
  return draft.preview?.problems.find(({ parameter }) => parameter === name)?.message
}

/** Expanded by default, so that the available parameters are easy to discover. */
function QuerySection({ parameters, draft }: ParameterListProps) {
  const filledCount = parameters.filter(({ name }) =>
    draft.getValues(name).some(value => value !== ''),
  ).length
  const [isOpen, setIsOpen] = useState(true)
  return (
    <Section
      title="Query"
      subtitle={
        filledCount === 0
          ? pluralize(parameters.length, 'parameter')
          : `${filledCount} of ${parameters.length} set`
      }
      actions={
        <Button variant="quiet" isPressed={isOpen} onPress={() => setIsOpen(!isOpen)}>
          {isOpen ? 'Hide' : 'Show'}
        </Button>
      }
    >
      {isOpen && <ParameterList parameters={parameters} draft={draft} />}
    </Section>
  )
}

function BodySection({ context, operation, draft }: CallFormProps) {
  const { body } = operation
  if (body === null) return null
  const insertTemplate = () => {
    engine
      .call('explorer.template', { context, operation: operation.id })
      .then(text => draft.update({ body: text, contentType: 'application/yaml' }), announceError)
  }
  const hasTemplate = body.kind !== '' && operation.method !== 'DELETE' && operation.method !== 'PATCH'
  const bodyLabel = body.kind !== '' ? body.kind : operation.method === 'PATCH' ? 'patch' : 'any content type'
  return (
    <Section
      title="Body"
      subtitle={body.isRequired ? bodyLabel : `${bodyLabel}, optional`}
      actions={
        hasTemplate && draft.call.body === '' ? (
          <Button onPress={insertTemplate}>Insert template</Button>
        ) : undefined
      }
    >
      <div className="wrapping-row">
        <Select
          label="Content type"
          options={body.contentTypes.map(id => ({ id, label: getContentTypeLabel(id), detail: id }))}
          value={draft.call.contentType || (body.contentTypes[0] ?? '')}
          onChange={contentType => draft.update({ contentType })}
        />
      </div>
      <div className={styles.editor}>
        <LazyYamlEditor
          label="Body"
          text={draft.call.body}
          onChange={text => draft.update({ body: text })}
          placeholder={getPlaceholder(draft.call.contentType || (body.contentTypes[0] ?? ''))}
        />
      </div>
    </Section>
  )
}

function getPlaceholder(contentType: string): string {
  if (contentType.includes('json-patch')) return '[{"op": "replace", "path": "/spec/replicas", "value": 2}]'
  if (/protobuf|cbor/.test(contentType)) return 'Base64-encoded body'
  if (contentType.includes('merge')) return '{"metadata": {"labels": {"a": "b"}}}'
  return contentType.includes('json') ? 'JSON' : 'YAML'
}

const contentTypeLabels: readonly (readonly [RegExp, string])[] = [
  [/as=Table/, 'Table'],
  [/as=PartialObjectMetadata/, 'Metadata only'],
  [/apply-patch/, 'Server-side apply'],
  [/json-patch/, 'JSON patch'],
  [/strategic-merge/, 'Strategic merge patch'],
  [/merge-patch/, 'Merge patch'],
  [/protobuf/, 'Protobuf'],
  [/cbor/, 'CBOR'],
  [/yaml/, 'YAML'],
  [/json/, 'JSON'],
  [/^\*\/\*$/, 'Any'],
  [/text\/plain/, 'Text'],
]

function getContentTypeLabel(type: string): string {
  return contentTypeLabels.find(([pattern]) => pattern.test(type))?.[1] ?? type
}
