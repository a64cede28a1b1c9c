import { announceError } from '#renderer/components/ui/index.ts'
import { findContextEntry } from '#renderer/platform/live/index.ts'
import { type CreatableKind, starterManifest } from '#shared/kinds/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { type PolicyTemplate, renderPolicyTemplate } from '#shared/policy/authoring/templates.ts'
import { openEditor } from './review.ts'

/** Opens a starter manifest in create mode. Defaults to the context's namespace. */
export function createObject(context: ContextId, kind: CreatableKind, namespace?: string): void {
  const targetNamespace = namespace || findContextEntry(context)?.namespace || 'default'
  const text = starterManifest(kind, targetNamespace)
  const choices = {
    name: 'create', // The write method.
    fieldValidation: 'Strict',
    namespace: kind.namespaced ? targetNamespace : '',
  } as const
  openEditor({ context, ref: null, text, choices, title: `New ${kind.kind}` }).catch(announceError)
}

/** Opens a policy template and its binding in the editor, in create mode. */
export function createPolicy(context: ContextId, template: PolicyTemplate): void {
  const choices = { name: 'create', fieldValidation: 'Strict', namespace: '' } as const
  const text = renderPolicyTemplate(template)
  openEditor({ context, ref: null, text, choices, title: `New policy ${template.name}` }).catch(announceError)
}
