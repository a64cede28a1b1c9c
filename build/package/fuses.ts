import { existsSync } from 'node:fs'
import { open, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { FuseState, FuseV1Options, getCurrentFuseWire } from '@electron/fuses'
import { readConfiguration, type Section } from './configuration.ts'
import { dummyHeader } from './runtime.ts'

const fusesByOption: Readonly<Record<string, FuseV1Options>> = {
  runAsNode: FuseV1Options.RunAsNode,
  enableCookieEncryption: FuseV1Options.EnableCookieEncryption,
  enableNodeOptionsEnvironmentVariable: FuseV1Options.EnableNodeOptionsEnvironmentVariable,
  enableNodeCliInspectArguments: FuseV1Options.EnableNodeCliInspectArguments,
  enableEmbeddedAsarIntegrityValidation: FuseV1Options.EnableEmbeddedAsarIntegrityValidation,
  onlyLoadAppFromAsar: FuseV1Options.OnlyLoadAppFromAsar,
  grantFileProtocolExtraPrivileges: FuseV1Options.GrantFileProtocolExtraPrivileges,
}

/** Returns the fuses configured in electron-builder.yml, with overrides applied. */
export async function readExpectedFuses(overrides: Section): Promise<ReadonlyMap<FuseV1Options, boolean>> {
  const { electronFuses } = await readConfiguration()
  const fuses = { ...(electronFuses as Section), ...(overrides.electronFuses as Section) }
  return new Map(
    Object.entries(fuses as Readonly<Record<string, boolean>>).flatMap(([option, value]) => {
      const fuse = fusesByOption[option]
      return fuse === undefined ? [] : [[fuse, value] as const]
    }),
  )
}

export async function isDummyExecutable(executable: string): Promise<boolean> {
  // A macOS app is a folder.
  if (executable.endsWith('.app')) return false
  const file = await open(executable)
  try {
    const { buffer, bytesRead } = await file.read(
      Buffer.alloc(dummyHeader.length * 2),
      0,
      dummyHeader.length * 2,
      0,
    )
    return buffer.subarray(0, bytesRead).toString('utf8').startsWith(dummyHeader)
  } finally {
    await file.close()
  }
}

/** Finds the executables of the unpacked apps in electron-builder's output folder. */
export async function findExecutables(releaseDir: string): Promise<readonly string[]> {
  const folders = (await readdir(releaseDir)).filter(name => /(-unpacked|^mac.*)$/.test(name))
  return folders
    .flatMap(name =>
      ['gatehouse', 'Gatehouse.exe', 'Gatehouse.app'].map(executable => join(releaseDir, name, executable)),
    )
    .filter(existsSync)
}

/** Returns one message for each fuse that differs from the configuration. */
export async function validateFuses(executable: string, overrides: Section = {}): Promise<readonly string[]> {
  const wire = await getCurrentFuseWire(executable)
  return [...(await readExpectedFuses(overrides))].flatMap(([fuse, isEnabled]) => {
    const state = wire[fuse]
    const expected = isEnabled ? FuseState.ENABLE : FuseState.DISABLE
    const name = FuseV1Options[fuse]
    return state === expected
      ? []
      : [`${executable}: fuse ${name} is ${String(state)}, expected ${isEnabled ? 'on' : 'off'}`]
  })
}
