import { Banner, Select, TextField } from '#renderer/components/ui/index.ts'
import type { FormProps } from './form.ts'
import { NumberField } from './NumberField.tsx'
import { propagations } from './propagations.ts'

/** Sets the selectors and options of a deletecollection request. */
export function DeleteCollectionForm({
  request,
  operation,
  onChange,
  onProblem,
  onSubmit,
}: FormProps<'deleteCollection'>) {
  const isNamespaced = request.targets[0]?.namespace !== ''
  const isAll = operation.labelSelector === '' && operation.fieldSelector === ''
  return (
    <>
      {isNamespaced && (
        <TextField
          label="Namespace"
          value={operation.namespace}
          isMono
          onChange={namespace => onChange({ ...operation, namespace: namespace.trim() })}
          onSubmit={onSubmit}
          description="Objects are deleted in one namespace at a time."
          error={operation.namespace === '' ? 'Enter a namespace.' : undefined}
        />
      )}
      <TextField
        label="Label selector"
        value={operation.labelSelector}
        isMono
        autoFocus
        onChange={labelSelector => onChange({ ...operation, labelSelector })}
        onSubmit={onSubmit}
      />
      <TextField
        label="Field selector"
        value={operation.fieldSelector}
        isMono
        onChange={fieldSelector => onChange({ ...operation, fieldSelector })}
        onSubmit={onSubmit}
      />
      {isAll && (
        <Banner tone="warning">
          {`Without a selector, all ${request.targets[0]?.resource.resource ?? 'objects'}${isNamespaced ? ' in the namespace' : ''} will be deleted. The list's text filter does not apply.`}
        </Banner>
      )}
      <Select
        label="Propagation policy"
        options={propagations}
        value={operation.propagation ?? 'Background'}
        onChange={id =>
          onChange({ ...operation, propagation: propagations.find(option => option.id === id)?.id ?? null })
        }
      />
      <NumberField
        label="Grace period (seconds)"
        value={operation.grace}
        min={-1}
        max={86_400}
        unsetLabel="object default"
        onChange={grace => onChange({ ...operation, grace })}
        {...{ onProblem, onSubmit }}
      />
      <p className="hint-text">The next step shows the number of matching objects and asks you to confirm.</p>
    </>
  )
}
