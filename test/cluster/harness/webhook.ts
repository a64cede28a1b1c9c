import { request } from 'node:https'

/** A received AdmissionReview. */
export interface WebhookRecord {
  readonly time: string
  readonly path: string
  /** The host that the API server called, e.g. NAME.NAMESPACE.svc for a Service. */
  readonly host: string
  readonly review: {
    readonly request: {
      readonly uid: string
      readonly operation: string
      readonly name?: string
      readonly namespace?: string
      readonly dryRun?: boolean
      readonly subResource?: string
      readonly resource: { readonly group: string; readonly version: string; readonly resource: string }
      readonly userInfo: { readonly username?: string; readonly groups?: readonly string[] }
      readonly object?: unknown
      readonly oldObject?: unknown
      readonly options?: unknown
    }
  }
}

/** A scripted webhook response. `{}` allows the request unchanged. */
export interface ScriptedResponse {
  readonly allowed?: boolean
  readonly status?: Readonly<Record<string, unknown>>
  readonly patch?: readonly object[]
  /** Sent verbatim as the patch, even if invalid. */
  readonly patchRaw?: string
  readonly warnings?: readonly string[]
  readonly auditAnnotations?: Readonly<Record<string, string>>
  readonly delayMs?: number
  /** Responds with this status and `body` instead of an AdmissionReview. */
  readonly httpStatus?: number
  readonly body?: string
}

export interface WebhookClientConfig {
  readonly url?: string
  readonly service?: {
    readonly namespace: string
    readonly name: string
    readonly port: number
    readonly path?: string
  }
  /** The base64-encoded CA certificate. */
  readonly caBundle: string
}

/** The recording webhook server of a cluster. */
export interface Webhook {
  /** `https://127.0.0.1:PORT`. The request path selects the webhook's behavior (see the README). */
  readonly url: string
  readonly caPem: string
  /** The host's non-loopback address, or `''` if it has none. */
  readonly serviceAddress: string
  readonly servicePort: number
  /** A clientConfig that calls `path` by URL. */
  clientConfig(path: string): WebhookClientConfig
  /** Returns the recorded requests, oldest first, optionally filtered by path prefix. */
  requests(pathPrefix?: string): Promise<readonly WebhookRecord[]>
  /** Clears the recorded requests and scripted responses. */
  clear(): Promise<void>
  /** Overrides the response for a path. */
  setResponse(path: string, response: ScriptedResponse): Promise<void>
  /** Creates a Service for this server and returns a clientConfig that calls `path` through it. */
  createService(namespace: string, name: string, path?: string): Promise<WebhookClientConfig>
}

export interface WebhookOptions {
  readonly url: string
  readonly caPem: string
  readonly serviceAddress: string
  readonly servicePort: number
  readonly makeService: (namespace: string, name: string) => Promise<void>
}

/** The port of the Services that `webhook-service` creates. */
const clusterServicePort = 443

export function connectWebhook(options: WebhookOptions): Webhook {
  const { url, caPem, serviceAddress, servicePort } = options
  const caBundle = Buffer.from(caPem).toString('base64')
  const call = (method: string, path: string, body?: string): Promise<string> =>
    callWebhook(url + path, caPem, method, body)
  return {
    url,
    caPem,
    serviceAddress,
    servicePort,
    clientConfig: path => ({ url: url + path, caBundle }),
    requests: async (pathPrefix = '') =>
      JSON.parse(
        await call('GET', `/_requests?path=${encodeURIComponent(pathPrefix)}`),
      ) as readonly WebhookRecord[],
    clear: async () => {
      await Promise.all([call('DELETE', '/_requests'), call('DELETE', '/_answers')])
    },
    setResponse: async (path, response) => {
      await call('PUT', `/_answers?path=${encodeURIComponent(path)}`, JSON.stringify(response))
    },
    createService: async (namespace, name, path) => {
      await options.makeService(namespace, name)
      return {
        service: { namespace, name, port: clusterServicePort, ...(path === undefined ? {} : { path }) },
        caBundle,
      }
    },
  }
}

function callWebhook(url: string, ca: string, method: string, body?: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const outgoing = request(url, { method, ca, agent: false }, response => {
      let text = ''
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk))
      response.once('error', reject).once('end', () => {
        if (response.statusCode === 200) resolve(text)
        else
          reject(
            new Error(
              `The webhook server responded to ${method} ${url} with ${response.statusCode}: ${text}`,
            ),
          )
      })
    })
    outgoing.once('error', reject).end(body)
  })
}
