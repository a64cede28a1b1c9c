#!/usr/bin/env node
// The `gatehouse` command. An installed package runs its prebuilt bundle; a checkout builds first.
import { existsSync } from 'node:fs'

const [major, minor] = process.versions.node.split('.').map(Number)

if (existsSync(new URL('./checkout.mjs', import.meta.url))) {
  await import('./checkout.mjs')
} else if (major >= 22 || (major === 21 && minor >= 7) || (major === 20 && minor >= 12)) {
  await import(new URL('../dist/main/cli.js', import.meta.url).href)
} else {
  console.error(
    `error: Gatehouse cannot run on Node ${process.versions.node}. Install Node 20.12, 22 or newer.`,
  )
  process.exitCode = 1
}
