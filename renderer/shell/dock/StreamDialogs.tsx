import { Suspense } from 'react'
import {
  closeStreamDialog,
  type StreamDialogRequest,
  useStreamDialog,
} from '#renderer/components/panels/streams.ts'
import { lazyNamed } from '#renderer/components/ui/index.ts'

const FilesDialog = lazyNamed(async () => (await import('#renderer/features/transfers/index.ts')).FilesDialog)
const ForwardDialog = lazyNamed(
  async () => (await import('#renderer/features/forwards/index.ts')).ForwardDialog,
)
const ShellDialog = lazyNamed(async () => (await import('#renderer/features/terminals/index.ts')).ShellDialog)
const DebugDialog = lazyNamed(async () => (await import('#renderer/features/terminals/index.ts')).DebugDialog)

/** Shows the options dialog for a requested shell, debug session, port forward or file browser. */
export function StreamDialogs() {
  const request = useStreamDialog()
  if (request === null) return null
  return (
    <Suspense fallback={null}>
      <StreamDialog request={request} />
    </Suspense>
  )
}

function StreamDialog({ request }: { readonly request: StreamDialogRequest }) {
  const { type, context, objectRef, container } = request
  const commonProps = { context, objectRef, onClose: closeStreamDialog }
  switch (type) {
    case 'shell':
    case 'attach':
      return <ShellDialog {...commonProps} kind={type} container={container} />
    case 'debug':
      return <DebugDialog {...commonProps} />
    case 'forward':
      return <ForwardDialog {...commonProps} />
    case 'files':
      return <FilesDialog {...commonProps} container={container} />
  }
}
