import { type Fields, stringOf, textAt } from '#shared/kube/index.ts'

/** @param displayPath a path, or `archive » entry` for a file inside an archive */
export function isKustomizationFile(displayPath: string): boolean {
  return /(?:^|[\\/]|» )kustomization(?:\.ya?ml)?$/i.test(displayPath)
}

/**
 * Kustomize's own configuration, in which `apiVersion` and `kind` are optional. The file name is not enough,
 * because Flux objects are often in kustomization.yaml.
 */
export function isKustomizeConfig(value: Fields, displayPath: string): boolean {
  if (stringOf(value.apiVersion).startsWith('kustomize.config.k8s.io/'))
    return stringOf(value.kind) === '' || textAt(value, 'metadata', 'name') === ''
  return (
    isKustomizationFile(displayPath) &&
    stringOf(value.apiVersion) === '' &&
    ['', 'Kustomization', 'Component'].includes(stringOf(value.kind)) &&
    !('spec' in value)
  )
}
