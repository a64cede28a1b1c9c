import { existsSync } from 'node:fs'
import { open, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { FuseState, FuseV1Options, getCurrentFuseWire } from '@electron/fuses'
import { configuration, type Section } from './configuration.ts'
import { dummyMark } from './runtime.ts'

const fuseOfOption: Readonly<Record<string, FuseV1Options>> = {
  runAsNode: FuseV1Options.RunAsNode,
  enableCookieEncryption: FuseV1Options.EnableCookieEncryption,
  enableNodeOptionsEnvironmentVariable: FuseV1Options.EnableNodeOptionsEnvironmentVariable,
  enableNodeCliInspectArguments: FuseV1Options.EnableNodeCliInspectArguments,
  enableEmbeddedAsarIntegrityValidation: FuseV1Options.EnableEmbeddedAsarIntegrityValidation,
  onlyLoadAppFromAsar: FuseV1Options.OnlyLoadAppFromAsar,
  grantFileProtocolExtraPrivileges: FuseV1Options.GrantFileProtocolExtraPrivileges,
}

/** Returns the fuses configured in electron-builder.yml, with overrides applied. */
export async function wantedFuses(changes: Section): Promise<ReadonlyMap<FuseV1Options, boolean>> {
  const { electronFuses } = await configuration()
  const fuses = { ...(electronFuses as Section), ...(changes.electronFuses as Section) }
  return new Map(
    Object.entries(fuses as Readonly<Record<string, boolean>>).flatMap(([option, value]) => {
      const fuse = fuseOfOption[option]
      return fuse === undefined ? [] : [[fuse, value] as const]
    }),
  )
}

export async function isDummy(program: string): Promise<boolean> {
  // A macOS app is a folder.
  if (program.endsWith('.app')) return false
  const file = await open(program)
  try {
    const { buffer, bytesRead } = await file.read(
      Buffer.alloc(dummyMark.length * 2),
      0,
      dummyMark.length * 2,
      0,
    )
    return buffer.subarray(0, bytesRead).toString('utf8').startsWith(dummyMark)
  } finally {
    await file.close()
  }
}

/** Finds the executables of the unpacked apps in electron-builder's output folder. */
export async function packedPrograms(release: string): Promise<readonly string[]> {
  const folders = (await readdir(release)).filter(name => /(-unpacked|^mac.*)$/.test(name))
  return folders
    .flatMap(name =>
      ['gatehouse', 'Gatehouse.exe', 'Gatehouse.app'].map(program => join(release, name, program)),
    )
    .filter(existsSync)
}

/** Returns one message for each fuse that differs from the configuration. */
export async function wrongFuses(program: string, changes: Section = {}): Promise<readonly string[]> {
  const wire = await getCurrentFuseWire(program)
  return [...(await wantedFuses(changes))].flatMap(([fuse, on]) => {
    const state = wire[fuse]
    const wanted = on ? FuseState.ENABLE : FuseState.DISABLE
    const name = FuseV1Options[fuse]
    return state === wanted
      ? []
      : [`${program}: fuse ${name} is ${String(state)}, wanted ${on ? 'on' : 'off'}`]
  })
}
