import { EmptyState, TextField } from '#renderer/components/ui/index.ts'
import { omitKeys } from '#renderer/components/view/omitKeys.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { podSpecOf } from '#shared/kinds/index.ts'
import { listAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import { EnvironmentFields } from './EnvironmentFields.tsx'
import type { FormProps } from './form.ts'
import styles from './Operations.module.css'

const resourceNames = ['cpu', 'memory'] as const
const requirementTypes = ['requests', 'limits'] as const

/** Edits each container's image, environment and resources, in a Pod template or a running Pod. */
export function ContainersForm(props: FormProps<'resize' | 'containers'>) {
  const { object, operation } = props
  const podSpec = object === null ? null : podSpecOf(object)
  const containers = listAt(podSpec, 'containers')
  const initContainers = listAt(podSpec, 'initContainers').filter(
    // Only sidecar init containers keep running, so only they can be resized.
    container => operation.type === 'containers' || textAt(container, 'restartPolicy') === 'Always',
  )
  if (containers.length === 0) return <EmptyState title="No containers found" />
  return (
    <>
      {containers.map(container => (
        <ContainerFields key={textAt(container, 'name')} {...props} container={container} isInit={false} />
      ))}
      {initContainers.map(container => (
        <ContainerFields key={textAt(container, 'name')} {...props} container={container} isInit />
      ))}
    </>
  )
}

interface ContainerFieldsProps extends FormProps<'resize' | 'containers'> {
  readonly container: unknown
  readonly isInit: boolean
}

function ContainerFields({
  object,
  operation,
  container,
  isInit,
  onChange,
  onSubmit,
  onFieldError,
}: ContainerFieldsProps) {
  const name = textAt(container, 'name')
  const isPod = object?.kind === 'Pod'
  const getQuantity = (requirement: RequirementType, resource: string) =>
    operation.containers[name]?.[requirement]?.[resource] ??
    stringMapAt(container, 'resources', requirement)?.[resource] ??
    ''
  const setQuantity = (requirement: RequirementType, resource: string, value: string) => {
    if (operation.type === 'containers') {
      const previous = operation.containers[name] ?? {}
      onChange(
        withContainer(operation, name, {
          ...previous,
          [requirement]: { ...previous[requirement], [resource]: value },
        }),
      )
      return
    }
    const previous = operation.containers[name] ?? { requests: {}, limits: {} }
    const next = { ...previous, [requirement]: { ...previous[requirement], [resource]: value } }
    onChange({ ...operation, containers: { ...operation.containers, [name]: next } })
  }
  return (
    <fieldset className={styles.form}>
      <legend>{isInit ? `${name} (init container)` : name}</legend>
      {operation.type === 'containers' && (
        <TextField
          label="Image"
          value={operation.containers[name]?.image ?? textAt(container, 'image')}
          isMono
          onChange={text => onChange(withImage(operation, container, text.trim()))}
          onSubmit={onSubmit}
        />
      )}
      {(operation.type === 'resize' || !isPod) && (
        <div className={styles.row}>
          {requirementTypes.flatMap(requirement =>
            resourceNames.map(resource => (
              <TextField
                key={`${resource} ${requirement}`}
                label={`${resource} ${requirement}`}
                value={getQuantity(requirement, resource)}
                isMono
                onChange={value => setQuantity(requirement, resource, value.trim())}
                onSubmit={onSubmit}
              />
            )),
          )}
        </div>
      )}
      {operation.type === 'containers' && !isPod && (
        <EnvironmentFields
          onFieldError={onFieldError}
          container={container}
          changes={operation.containers[name]?.env ?? {}}
          onChange={env => onChange(withEnvironment(operation, name, env))}
        />
      )}
    </fieldset>
  )
}

type RequirementType = (typeof requirementTypes)[number]
type ContainersOperation = Extract<Operation, { readonly type: 'containers' }>
type ContainerChange = ContainersOperation['containers'][string]

/** Sets a container's change. An empty change is removed, so that the form still counts as unmodified. */
function withContainer(
  operation: ContainersOperation,
  name: string,
  change: ContainerChange,
): ContainersOperation {
  const others = omitKeys(operation.containers, name)
  const isEmpty = Object.keys(change).length === 0
  return { ...operation, containers: isEmpty ? others : { ...others, [name]: change } }
}

function withImage(operation: ContainersOperation, container: unknown, image: string): ContainersOperation {
  const name = textAt(container, 'name')
  const { image: _image, ...rest } = operation.containers[name] ?? {}
  return withContainer(operation, name, image === textAt(container, 'image') ? rest : { ...rest, image })
}

function withEnvironment(
  operation: ContainersOperation,
  name: string,
  env: NonNullable<ContainerChange['env']>,
): ContainersOperation {
  const { env: _env, ...rest } = operation.containers[name] ?? {}
  return withContainer(operation, name, Object.keys(env).length === 0 ? rest : { ...rest, env })
}
