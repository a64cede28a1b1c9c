// The CLI of an installed app. It gets its own Node binary, because Electron has no standard input on
// Windows, needs a display on Linux, and has the runAsNode fuse turned off.
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { cliArguments } from '#main/hosts/electron/installedCli.ts'
import { verifyNodeBinary } from '../hashes.mjs'
import { fetchNode, getNodePackage } from '../nodeBinary.ts'
import { root } from '../root.ts'
import { stage } from './stage.ts'

const header = '#!/bin/sh\ncli=$(dirname "$(readlink -f "$0")")/..\n'
const execCli = 'exec "$cli/node" "$cli/dist/main/cli.js" "$@"'
const launchers: Readonly<Record<string, string>> = {
  darwin: `${header}${execCli}\n`,
  linux: `${header}for arg; do
  case "$arg" in ${cliArguments.join('|')}) ${execCli} ;; esac
done
exec "$cli/../../gatehouse" "$@"
`,
  win32: '@"%~dp0..\\node.exe" "%~dp0..\\dist\\main\\cli.js" %*\r\n',
}

/** Adds the bundles, Node and a launcher to `resources/cli`. */
export async function addCli(resources: string, platform: string, arch: string): Promise<void> {
  const nodePackage = getNodePackage(platform, arch)
  const { spec } = nodePackage
  const launcher = launchers[platform]
  if (launcher === undefined) throw new Error(`No CLI launcher for ${platform}.`)
  const folder = join(resources, 'cli')
  await stage(folder)
  const [node, command] = platform === 'win32' ? ['node.exe', 'gatehouse.cmd'] : ['node', 'gatehouse']
  await cp(join(fetchNode(spec), 'bin', node), join(folder, node))
  verifyNodeBinary(join(folder, node), nodePackage)
  // The Windows package has no license file.
  const licenseDir = fetchNode(platform === 'win32' ? getNodePackage('linux', 'x64').spec : spec)
  await cp(join(licenseDir, 'LICENSE'), join(folder, 'LICENSE.node.txt'))
  await mkdir(join(folder, 'bin'))
  await writeFile(join(folder, 'bin', command), launcher, { mode: 0o755 })
}

interface LinuxScripts {
  readonly afterInstall: string
  readonly afterRemove: string
}

/** Writes electron-builder's deb and rpm scripts, changed to link /usr/bin/gatehouse to the launcher. */
export async function writeLinuxScripts(folder: string): Promise<Record<'deb' | 'rpm', LinuxScripts>> {
  const write = async (format: string, name: string, firstLine = ''): Promise<string> => {
    const template = await readFile(join(root, 'node_modules/app-builder-lib/templates/linux', name), 'utf8')
    const script = template.replace(/('\/opt\/[^/']+)\/\$\{executable\}'/g, "$1/resources/cli/bin/gatehouse'")
    if (script === template) throw new Error(`Cannot find the link target in electron-builder's ${name}.`)
    const file = join(folder, `${format}-${name}`)
    await writeFile(
      file,
      script.replace(/^#!.*\n/, shebang => `${shebang}${firstLine}`),
    )
    return file
  }
  const afterInstall = await write('linux', 'after-install.tpl')
  // On upgrade, rpm runs the old removal script after the new install script. $1 counts the remaining versions.
  const skipOnUpgrade = '[ "$1" -ge 1 ] && exit 0\n'
  return {
    deb: { afterInstall, afterRemove: await write('deb', 'after-remove.tpl') },
    rpm: { afterInstall, afterRemove: await write('rpm', 'after-remove.tpl', skipOnUpgrade) },
  }
}
