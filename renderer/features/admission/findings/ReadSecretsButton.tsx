import { Button } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { readSecretsForFindings } from '#renderer/platform/live/index.ts'
import type { FindingsView } from '#shared/ipc/index.ts'

export interface ReadSecretsButtonProps extends ContextProps {
  readonly result: FindingsView
}

/** Opts in to reading the Secrets that contain serving certificates, until the context is closed. */
export function ReadSecretsButton({ context, result }: ReadSecretsButtonProps) {
  if (result.readSecrets || result.webhooks.length === 0) return null
  return <Button onPress={() => readSecretsForFindings(context)}>Read serving certificates</Button>
}
