import { Option } from 'commander'
import type { OpenedSource } from './session.ts'

export function namespaceOption(): Option {
  return new Option(
    '-n, --namespace <namespace>',
    'namespace of the objects; an object with a different namespace is an error',
  ).default('', "the context's namespace")
}

/** The namespace for objects that have none: -n, then the context's namespace, then `default`. */
export function defaultNamespace({ engine, entry }: OpenedSource, namespaceFlag: string): string {
  if (namespaceFlag) return namespaceFlag
  return (entry.origin === 'kubeconfig' && engine.kubeconfig.resolve(entry.id).namespace) || 'default'
}

/** Returns an error message if an object's namespace differs from -n, as kubectl does. */
export function getNamespaceMismatchError(declared: string, namespaceFlag: string): string | undefined {
  if (declared === '' || namespaceFlag === '' || declared === namespaceFlag) return undefined
  return `The namespace of the object (${declared}) does not match -n ${namespaceFlag}. Remove -n, or change metadata.namespace.`
}
