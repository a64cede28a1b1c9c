import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'

it.each([
  ['exception', 'setTimeout(() => { throw new Error("boom") })'],
  ['promise rejection', 'void Promise.reject(new Error("boom"))'],
  ['error event', 'new (await import("node:events")).EventEmitter().emit("error", new Error("boom"))'],
])('logs an uncaught error (%s) and keeps running', (_name, failingCode) => {
  const program = `
    import { reportUncaught } from ${JSON.stringify(new URL('./uncaught.ts', import.meta.url).href)}
    reportUncaught({ error: (message, { error }) => console.log(message, error) })
    setTimeout(() => console.log('still running'), 50)
    ${failingCode}`
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    encoding: 'utf8',
  })
  expect(status).toBe(0)
  expect(stdout).toContain('uncaught exception Error: boom')
  expect(stdout).toContain('still running')
  expect(stderr).toContain('Details are in the log')
  expect(stderr).not.toContain('boom')
})
