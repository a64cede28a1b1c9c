import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { kindInfo, nestPodTemplate, podSpecOf } from '#shared/kinds/index.ts'
import { listAt, mapValues, ownValue, quantityToNumber, textAt } from '#shared/kube/index.ts'
import {
  consequenceIfAny,
  createConsequence,
  type Planner,
  patchRequest,
  planForTargets,
} from './requests.ts'
import { restartConsequences } from './rollouts.ts'
import { assertOperationSupported, operationError, type Target } from './targets.ts'

type ContainersOperation = Extract<Operation, { readonly type: 'containers' }>
type ResizeOperation = Extract<Operation, { readonly type: 'resize' }>
type ContainerChange = ContainersOperation['containers'][string]
type Quantities = Readonly<Record<string, string>>

/** Plans changes to the image, environment variables and resources of individual containers. */
export const planContainers: Planner<'containers'> = async (ctx, targets, { containers }) => {
  const { podTemplate } = kindInfo(ctx.info)
  if (podTemplate === undefined || ['Job', 'PodTemplate'].includes(ctx.info.kind))
    throw operationError(
      'WrongKind',
      `Cannot edit containers: kind ${ctx.info.kind} has no editable Pod template.`,
    )
  const changes = Object.entries(containers).filter(([, change]) => Object.keys(change).length > 0)
  if (changes.length === 0) throw operationError('NothingToDo', 'Specify at least one container change.')
  const isPod = ctx.info.kind === 'Pod'
  if (isPod && changes.some(([, { env, requests, limits }]) => env ?? requests ?? limits))
    throw operationError(
      'Immutable',
      'Only the container image can be edited on a running Pod. To change CPU or memory, use Resize. To change environment variables, edit the workload that owns the Pod.',
    )
  for (const [name, { requests, limits }] of changes) validateQuantities(name, requests, limits)
  const plan = planForTargets(ctx, targets, 'edit containers of', target => {
    const spec = buildSpecPatch(target, Object.fromEntries(changes))
    const patch = nestPodTemplate(ctx.info, { spec })
    const title = `edit container ${changes.map(([name]) => name).join(', ')} of ${formatObjectName(target.kind, target.ref)}`
    return patchRequest(target, title, 'strategic', patch)
  })
  const consequence = ownValue(consequencesByKind, ctx.info.kind)
  return { ...plan, consequences: consequence ? [consequence] : restartConsequences(targets.items) }
}

const newPodsOnly = createConsequence(
  'info',
  'The change applies to new Pods only. If a Deployment owns this ReplicaSet, the Deployment will replace the ReplicaSet.',
)
/** The kinds for which a container change does not start a rollout. */
const consequencesByKind = {
  Pod: createConsequence(
    'warning',
    "The containers will restart with the new image. The Pod template does not change, so replacement Pods will use the template's image.",
  ),
  CronJob: createConsequence('info', 'The change applies to new Jobs only.'),
  ReplicaSet: newPodsOnly,
  ReplicationController: newPodsOnly,
}

/**
 * Builds a strategic merge patch keyed by container name.
 * @throws AppError if a container does not exist
 */
function buildSpecPatch(
  target: Target,
  changes: Readonly<Record<string, ContainerChange>>,
): Record<string, unknown> {
  const spec: Record<string, unknown> = {}
  const fields = ['initContainers', 'containers']
  const namesOf = (field: string): readonly string[] =>
    listAt(podSpecOf(target.object), field).map(container => textAt(container, 'name'))
  const missing = Object.keys(changes).filter(name => !fields.some(field => namesOf(field).includes(name)))
  if (missing.length > 0)
    throw operationError(
      'NoContainer',
      `${formatObjectName(target.kind, target.ref)} has no container ${missing.join(', ')}. Available containers: ${fields.flatMap(namesOf).join(', ')}.`,
    )
  for (const field of fields) {
    const patches = listAt(podSpecOf(target.object), field).flatMap(container => {
      const change = ownValue(changes, textAt(container, 'name'))
      return change === undefined ? [] : [buildContainerPatch(container, change)]
    })
    if (patches.length > 0) spec[field] = patches
  }
  return spec
}

function buildContainerPatch(container: unknown, { image, env, requests, limits }: ContainerChange): unknown {
  const name = textAt(container, 'name')
  const resources = buildResourcesPatch(requests, limits)
  return {
    name,
    ...(image === undefined ? {} : { image: validateImage(name, image) }),
    ...(env === undefined ? {} : buildEnvPatch(container, env)),
    ...(resources === null ? {} : { resources }),
  }
}

/**
 * Keeps the existing order and appends new variables, because `$(NAME)` can only reference earlier ones.
 * Without `$setElementOrder`, the API server puts new variables first.
 * @throws AppError for a duplicate variable, because the patch changes the first but the last takes effect
 */
function buildEnvPatch(container: unknown, env: NonNullable<ContainerChange['env']>) {
  const existing = listAt(container, 'env').map(variable => textAt(variable, 'name'))
  const duplicate = existing.find(
    (name, index) => existing.indexOf(name) !== index && ownValue(env, name) !== null,
  )
  if (duplicate !== undefined)
    throw operationError(
      'Ambiguous',
      `Container ${textAt(container, 'name')} defines the environment variable ${duplicate} more than once. Remove the variable, or fix the duplicate in the YAML editor.`,
    )
  const order = [...new Set([...existing, ...Object.keys(env)])].filter(name => ownValue(env, name) !== null)
  return {
    ...(order.length === 0 ? {} : { '$setElementOrder/env': order.map(name => ({ name })) }),
    env: [
      ...order
        .filter(name => Object.hasOwn(env, name))
        .map(name => ({ name, value: env[name], valueFrom: null })),
      ...existing.filter(name => ownValue(env, name) === null).map(name => ({ name, $patch: 'delete' })),
    ],
  }
}

function validateImage(container: string, image: string): string {
  if (image === '' || /\s/.test(image))
    throw operationError(
      'Invalid',
      `The image of container ${container} must not be empty or contain spaces.`,
    )
  return image
}

function buildResourcesPatch(requests?: Quantities, limits?: Quantities) {
  if (requests === undefined && limits === undefined) return null
  return {
    ...(requests === undefined ? {} : { requests: emptyToNull(requests) }),
    ...(limits === undefined ? {} : { limits: emptyToNull(limits) }),
  }
}

/** An empty string becomes null, which removes the key in a patch. */
function emptyToNull(quantities: Quantities): Readonly<Record<string, string | null>> {
  return mapValues(quantities, text => (text === '' ? null : text))
}

function validateQuantities(container: string, requests: Quantities = {}, limits: Quantities = {}): void {
  for (const [name, text] of [...Object.entries(requests), ...Object.entries(limits)]) {
    const value = text === '' ? 0 : quantityToNumber(text)
    if (value === null || value < 0)
      throw operationError(
        'Invalid',
        `${JSON.stringify(text)} is not a valid ${name} quantity for container ${container}. Examples: 250m, 2, 64Mi, 1Gi.`,
      )
  }
}

/** Plans an in-place resize of a running Pod's containers. */
export const planResize: Planner<'resize'> = async (ctx, targets, { containers }) => {
  assertOperationSupported(ctx, 'resize', 'Only Pods can be resized.')
  if (!ctx.info.subresources.some(({ name }) => name === 'resize'))
    throw operationError(
      'NoResize',
      'Cannot resize Pods: the resize subresource requires Kubernetes 1.33 or later, and this cluster does not serve it. Edit the workload’s Pod template instead.',
    )
  const names = Object.keys(containers)
  if (names.length === 0) throw operationError('NothingToDo', 'Specify a container to resize.')
  for (const [name, { requests, limits }] of Object.entries(containers))
    validateQuantities(name, requests, limits)
  const plan = planForTargets(ctx, targets, 'resize', (target, name) => {
    const phase = textAt(target.object, 'status', 'phase')
    if (phase === 'Succeeded' || phase === 'Failed')
      throw operationError('Finished', `Cannot resize ${name} because it has terminated.`)
    const patch = { metadata: { uid: target.object.metadata.uid }, spec: buildSpecPatch(target, containers) }
    return patchRequest(target, `resize ${name}`, 'strategic', patch, { subresource: 'resize' })
  })
  const podsToRestart = targets.items.filter(target =>
    names.some(name => requiresRestart(target, name, containers[name])),
  )
  return {
    ...plan,
    consequences: [
      createConsequence(
        'info',
        "The resize stays pending until the node has enough capacity. The workload's Pod template does not change.",
      ),
      ...consequenceIfAny(
        podsToRestart,
        'warning',
        'Containers with the resize policy RestartContainer will restart.',
      ),
    ],
  }
}

function requiresRestart(
  { object }: Target,
  name: string,
  change: ResizeOperation['containers'][string] | undefined,
): boolean {
  const container = ['initContainers', 'containers']
    .flatMap(field => listAt(object, 'spec', field))
    .find(candidate => textAt(candidate, 'name') === name)
  const resources = Object.keys({ ...change?.requests, ...change?.limits })
  return listAt(container, 'resizePolicy').some(
    policy =>
      textAt(policy, 'restartPolicy') === 'RestartContainer' &&
      resources.includes(textAt(policy, 'resourceName')),
  )
}
