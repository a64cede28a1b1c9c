import { Banner, TextField } from '#renderer/components/ui/index.ts'
import { GracePeriodField, PropagationSelect } from './deletionFields.tsx'
import { bindFields, type FormProps, trim } from './form.ts'

/** Sets the selectors and options of a deletecollection request. */
export function DeleteCollectionForm(props: FormProps<'deleteCollection'>) {
  const { request, operation } = props
  const bind = bindFields(props)
  const isNamespaced = request.targets[0]?.namespace !== ''
  const hasNoSelector = operation.labelSelector === '' && operation.fieldSelector === ''
  return (
    <>
      {isNamespaced && (
        <TextField
          label="Namespace"
          {...bind.text('namespace', trim)}
          isMono
          description="Objects are deleted in one namespace at a time."
          error={operation.namespace === '' ? 'Enter a namespace.' : undefined}
        />
      )}
      <TextField label="Label selector" {...bind.text('labelSelector')} isMono autoFocus />
      <TextField label="Field selector" {...bind.text('fieldSelector')} isMono />
      {hasNoSelector && (
        <Banner tone="warning">
          {`Without a selector, all ${request.targets[0]?.resource.resource ?? 'objects'}${isNamespaced ? ' in the namespace' : ''} will be deleted. The list's text filter does not apply.`}
        </Banner>
      )}
      <PropagationSelect {...props} />
      <GracePeriodField {...bind.number('grace')} unsetLabel="object default" />
      <p className="hint-text">The next step shows the number of matching objects and asks you to confirm.</p>
    </>
  )
}
