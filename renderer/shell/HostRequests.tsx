import { useCallback, useEffect, useRef, useState } from 'react'
import { announceError, MessageDialog, useEventListener } from '#renderer/components/ui/index.ts'
import { openSnapshot } from '#renderer/features/contexts/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useContextList, useSessions, useStream } from '#renderer/platform/live/index.ts'
import { navigate } from '#renderer/routing/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { ContextEntry, HostRequest } from '#shared/ipc/index.ts'
import { type LinkOutcome, resolveLink } from './deepLinks.ts'
import { AddFilesDialog, BrokenLinkDialog, LinkDialog } from './HostDialogs.tsx'
import { type CommandOptions, useCommands } from './useCommands.ts'

export interface HostRequestsProps extends CommandOptions {
  readonly onOpen: (entry: ContextEntry) => void
}

type OpenRequest = Exclude<HostRequest, { readonly type: 'command' }>

/**
 * Handles requests from the desktop host. Menu commands run immediately. Links and files are handled one at a
 * time, with a confirmation before opening a context or adding a kubeconfig.
 */
export function HostRequests(props: HostRequestsProps) {
  const { value } = useStream('host.requests', isDesktop() ? {} : null)
  const runCommand = useCommands(props)
  const handledIds = useRef(new Set<number>())
  // Reconnect as soon as the network is back. If the engine is unreachable, the page already shows a banner.
  useEventListener(window, 'online', () => engine.call('host.online', {}).catch(() => undefined))
  useEffect(() => {
    for (const request of value ?? []) {
      if (request.type !== 'command' || handledIds.current.has(request.id)) continue
      handledIds.current.add(request.id)
      acknowledge(request.id)
      runCommand(request.command)
    }
  }, [value, runCommand])
  const pending = value?.find((request): request is OpenRequest => request.type !== 'command')
  if (pending === undefined) return null
  return pending.type === 'link' ? (
    <LinkRequest key={pending.id} request={pending} onOpen={props.onOpen} />
  ) : (
    <FilesRequest key={pending.id} request={pending} />
  )
}

function acknowledge(id: number): void {
  engine.call('host.acknowledge', { id }).catch(announceError)
}

interface LinkRequestProps {
  readonly request: Extract<HostRequest, { readonly type: 'link' }>
  readonly onOpen: (entry: ContextEntry) => void
}

function LinkRequest({ request, onOpen }: LinkRequestProps) {
  const list = useContextList()
  const sessions = useSessions()
  const [outcome, setOutcome] = useState<LinkOutcome | null>(null)
  const hasResolved = useRef(false)
  const close = useCallback(() => acknowledge(request.id), [request.id])
  useEffect(() => {
    // Resolve only once, so that the dialog stays open if the context opens in the meantime.
    if (list === null || sessions === null || hasResolved.current) return
    hasResolved.current = true
    const isOpen = (id: string) => sessions.some(({ context, phase }) => context === id && phase !== 'closed')
    const resolved = resolveLink(request.route, list.contexts, isOpen)
    setOutcome(resolved)
    if (resolved.type !== 'navigate') return
    navigate(resolved.address)
    close()
  }, [list, sessions, request.route, close])
  if (outcome === null || outcome.type === 'navigate') return null
  if (outcome.type === 'notFound') return <BrokenLinkDialog contextName={outcome.name} onClose={close} />
  return <LinkDialog outcome={outcome} onOpen={onOpen} onClose={close} />
}

function FilesRequest({ request }: { readonly request: Extract<HostRequest, { readonly type: 'files' }> }) {
  const { id, paths, contentType } = request
  const [failure, setFailure] = useState<string | null>(null)
  const isStarted = useRef(false)
  const close = useCallback(() => acknowledge(id), [id])
  useEffect(() => {
    if (contentType !== 'objects' || isStarted.current) return
    isStarted.current = true
    openSnapshot(paths).then(close, (error: unknown) => setFailure(errorBody(error).message))
  }, [contentType, paths, close])
  if (contentType === 'kubeconfig') return <AddFilesDialog paths={paths} onClose={close} />
  return failure === null ? null : (
    <MessageDialog title="Could not open the file" onClose={close}>
      <p>{failure}</p>
    </MessageDialog>
  )
}
