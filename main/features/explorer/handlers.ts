import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { perSession, streamChanges } from '#main/cluster/live/index.ts'
import type { Writes } from '#main/features/writes/types.ts'
import { type Clock, observeState } from '#shared/async/index.ts'
import type { CommandTarget } from '#shared/commands/index.ts'
import { ignoreErrors } from '#shared/errors/index.ts'
import type { ApiCall, HandlersOf, StreamSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { ChannelStream } from './channel.ts'
import { toCurlCommand, toKubectlCommand } from './commands.ts'
import { ApiCatalogLoader } from './documents.ts'
import { diffSchemas, getFieldDetails, getFieldVersion, searchFields } from './fields.ts'
import { toPlanRequest } from './plan.ts'
import { assertValidRequest, buildRequest, formatQuery } from './request.ts'
import { ResponseStream } from './responseStream.ts'
import { sendRequest } from './sendRequest.ts'
import { createBodyTemplate } from './template.ts'

export interface ExplorerDependencies {
  readonly contexts: OpenContexts
  readonly clock: Clock
  readonly writes: Pick<Writes, 'plan'>
  readonly getCommandTarget: (context: ContextId) => CommandTarget | null
  readonly onInternalError: (error: unknown) => void
}

/** IPC handlers for browsing and calling API operations, and for browsing schemas. */
export function createExplorerHandlers(deps: ExplorerDependencies): HandlersOf<'explorer'> {
  const { contexts, clock, onInternalError } = deps
  const getSessionDocuments = perSession(api => new ApiCatalogLoader(api))
  const getDocuments = (context: ContextId): ApiCatalogLoader => getSessionDocuments(contexts.get(context))
  const toRequest = async (call: ApiCall) =>
    buildRequest(await getDocuments(call.context).operation(call.operation), call)
  const toValidRequest = async (call: ApiCall) => {
    const request = await toRequest(call)
    assertValidRequest(request)
    return request
  }
  return {
    'explorer.catalog': ({ context }, notify) => observeState(getDocuments(context).catalog, notify),
    'explorer.operation': ({ context, operation }) => getDocuments(context).operation(operation),
    'explorer.preview': async call => {
      const request = await toRequest(call)
      return {
        method: request.operation.method,
        path: `${request.path}${formatQuery(request.query)}`,
        route: request.route,
        curl: toCurlCommand(request),
        kubectl: toKubectlCommand(request, deps.getCommandTarget(call.context)),
        problems: request.problems,
      }
    },
    'explorer.call': async (call, signal) => {
      const request = await toValidRequest(call)
      const { session } = contexts.get(call.context)
      return sendRequest(session, request, { reveal: call.reveal, signal })
    },
    'explorer.stream': (call, notify) => {
      const { session } = contexts.get(call.context)
      const options = { clock, onInternalError, reveal: call.reveal }
      return deferStream(toValidRequest(call), notify, request =>
        streamChanges(
          notify,
          onChange => new ResponseStream(session, request, { ...options, notify: onChange }),
        ),
      )
    },
    'explorer.channel': (call, notify) => {
      const { session } = contexts.get(call.context)
      const options = { clock, onInternalError }
      return deferStream(toValidRequest(call), notify, request =>
        streamChanges(
          notify,
          onChange => new ChannelStream(session, request, { ...options, notify: onChange }),
        ),
      )
    },
    'explorer.plan': async (call, signal) => {
      const request = await toValidRequest(call)
      const api = contexts.get(call.context)
      return deps.writes.plan(call.context, toPlanRequest(request, api), signal)
    },
    'explorer.template': async ({ context, operation }) => {
      const resolved = await getDocuments(context).operation(operation)
      const { group = '', version = '', kind = '' } = resolved.body ?? {}
      const api = contexts.get(context)
      const schema = version === '' ? null : await tryLoadSchema(api, group, version, kind)
      return createBodyTemplate(resolved, schema)
    },
    'explorer.fields': async ({ context, group, version, kind, path }) =>
      getFieldDetails(await contexts.get(context).schema(group, version, kind), path),
    'explorer.searchFields': async ({ context, group, version, kind, text }) =>
      searchFields(await contexts.get(context).schema(group, version, kind), text),
    'explorer.fieldVersions': async ({ context, group, kind, path }) => {
      const api = contexts.get(context)
      return Promise.all(
        versionsOf(api, group, kind).map(async version =>
          getFieldVersion(version, await tryLoadSchema(api, group, version, kind), path),
        ),
      )
    },
    'explorer.compareVersions': async ({ context, group, kind, from, to }) => {
      const api = contexts.get(context)
      const [before, after] = await Promise.all([api.schema(group, from, kind), api.schema(group, to, kind)])
      return diffSchemas(before, after)
    },
  }
}

/** Returns the served versions of a kind, in discovery order. */
function versionsOf(api: ApiClient, group: string, kind: string): readonly string[] {
  const served = api.discovery.get().resources.filter(info => info.group === group && info.kind === kind)
  return [...new Set(served.map(({ version }) => version))]
}

function tryLoadSchema(api: ApiClient, group: string, version: string, kind: string) {
  return api.schema(group, version, kind).catch(ignoreErrors('gone'))
}

/** Opens a stream once `request` resolves. It emits nothing until then, and throws if `request` rejects. */
function deferStream<Request, Update, Value>(
  request: Promise<Request>,
  notify: () => void,
  open: (request: Request) => StreamSource<Update, Value>,
): StreamSource<Update, Value> {
  let stream: StreamSource<Update, Value> | null = null
  let failure: { readonly error: unknown } | null = null
  let isClosed = false
  request.then(
    resolved => {
      if (isClosed) return
      stream = open(resolved)
      notify()
    },
    (error: unknown) => {
      failure = { error }
      notify()
    },
  )
  return {
    nextValue: () => {
      if (failure !== null) throw failure.error
      return stream?.nextValue()
    },
    update: params => stream?.update(params),
    close: () => {
      isClosed = true
      stream?.close()
    },
  }
}
