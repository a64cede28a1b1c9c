import { join } from 'node:path'
import { systemClock } from '#shared/async/index.ts'
import { loadShellEnvironment, trustExtraCas } from './cluster/session/index.ts'
import { createEngine } from './engine/engine.ts'
import { runDesktop } from './hosts/electron/desktop.ts'
import { settingsFolder } from './platform/settings/folder.ts'

runDesktop({
  // This file is bundled to dist/main/index.js, both in a checkout and in the packaged app.
  dist: join(import.meta.dirname, '..'),
  folder: settingsFolder(process.env, process.platform),
  createEngine: async version => {
    const env = await shellEnv
    trustExtraCas(env?.NODE_EXTRA_CA_CERTS)
    return createEngine({ host: 'electron', version, shellEnv: env, preloadSample: true, isRecording: true })
  },
})

// The login shell runs while Electron initializes. A second instance has already exited by now.
const shellEnv = loadShellEnvironment(process.env, process.platform, systemClock)
