// Unit tests start the workers in dist/. From source, each start would compile hundreds of files.
import { vi } from 'vitest'

vi.mock('#main/platform/workers/spawn.ts', async original => ({
  ...(await original<object>()),
  workerUrl: (_moduleUrl: string, name: string) => new URL(`../../dist/main/${name}.js`, import.meta.url),
}))
