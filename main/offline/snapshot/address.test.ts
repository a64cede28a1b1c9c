import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rm, symlink, utimes, writeFile } from 'node:fs/promises'
import { createServer, type Server } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { createPrivateAddress, removeStaleSockets } from './address.ts'

let folder: string
let server: Server

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gh-'))
  server = createServer()
})
afterEach(async () => {
  server.close()
  await rm(folder, { recursive: true })
})

/** Creates a socket that refuses connections, by killing the process that listens on it. */
async function createRefusingSocket(name: string): Promise<void> {
  await mkdir(join(folder, name))
  const child = spawn(process.execPath, [
    '-e',
    'require("node:net").createServer().listen(process.argv[1], () => console.log("listening"))',
    join(folder, name, 'api.sock'),
  ])
  await new Promise(resolve => child.stdout.once('data', resolve))
  const exited = new Promise(resolve => child.once('exit', resolve))
  child.kill('SIGKILL')
  await exited
}

function backdateSocket(name: string): Promise<void> {
  const anHourAgo = new Date(Date.now() - 3_600_000)
  return utimes(join(folder, name, 'api.sock'), anHourAgo, anHourAgo)
}

// Windows uses named pipes, which leave nothing behind.
it.skipIf(process.platform === 'win32')('removes only the socket folders of killed processes', async () => {
  // Six-character suffixes match the folder names that mkdtemp generates.
  await createRefusingSocket('gatehouse-aB3dE6')
  await backdateSocket('gatehouse-aB3dE6')
  await mkdir(join(folder, 'gatehouse-served'))
  await new Promise<void>(resolve => server.listen(join(folder, 'gatehouse-served', 'api.sock'), resolve))
  await backdateSocket('gatehouse-served')
  await mkdir(join(folder, 'gatehouse-empty1'))
  await mkdir(join(folder, 'gatehouse-other1'))
  await writeFile(join(folder, 'gatehouse-other1', 'notes.txt'), 'user data')
  await mkdir(join(folder, 'gatehouse-bundle-aB3dE6'))
  await writeFile(join(folder, 'gatehouse-file01'), '')
  await symlink(join(folder, 'gatehouse-other1'), join(folder, 'gatehouse-link01'))
  const expected = (await readdir(folder)).filter(name => name !== 'gatehouse-aB3dE6')
  const address = await createPrivateAddress(folder)
  await expect.poll(() => existsSync(join(folder, 'gatehouse-aB3dE6'))).toBe(false)
  await address.remove()
  expect((await readdir(folder)).sort()).toEqual(expected.sort())
})

it.skipIf(process.platform === 'win32')('keeps a new socket that is not listening yet', async () => {
  await createRefusingSocket('gatehouse-aB3dE6')
  await removeStaleSockets(folder)
  expect(existsSync(join(folder, 'gatehouse-aB3dE6', 'api.sock'))).toBe(true)
})

it('ignores a folder that cannot be listed', async () => {
  await removeStaleSockets(join(folder, 'missing'))
})
