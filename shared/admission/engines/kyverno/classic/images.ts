/** The `images` variable. Source: kyverno, pkg/utils/api/image.go and pkg/utils/image/infos.go. */
import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import { type Fields, guessResourceName, listAt, textAt } from '#shared/kube/index.ts'
import type { EngineContext, Installation } from '../../model.ts'
import { Undetermined } from './budget.ts'

export const containerLists = ['initContainers', 'containers', 'ephemeralContainers'] as const

const maxImageLength = 1000
const referencePattern =
  /^([a-zA-Z0-9.-]+(?::\d+)?)\/([a-z0-9]+(?:(?:[._/]|__|-+)[a-z0-9]+)*)(?::(\w[\w.-]{0,127}))?(?:@(sha256:[0-9a-f]{64}))?$/

/** The path to the Pod template of a built-in workload. Empty for a Pod. */
export const getTemplatePath = (object: unknown): readonly string[] | undefined =>
  podTemplatePath(guessResourceName(textAt(object, 'kind')))

function parseImage(image: string, installation: Installation): Fields {
  const hasRegistry = /^(localhost|[^/]*[.:A-Z][^/]*)\//.test(image.slice(0, maxImageLength))
  const settings = hasRegistry ? {} : installation.settings?.()
  if (!settings) throw new Undetermined('The rule depends on Kyverno’s default registry, which is unknown.')
  const fullName = hasRegistry ? image : `${textAt(settings, 'defaultRegistry') || 'docker.io'}/${image}`
  const parts = image.length > maxImageLength ? null : referencePattern.exec(fullName)
  if (parts === null) throw new Undetermined('The rule reads images, and an image reference is invalid.')
  const [, host = '', path = '', explicitTag, digest] = parts
  const registry = hasRegistry || settings.enableDefaultRegistryMutation !== 'false' ? host : undefined
  const tag = explicitTag ?? (digest === undefined ? 'latest' : undefined)
  const repository = registry === undefined ? path : `${registry}/${path}`
  return {
    ...(registry && { registry }),
    name: path.slice(path.lastIndexOf('/') + 1),
    path,
    ...(tag && { tag }),
    ...(digest && { digest }),
    reference: digest === undefined ? `${repository}:${tag}` : `${repository}@${digest}`,
    referenceWithTag: `${repository}:${tag ?? ''}`,
  }
}

/** Returns the images by container list and container name, or undefined if there are none. */
export function findImages({ request: { object }, installation }: EngineContext): Fields | undefined {
  const templatePath = getTemplatePath(object)
  if (templatePath === undefined) return undefined
  const lists = containerLists.flatMap(list => {
    const path = [...templatePath, 'spec', list]
    const images = listAt(object, ...path).flatMap((container, index) => {
      const image = textAt(container, 'image')
      if (image.trim() === '') return []
      const jsonPointer = `/${path.join('/')}/${index}/image`
      return [[textAt(container, 'name'), { ...parseImage(image, installation), jsonPointer }]]
    })
    return images.length === 0 ? [] : [[list, Object.fromEntries(images)]]
  })
  return lists.length === 0 ? undefined : Object.fromEntries(lists)
}
