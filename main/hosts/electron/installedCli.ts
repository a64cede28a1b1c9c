// The CLI of an installed app. It runs on its own Node binary in resources/cli (see build/package/cli.ts).

import { spawnSync } from 'node:child_process'
import { constants } from 'node:os'
import { posix, win32 } from 'node:path'
import { quoteArgument, quotePowerShellString } from '#shared/commands/index.ts'

/** On Linux `gatehouse` is both the app and the CLI. Any of these arguments selects the CLI. */
export const cliArguments: readonly string[] = [
  ...['apply', 'audit', 'check-upgrade', 'contexts', 'diff', 'drift', 'explain', 'findings', 'get'],
  ...['health', 'help', 'mcp', 'network', 'plan', 'problems', 'report', 'search', 'serve', 'test'],
  ...['timeline', 'trace', 'tree', 'who-can', 'why', '--help', '-h', '--version', '-V'],
]

export interface InstalledApp {
  readonly platform: NodeJS.Platform
  readonly resourcesPath: string
  readonly env: Readonly<Record<string, string | undefined>>
}

/**
 * Runs the CLI if the arguments name a CLI command. Needed because an AppImage has only one entry point.
 * @returns the exit code, or null if the arguments are for the desktop app
 */
export function forwardToCli(args: readonly string[], app: InstalledApp): number | null {
  if (app.platform !== 'linux' || !args.some(arg => cliArguments.includes(arg))) return null
  // The AppImage launcher adds this switch where user namespaces are unavailable.
  const forwardedArgs = args.filter(arg => arg !== '--no-sandbox')
  const { status, signal, error } = spawnSync(getLauncherPath(app), forwardedArgs, { stdio: 'inherit' })
  if (error) console.error(`error: cannot start the Gatehouse CLI: ${error.message}. Reinstall Gatehouse.`)
  return signal === null ? (status ?? 1) : 128 + constants.signals[signal]
}

/** The shell command (PowerShell on Windows) that puts `gatehouse` on the PATH. */
export function getCliSetupCommand(app: InstalledApp): string {
  if (app.platform === 'win32') {
    return [
      `$dir = ${quotePowerShellString(win32.join(app.resourcesPath, 'cli/bin'))}`,
      // The .NET accessors would permanently expand entries such as %JAVA_HOME%\bin.
      "$old = (Get-Item HKCU:\\Environment).GetValue('Path', '', 'DoNotExpandEnvironmentNames')",
      `if ($old.Split(';') -notcontains $dir) { Set-ItemProperty HKCU:\\Environment Path ("$old;$dir".TrimStart(';')) -Type ExpandString }`,
      // Deleting an unused variable notifies Explorer, which passes the new PATH to new terminals.
      "[Environment]::SetEnvironmentVariable('GATEHOUSE_UNUSED', [NullString]::Value, 'User')",
    ].join('; ')
  }
  const target = quoteArgument(app.env.APPIMAGE ?? getLauncherPath(app), 'posix')
  return `sudo mkdir -p /usr/local/bin && sudo ln -s ${target} /usr/local/bin/gatehouse`
}

function getLauncherPath(app: InstalledApp): string {
  return posix.join(app.resourcesPath, 'cli/bin/gatehouse')
}
