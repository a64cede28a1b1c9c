import { type CreatableKind, starterManifest } from '../../shared/kinds/index.ts'
import type { ContextId } from '../../shared/kube/index.ts'
import { currentContexts, errorBody } from '../live/index.ts'
import { announce } from '../ui/index.ts'
import { openEditor } from './review.ts'

/** Opens the editor with a starter manifest. The namespace defaults to the context's. */
export function createObject(context: ContextId, kind: CreatableKind, namespace?: string): void {
  const entry = currentContexts().find(({ id }) => id === context)
  const text = starterManifest(kind, namespace || entry?.namespace || 'default')
  openEditor({ context, ref: null, text, title: `New ${kind.kind}` }).catch((error: unknown) =>
    announce(errorBody(error).message),
  )
}
