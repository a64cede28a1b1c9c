import { realpathSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { createLogger, createServer } from 'vite'
import { root } from '../root.ts'

export interface RendererServer {
  readonly origin: string
  reloadPage(): void
  close(): Promise<void>
}

/** Serves the renderer with hot reload, and forwards a browser's connection to the engine. */
export async function startRendererServer(cacheDir: string, enginePort: number): Promise<RendererServer> {
  const host = '127.0.0.1'
  const logger = createLogger('info', { allowClearScreen: false })
  const server = await createServer({
    configFile: join(root, 'build/vite.config.ts'),
    cacheDir,
    customLogger: {
      ...logger,
      // The page keeps trying to connect while the engine restarts.
      error: (message, options) => {
        if (!message.includes('ws proxy')) logger.error(message, options)
      },
    },
    // A library that Vite finds only later would reload the page.
    optimizeDeps: { entries: ['index.html', '**/*.worker.ts', 'platform/jsx/jsx-*.ts'] },
    server: {
      host,
      cors: false,
      fs: {
        allow: [
          cacheDir,
          ...['renderer', 'shared', 'node_modules'].map(name => realpathSync(join(root, name))),
        ],
      },
      proxy: { '^/ws$': { target: `ws://${host}:${enginePort}`, ws: true } },
    },
  })
  await server.listen()
  const address = server.httpServer?.address() as AddressInfo
  return {
    origin: `http://${host}:${address.port}`,
    reloadPage: () => server.ws.send({ type: 'full-reload' }),
    close: () => server.close(),
  }
}
