import { createServer, request, type ServerResponse } from 'node:http'
import { join } from 'node:path'
import { build } from 'esbuild'

const pageHtml = `<!doctype html><meta charset="utf-8"><title>usual</title><style>
body{margin:0;font:12px monospace}.list{height:100vh;overflow:auto}
.row{position:absolute;left:0;right:0;height:26px;display:flex;align-items:center;border-bottom:1px solid #ddd}
.active{background:#cde}.cell{flex:1;white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
</style><div id="root"></div><script src="/page.js"></script>`

export interface NaiveUiServer {
  readonly url: string
  stop(): void
}

/** Serves the naive baseline UI and proxies its API requests. */
export async function serveNaiveUi(apiServerUrl: string): Promise<NaiveUiServer> {
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'naivePage.ts')],
    bundle: true,
    minify: true,
    write: false,
    format: 'iife',
    define: { 'process.env.NODE_ENV': '"production"' },
  })
  const script = outputFiles[0]?.text ?? ''
  const httpServer = createServer((incoming, outgoing) => {
    const path = incoming.url ?? '/'
    if (path === '/') send(outgoing, 'text/html', pageHtml)
    else if (path === '/page.js') send(outgoing, 'text/javascript', script)
    else {
      const upstream = request(new URL(path, apiServerUrl), response => {
        outgoing.writeHead(response.statusCode ?? 500, response.headers)
        response.pipe(outgoing)
      })
      upstream.on('error', () => outgoing.destroy())
      outgoing.on('close', () => upstream.destroy())
      upstream.end()
    }
  })
  await new Promise<void>(resolve => httpServer.listen(0, '127.0.0.1', resolve))
  const address = httpServer.address()
  if (typeof address !== 'object' || address === null)
    throw new Error('the server is not listening on a port')
  return {
    url: `http://127.0.0.1:${address.port}/`,
    stop: () => {
      httpServer.closeAllConnections()
      httpServer.close()
    },
  }
}

function send(outgoing: ServerResponse, type: string, text: string): void {
  outgoing.writeHead(200, { 'content-type': type })
  outgoing.end(text)
}
