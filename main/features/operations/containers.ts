import { nameOf } from '#main/features/writes/plan/place.ts'
import type { Operation } from '#shared/ipc/index.ts'
import { kindInfo, podSpecOf } from '#shared/kinds/index.ts'
import { listAt, ownValue, quantityNumber, textAt } from '#shared/kube/index.ts'
import { requireOperation } from './kinds.ts'
import { consequence, forEachTarget, type PlannedOperation, patchOf, titleOf } from './requests.ts'
import { refsOf, restartConsequences } from './rollouts.ts'
import { refusal, type Setup, type Target, type Targets } from './targets.ts'

type Containers = Extract<Operation, { readonly type: 'containers' }>
type Resize = Extract<Operation, { readonly type: 'resize' }>
type Container = Containers['containers'][string]
type Quantities = Readonly<Record<string, string>>

/** Plans changes to the image, environment variables and resources of individual containers. */
export async function planContainers(
  setup: Setup,
  targets: Targets,
  { containers }: Containers,
): Promise<PlannedOperation> {
  const { podTemplate } = kindInfo(setup.info)
  if (podTemplate === undefined || ['Job', 'PodTemplate'].includes(setup.info.kind))
    throw refusal(
      'WrongKind',
      `Cannot edit containers: kind ${setup.info.kind} has no editable Pod template.`,
    )
  const changed = Object.entries(containers).filter(([, change]) => Object.keys(change).length > 0)
  if (changed.length === 0) throw refusal('NothingToDo', 'Specify at least one container change.')
  const isPod = setup.info.kind === 'Pod'
  if (isPod && changed.some(([, { env, requests, limits }]) => env ?? requests ?? limits))
    throw refusal(
      'Immutable',
      'Only the container image can be edited on a running Pod. To change CPU or memory, use Resize. To change environment variables, edit the workload that owns the Pod.',
    )
  for (const [name, { requests, limits }] of changed) checkQuantities(name, requests, limits)
  const requests = forEachTarget(setup, targets, 'edit containers of', target => {
    const spec = specPatch(target, Object.fromEntries(changed))
    const patch = podTemplate.reduceRight<unknown>((inner, field) => ({ [field]: inner }), { spec })
    const title = `edit container ${changed.map(([name]) => name).join(', ')} of ${nameOf(target.kind, target.ref)}`
    return patchOf(target, title, 'strategic', patch)
  })
  return {
    title: titleOf('Edit containers of', setup, refsOf(targets)),
    requests,
    consequences: reaching(setup, targets),
  }
}

function reaching({ info }: Setup, { found }: Targets) {
  switch (info.kind) {
    case 'Pod':
      return [
        consequence(
          'warning',
          "The containers will restart with the new image. The Pod template does not change, so replacement Pods will use the template's image.",
        ),
      ]
    case 'CronJob':
      return [consequence('info', 'The change applies to new Jobs only.')]
    case 'ReplicaSet':
    case 'ReplicationController':
      return [
        consequence(
          'info',
          'The change applies to new Pods only. If a Deployment owns this ReplicaSet, the Deployment will replace the ReplicaSet.',
        ),
      ]
    default:
      return restartConsequences(found)
  }
}

/**
 * Builds a strategic merge patch keyed by container name.
 * @throws AppError if a container does not exist
 */
function specPatch(target: Target, changes: Readonly<Record<string, Container>>): Record<string, unknown> {
  const spec: Record<string, unknown> = {}
  const lists = ['initContainers', 'containers']
  const namesOf = (list: string): readonly string[] =>
    listAt(podSpecOf(target.object), list).map(container => textAt(container, 'name'))
  const unknown = Object.keys(changes).filter(name => !lists.some(list => namesOf(list).includes(name)))
  if (unknown.length > 0)
    throw refusal(
      'NoContainer',
      `${nameOf(target.kind, target.ref)} has no container ${unknown.join(', ')}. Available containers: ${lists.flatMap(namesOf).join(', ')}.`,
    )
  for (const list of lists) {
    const changed = listAt(podSpecOf(target.object), list).flatMap(container => {
      const change = ownValue(changes, textAt(container, 'name'))
      return change === undefined ? [] : [containerPatch(container, change)]
    })
    if (changed.length > 0) spec[list] = changed
  }
  return spec
}

function containerPatch(container: unknown, { image, env, requests, limits }: Container): unknown {
  const name = textAt(container, 'name')
  const resources = resourcesPatch(requests, limits)
  return {
    name,
    ...(image === undefined ? {} : { image: checkedImage(name, image) }),
    ...(env === undefined ? {} : environmentPatch(container, env)),
    ...(resources === null ? {} : { resources }),
  }
}

/**
 * Keeps the existing order and appends new variables, because `$(NAME)` can only reference earlier ones.
 * Without `$setElementOrder`, the API server puts new variables first.
 * @throws AppError for a duplicate variable, because the patch changes the first but the last takes effect
 */
function environmentPatch(container: unknown, env: NonNullable<Container['env']>) {
  const present = listAt(container, 'env').map(variable => textAt(variable, 'name'))
  const twice = present.find((name, index) => present.indexOf(name) !== index && ownValue(env, name) !== null)
  if (twice !== undefined)
    throw refusal(
      'Ambiguous',
      `Container ${textAt(container, 'name')} defines the environment variable ${twice} more than once. Remove the variable, or fix the duplicate in the YAML editor.`,
    )
  const order = [...new Set([...present, ...Object.keys(env)])].filter(name => ownValue(env, name) !== null)
  return {
    ...(order.length === 0 ? {} : { '$setElementOrder/env': order.map(name => ({ name })) }),
    env: [
      ...order
        .filter(name => Object.hasOwn(env, name))
        .map(name => ({ name, value: env[name], valueFrom: null })),
      ...present.filter(name => ownValue(env, name) === null).map(name => ({ name, $patch: 'delete' })),
    ],
  }
}

function checkedImage(container: string, image: string): string {
  if (image === '' || /\s/.test(image))
    throw refusal('Invalid', `The image of container ${container} must not be empty or contain spaces.`)
  return image
}

function resourcesPatch(requests?: Quantities, limits?: Quantities) {
  if (requests === undefined && limits === undefined) return null
  return {
    ...(requests === undefined ? {} : { requests: removing(requests) }),
    ...(limits === undefined ? {} : { limits: removing(limits) }),
  }
}

/** An empty string becomes null, which removes the key in a patch. */
function removing(quantities: Quantities): Readonly<Record<string, string | null>> {
  return Object.fromEntries(
    Object.entries(quantities).map(([name, text]) => [name, text === '' ? null : text]),
  )
}

function checkQuantities(container: string, requests: Quantities = {}, limits: Quantities = {}): void {
  for (const [name, text] of [...Object.entries(requests), ...Object.entries(limits)]) {
    const value = text === '' ? 0 : quantityNumber(text)
    if (value === null || value < 0)
      throw refusal(
        'Invalid',
        `${JSON.stringify(text)} is not a valid ${name} quantity for container ${container}. Examples: 250m, 2, 64Mi, 1Gi.`,
      )
  }
}

/** Plans an in-place resize of a running Pod's containers. */
export async function planResize(
  setup: Setup,
  targets: Targets,
  { containers }: Resize,
): Promise<PlannedOperation> {
  requireOperation(setup, 'resize', 'Only Pods can be resized.')
  if (!setup.info.subresources.some(({ name }) => name === 'resize'))
    throw refusal(
      'NoResize',
      'Cannot resize Pods: the resize subresource requires Kubernetes 1.33 or later, and this cluster does not serve it. Edit the workload’s Pod template instead.',
    )
  const names = Object.keys(containers)
  if (names.length === 0) throw refusal('NothingToDo', 'Specify a container to resize.')
  for (const [name, { requests, limits }] of Object.entries(containers))
    checkQuantities(name, requests, limits)
  const requests = forEachTarget(setup, targets, 'resize', target => {
    const name = nameOf(target.kind, target.ref)
    const phase = textAt(target.object, 'status', 'phase')
    if (phase === 'Succeeded' || phase === 'Failed')
      throw refusal('Finished', `Cannot resize ${name} because it has terminated.`)
    const patch = { metadata: { uid: target.object.metadata.uid }, spec: specPatch(target, containers) }
    return patchOf(target, `resize ${name}`, 'strategic', patch, { subresource: 'resize' })
  })
  const restarted = targets.found.filter(target =>
    names.some(name => isRestarted(target, name, containers[name])),
  )
  return {
    title: titleOf('Resize', setup, refsOf(targets)),
    requests,
    consequences: [
      consequence(
        'info',
        "The resize stays pending until the node has enough capacity. The workload's Pod template does not change.",
      ),
      ...(restarted.length === 0
        ? []
        : [
            consequence(
              'warning',
              'Containers with the resize policy RestartContainer will restart.',
              restarted,
            ),
          ]),
    ],
  }
}

function isRestarted(
  { object }: Target,
  name: string,
  change: Resize['containers'][string] | undefined,
): boolean {
  const container = ['initContainers', 'containers']
    .flatMap(list => listAt(object, 'spec', list))
    .find(one => textAt(one, 'name') === name)
  const changed = Object.keys({ ...change?.requests, ...change?.limits })
  return listAt(container, 'resizePolicy').some(
    policy =>
      textAt(policy, 'restartPolicy') === 'RestartContainer' &&
      changed.includes(textAt(policy, 'resourceName')),
  )
}
