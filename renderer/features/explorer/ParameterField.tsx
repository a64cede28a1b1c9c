import { useState } from 'react'
import { Button, TextField } from '#renderer/components/ui/index.ts'
import type { ApiParameter } from '#shared/ipc/index.ts'
import styles from './Explorer.module.css'

interface ParameterFieldProps {
  readonly parameter: ApiParameter
  readonly values: readonly string[]
  readonly error: string | undefined
  readonly onChange: (values: readonly string[]) => void
}

/** Longer documentation is truncated until the user expands it. */
const previewLength = 160

/** A parameter's input and its documentation. */
export function ParameterField({ parameter, values, error, onChange }: ParameterFieldProps) {
  const { documentation } = parameter
  const [isExpanded, setIsExpanded] = useState(false)
  const isLong = documentation.length > previewLength + 40
  return (
    <div className={styles.parameter}>
      <div className="shrinkable">
        <ParameterInput parameter={parameter} values={values} error={error} onChange={onChange} />
      </div>
      <div className={styles.parameterText}>
        <span className="faint-text block">{describeType(parameter)}</span>
        <span className={styles.documentation}>
          {isLong && !isExpanded ? `${documentation.slice(0, previewLength).trimEnd()}…` : documentation}
        </span>
        {isLong && (
          <Button
            variant="quiet"
            label={`Show ${isExpanded ? 'less' : 'more'} about ${parameter.name}`}
            onPress={() => setIsExpanded(!isExpanded)}
          >
            {isExpanded ? 'Less' : 'More'}
          </Button>
        )}
      </div>
    </div>
  )
}

function describeType({ type, isRequired, isRepeated }: ApiParameter): string {
  return [type, isRequired ? 'required' : '', isRepeated ? 'one per line' : '']
    .filter(part => part !== '')
    .join(', ')
}

function ParameterInput({ parameter, values, error, onChange }: ParameterFieldProps) {
  const { name, choices, isRepeated, isRequired } = parameter
  const [value = ''] = values
  if (choices.length > 0 && error === undefined)
    return (
      <label className="column gap-1">
        <span className="hint-text">{name}</span>
        <select
          aria-label={name}
          className={styles.area}
          value={value}
          onChange={event => onChange(event.target.value === '' ? [] : [event.target.value])}
        >
          <option value="">not set</option>
          {choices.map(choice => (
            <option key={choice}>{choice}</option>
          ))}
        </select>
      </label>
    )
  if (isRepeated)
    return (
      <label className="column gap-1">
        <span className="hint-text">{name}</span>
        <textarea
          aria-label={name}
          className={styles.area}
          rows={Math.min(6, Math.max(2, values.length + 1))}
          value={values.join('\n')}
          spellCheck={false}
          onChange={event => onChange(event.target.value === '' ? [] : event.target.value.split('\n'))}
        />
      </label>
    )
  return (
    <TextField
      label={isRequired ? `${name} (required)` : name}
      value={value}
      isMono
      error={error}
      onChange={text => onChange(text === '' ? [] : [text])}
    />
  )
}
