/** Generates a sample container's log lines. Deterministic for a given random sequence. */
export interface LogProfile {
  /** Milliseconds between entries. */
  readonly intervalMs: number
  readonly startup: (ctx: LogContext) => readonly string[]
  /** Lines written once per interval. */
  readonly recurring: (ctx: LogContext) => readonly string[]
  /** The final lines of a failed run. */
  readonly failure?: (ctx: LogContext) => readonly string[]
}

export interface LogContext {
  /** Numbers in [0, 1). */
  readonly random: () => number
  /** Milliseconds since the epoch. */
  readonly now: number
  readonly pod: string
}

const pick = <T>({ random }: LogContext, choices: readonly T[]): T =>
  choices[Math.floor(random() * choices.length)] as T
const randomInt = ({ random }: LogContext, from: number, to: number): number =>
  from + Math.floor(random() * (to - from + 1))
const randomHex = (ctx: LogContext, length: number): string =>
  Array.from({ length }, () => randomInt(ctx, 0, 15).toString(16)).join('')
const isoTime = (now: number): string => new Date(now).toISOString()
const randomIp = (ctx: LogContext): string => `10.42.${randomInt(ctx, 1, 3)}.${randomInt(ctx, 11, 60)}`

const products = [
  'lantern-brass',
  'deck-chair',
  'signal-flare',
  'anchor-small',
  'sea-chart',
  'rope-12mm',
] as const
const paths = [
  '/',
  '/products/lantern-brass',
  '/cart',
  '/search?q=rope',
  '/assets/app.4f1c.js',
  '/api/cart/items',
] as const
const userAgents = [
  'Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0',
  'Mozilla/5.0 (iPhone; CPU iPhone OS 19_1 like Mac OS X) AppleWebKit/605.1.15',
  'kube-probe/1.36',
] as const
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'] as const

/** nginx access logs with occasional errors. */
const nginx: LogProfile = {
  intervalMs: 1500,
  startup: ({ now }) => [
    '/docker-entrypoint.sh: Configuration complete; ready for start up',
    `${nginxTime(now)} [notice] 1#1: nginx/1.29.3`,
    `${nginxTime(now)} [notice] 1#1: start worker processes`,
  ],
  recurring: ctx => {
    const status = pick(ctx, [200, 200, 200, 200, 200, 304, 304, 404, 499, 502])
    const path = pick(ctx, paths)
    const date = new Date(ctx.now)
    const timestamp = `${String(date.getUTCDate()).padStart(2, '0')}/${months[date.getUTCMonth()]}/${date.getUTCFullYear()}:${isoTime(ctx.now).slice(11, 19)} +0000`
    const line = `${randomIp(ctx)} - - [${timestamp}] "GET ${path} HTTP/1.1" ${status} ${randomInt(ctx, 0, 42_000)} "-" "${pick(ctx, userAgents)}" ${(ctx.random() * 0.4).toFixed(3)}`
    if (status !== 502) return [line]
    return [
      `${nginxTime(ctx.now)} [error] 29#29: *${randomInt(ctx, 1000, 99_999)} connect() failed (111: Connection refused) while connecting to upstream, client: ${randomIp(ctx)}, server: shop, request: "GET ${path} HTTP/1.1", upstream: "http://10.96.21.64:8080${path}"`,
      line,
    ]
  },
}

const nginxTime = (now: number): string => isoTime(now).slice(0, 19).replaceAll('-', '/').replace('T', ' ')

function klogLine(ctx: LogContext, severity: 'I' | 'W' | 'E', file: string, text: string): string {
  const timestamp = isoTime(ctx.now)
  const prefix = `${severity}${timestamp.slice(5, 7)}${timestamp.slice(8, 10)} ${timestamp.slice(11, 23)}000`
  return `${prefix}       1 ${file}] ${text}`
}

/** klog output of a Kubernetes controller. */
const klog: LogProfile = {
  intervalMs: 7000,
  startup: ctx => [
    klogLine(ctx, 'I', 'main.go:71', '"Starting" version="v1.36.3" goVersion="go1.26.1"'),
    klogLine(ctx, 'I', 'shared_informer.go:350', '"Waiting for caches to sync" controller="config"'),
    klogLine(ctx, 'I', 'shared_informer.go:357', '"Caches are synced" controller="config"'),
  ],
  recurring: ctx => {
    const object = `${pick(ctx, ['shop', 'payments', 'platform'])}/${pick(ctx, ['web', 'cart', 'gateway', 'ledger'])}`
    switch (randomInt(ctx, 0, 9)) {
      case 0: {
        const text = `k8s.io/client-go/informers/factory.go:160: watch of *v1.EndpointSlice ended with: too old resource version: ${randomInt(ctx, 480_000, 490_000)} (481516)`
        return [klogLine(ctx, 'W', 'reflector.go:569', text)]
      }
      case 1: {
        const text = `"Reconciler error" err="Operation cannot be fulfilled on deployments.apps: the object has been modified; please apply your changes to the latest version" object="${object}" reconcileID="${randomHex(ctx, 8)}"`
        return [klogLine(ctx, 'E', 'controller.go:142', text)]
      }
      default: {
        const text = `"Reconciled" object="${object}" duration="${randomInt(ctx, 2, 80)}ms"`
        return [klogLine(ctx, 'I', 'controller.go:98', text)]
      }
    }
  },
}

/** pino JSON lines, with numeric levels. */
const pino: LogProfile = {
  intervalMs: 2500,
  startup: ctx => [pinoLine(ctx, 30, 'server listening', { port: 8080 })],
  recurring: ctx => {
    const req = { id: randomHex(ctx, 12), method: pick(ctx, ['GET', 'POST', 'PUT']), url: '/api/cart/items' }
    const res = { statusCode: pick(ctx, [200, 200, 200, 201, 409]) }
    switch (randomInt(ctx, 0, 11)) {
      case 0:
        return [
          pinoLine(ctx, 50, 'could not reserve stock', {
            req,
            err: { type: 'TimeoutError', message: 'catalog did not answer in 2000 ms' },
          }),
        ]
      case 1:
        return [pinoLine(ctx, 40, 'retrying', { req, attempt: 2 })]
      case 2:
        return [pinoLine(ctx, 20, 'cache miss', { key: `cart:${randomHex(ctx, 6)}` })]
      default:
        return [pinoLine(ctx, 30, 'request completed', { req, res, responseTime: randomInt(ctx, 3, 240) })]
    }
  },
}

function pinoLine({ now, pod }: LogContext, level: number, msg: string, fields: object): string {
  return JSON.stringify({ level, time: now, pid: 1, hostname: pod, ...fields, msg })
}

/** zap JSON lines, with string levels. */
const zap: LogProfile = {
  intervalMs: 3500,
  startup: ctx => [zapLine(ctx, 'info', 'catalog/main.go:41', 'listening', { addr: ':8080' })],
  recurring: ctx => {
    const product = pick(ctx, products)
    switch (randomInt(ctx, 0, 9)) {
      case 0: {
        const fields = { error: 'context deadline exceeded', product, trace_id: randomHex(ctx, 16) }
        return [zapLine(ctx, 'error', 'catalog/store.go:203', 'query failed', fields)]
      }
      case 1: {
        const fields = { product, elapsed_ms: randomInt(ctx, 500, 2400) }
        return [zapLine(ctx, 'warn', 'catalog/store.go:188', 'slow query', fields)]
      }
      default: {
        const fields = { product, elapsed_ms: randomInt(ctx, 1, 60) }
        return [zapLine(ctx, 'info', 'catalog/http.go:77', 'served', fields)]
      }
    }
  },
}

function zapLine({ now }: LogContext, level: string, caller: string, msg: string, fields: object): string {
  return JSON.stringify({ level, ts: isoTime(now), caller, msg, ...fields })
}

const javaTrace = [
  'java.util.concurrent.TimeoutException: shard search_products[2] did not answer within 1500 ms',
  '\tat example.lanternfish.search.ShardClient.await(ShardClient.java:118)',
  '\tat example.lanternfish.search.QueryPhase.collect(QueryPhase.java:64)',
  '\tat java.base/java.util.concurrent.ThreadPoolExecutor.runWorker(ThreadPoolExecutor.java:1144)',
  '\tat java.base/java.lang.Thread.run(Thread.java:1583)',
  'Caused by: java.net.SocketTimeoutException: Read timed out',
  '\tat java.base/sun.nio.ch.NioSocketImpl.timedRead(NioSocketImpl.java:278)',
  '\t... 12 more',
]

const javaLine = ({ now }: LogContext, level: string, logger: string, text: string): string =>
  `${isoTime(now).slice(0, 23).replace('T', ' ')} ${level.padStart(5)} 1 --- [search] e.lanternfish.${logger.padEnd(26)} : ${text}`

/** A Java service with occasional stack traces. */
const java: LogProfile = {
  intervalMs: 5000,
  startup: ctx => [
    javaLine(ctx, 'INFO', 'search.SearchApplication', 'Starting SearchApplication using Java 21.0.9'),
    javaLine(ctx, 'INFO', 'search.SearchApplication', 'Started SearchApplication in 6.214 seconds'),
  ],
  recurring: ctx => {
    if (ctx.random() < 0.06)
      return [javaLine(ctx, 'ERROR', 'search.QueryPhase', 'Query failed'), ...javaTrace]
    if (ctx.random() < 0.15) {
      const text = `Merging ${randomInt(ctx, 3, 12)} segments took ${randomInt(ctx, 900, 4000)} ms`
      return [javaLine(ctx, 'WARN', 'search.MergePolicy', text)]
    }
    const text = `q="${pick(ctx, products)}" hits=${randomInt(ctx, 0, 300)} took=${randomInt(ctx, 4, 190)}ms`
    return [javaLine(ctx, 'INFO', 'search.QueryLog', text)]
  },
}

const logfmt: LogProfile = {
  intervalMs: 2000,
  startup: ({ now }) => [`time=${isoTime(now)} level=INFO msg="gateway ready" port=8443 version=4.1.1`],
  recurring: ctx => {
    const payment = `pay_${randomHex(ctx, 10)}`
    switch (randomInt(ctx, 0, 9)) {
      case 0:
        return [
          `time=${isoTime(ctx.now)} level=ERROR msg="capture failed" payment=${payment} provider=tidepay code=card_declined`,
        ]
      case 1:
        return [
          `time=${isoTime(ctx.now)} level=WARN msg="provider slow" provider=tidepay elapsed=${randomInt(ctx, 900, 2800)}ms`,
        ]
      case 2:
        return [
          `time=${isoTime(ctx.now)} level=DEBUG msg="idempotency key seen before" key=${randomHex(ctx, 16)}`,
        ]
      default:
        return [
          `time=${isoTime(ctx.now)} level=INFO msg="payment captured" payment=${payment} amount=${randomInt(ctx, 500, 99_000)} currency=EUR elapsed=${randomInt(ctx, 40, 420)}ms`,
        ]
    }
  },
}

/** PostgreSQL-style checkpoint logs. */
const database: LogProfile = {
  intervalMs: 12_000,
  startup: ({ now }) => [
    `${isoTime(now).replace('T', ' ').replace('Z', '')} UTC [1] LOG:  starting ledger 8.3.1, 64-bit`,
    `${isoTime(now).replace('T', ' ').replace('Z', '')} UTC [1] LOG:  database system is ready to accept connections`,
  ],
  recurring: ctx => {
    const prefix = `${isoTime(ctx.now).replace('T', ' ').replace('Z', '')} UTC [${randomInt(ctx, 30, 90)}]`
    if (ctx.random() < 0.12)
      return [
        `${prefix} ERROR:  deadlock detected`,
        `${prefix} DETAIL:  Process ${randomInt(ctx, 30, 60)} waits for ShareLock on transaction ${randomInt(ctx, 9_000_000, 9_100_000)}.`,
      ]
    return [
      `${prefix} LOG:  checkpoint complete: wrote ${randomInt(ctx, 20, 900)} buffers (${(ctx.random() * 3).toFixed(1)}%); write=${randomInt(ctx, 2, 27)}.${randomInt(ctx, 100, 999)} s`,
    ]
  },
}

const ansiColorByLevel: Readonly<Record<string, number>> = { info: 32, warn: 33, error: 31, debug: 36 }

/** Output with ANSI colors. */
const colored: LogProfile = {
  intervalMs: 6000,
  startup: ({ now }) => [
    `\u001b[1mLog Agent v3.2.0\u001b[0m`,
    `[${isoTime(now)}] [\u001b[32m info\u001b[0m] [engine] started (pid=1)`,
  ],
  recurring: ctx => {
    const level = pick(ctx, ['info', 'info', 'info', 'info', 'warn', 'debug', 'error'])
    const text = {
      info: `[input:tail] inotify_fs_add(): inode=${randomInt(ctx, 10_000, 99_999)} watch_fd=${randomInt(ctx, 1, 60)} name=/var/log/containers/${pick(ctx, ['web', 'cart', 'gateway'])}.log`,
      warn: `[engine] failed to flush chunk '1-${randomHex(ctx, 8)}', retry in ${randomInt(ctx, 5, 30)} seconds`,
      debug: `[output:http] ${randomInt(ctx, 20, 400)} records sent`,
      error: '[output:http] logs.lanternfish.example:443, HTTP status=\u001b[1m503\u001b[22m',
    }[level]
    return [`[${isoTime(ctx.now)}] [\u001b[${ansiColorByLevel[level]}m${level.padStart(5)}\u001b[0m] ${text}`]
  },
}

/** CoreDNS query logs. */
const dns: LogProfile = {
  intervalMs: 9000,
  startup: () => [
    '.:53',
    '[INFO] plugin/reload: Running configuration SHA512 = 5a9c1f',
    'CoreDNS-1.12.1',
    'linux/amd64, go1.26.1, 707c7c1',
  ],
  recurring: ctx => {
    if (ctx.random() < 0.08)
      return [
        `[ERROR] plugin/errors: 2 tide.example. A: read udp ${randomIp(ctx)}:${randomInt(ctx, 30_000, 60_000)}->10.20.0.1:53: i/o timeout`,
      ]
    return [
      `[INFO] ${randomIp(ctx)}:${randomInt(ctx, 30_000, 60_000)} - ${randomInt(ctx, 1, 65_535)} "A IN ${pick(ctx, ['catalog', 'ledger', 'search'])}.shop.svc.cluster.local. udp 53 false 512" NOERROR qr,aa,rd 104 0.000${randomInt(ctx, 100, 400)}s`,
    ]
  },
}

/** Progress output that overwrites its line with carriage returns. */
const job: LogProfile = {
  intervalMs: 1000,
  startup: () => ['\u001b[36m==>\u001b[0m reading the queue'],
  recurring: ctx => [
    [0, 25, 50, 75, 100]
      .map(percent => `processing batch ${randomInt(ctx, 100, 999)} ${String(percent).padStart(3)} %`)
      .join('\r'),
  ],
}

/** Always crashes at startup because its model file is missing. */
const failing: LogProfile = {
  intervalMs: 600,
  startup: ctx => [
    javaLine(ctx, 'INFO', 'fraud.FraudCheck', 'Starting FraudCheck v0.22.0'),
    javaLine(ctx, 'INFO', 'fraud.ModelLoader', 'Loading model from /models/v7'),
  ],
  recurring: () => [],
  failure: ctx => [
    javaLine(ctx, 'ERROR', 'fraud.FraudCheck', 'Could not start'),
    'java.io.FileNotFoundException: /models/v7/weights.bin (No such file or directory)',
    '\tat java.base/java.io.FileInputStream.open0(Native Method)',
    '\tat example.lanternfish.fraud.ModelLoader.read(ModelLoader.java:52)',
    '\tat example.lanternfish.fraud.FraudCheck.main(FraudCheck.java:31)',
  ],
}

const profilesByContainer: ReadonlyMap<string, LogProfile> = new Map([
  ['web', nginx],
  ['cart', pino],
  ['catalog', zap],
  ['search', java],
  ['gateway', logfmt],
  ['ledger', database],
  ['log-agent', colored],
  ['coredns', dns],
  ['thumbnails', job],
  ['settle', job],
  ['fraud-check', failing],
])

export function getLogProfile(container: string): LogProfile {
  return profilesByContainer.get(container) ?? klog
}
