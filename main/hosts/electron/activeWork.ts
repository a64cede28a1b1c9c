import { type EngineHandlers, filterActiveWork, type StreamSource, type Work } from '#shared/ipc/index.ts'
import { type ContextId, escapeHidden } from '#shared/kube/index.ts'
import { excerpt } from '#shared/text/index.ts'

/** A native dialog does not scroll. */
const maxLines = 8

/** Returns the current writes, file transfers, terminals and port forwards. */
export function getCurrentWork(handlers: EngineHandlers): Work {
  const noop = (): void => undefined
  return {
    runs: firstValue(handlers['writes.runs']({}, noop)),
    transfers: firstValue(handlers['transfers.list']({}, noop)).transfers,
    terminals: firstValue(handlers['terminals.list']({}, noop)).terminals,
    forwards: firstValue(handlers['forwards.list']({}, noop)).forwards,
  }
}

function firstValue<Value>(stream: StreamSource<never, Value>): Value {
  const value = stream.nextValue()
  stream.close()
  if (value === undefined) throw new Error('The stream has no initial value.')
  return value
}

/** Returns one line per active item, up to `maxLines`, starting with the work that is hardest to redo. */
export function describeActiveWork(
  work: Work,
  getContextName: (context: ContextId) => string,
): readonly string[] {
  const { runs, transfers, terminals, forwards } = filterActiveWork(work)
  const formatLine = (text: string, context: ContextId): string =>
    escapeHidden(`${excerpt(text, 120)} (${excerpt(getContextName(context), 60)})`)
  const lines = [
    ...runs.map(({ title, context }) => formatLine(`Change: ${title}`, context)),
    ...transfers.map(({ direction, source, namespace, pod, context }) => {
      const detail = `${namespace}/${pod}: ${source}`
      const text = direction === 'fromContainer' ? `Download from ${detail}` : `Upload to ${detail}`
      return formatLine(text, context)
    }),
    ...terminals.map(({ kind, node, namespace, pod, context }) =>
      formatLine(kind === 'node' ? `Terminal on Node ${node}` : `Terminal in ${namespace}/${pod}`, context),
    ),
    ...forwards.map(({ ports, kind, ref, context }) => {
      const localPorts = ports.map(({ local }) => local).join(', ')
      return formatLine(`Port forward ${localPorts} to ${kind} ${ref.namespace}/${ref.name}`, context)
    }),
  ]
  if (lines.length <= maxLines) return lines
  return [...lines.slice(0, maxLines - 1), `${lines.length - maxLines + 1} more`]
}
