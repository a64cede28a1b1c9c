import { clipboard } from 'electron'
import { showMessage } from './dialogs.ts'
import { getCliSetupCommand } from './installedCli.ts'
import type { MenuEntry } from './menu.ts'

export const cliMenuEntry: MenuEntry = {
  type: 'action',
  id: 'setUpCli',
  label: 'Set Up CLI…',
  run: () => void showCliSetup(),
}

async function showCliSetup(): Promise<void> {
  const command = getCliSetupCommand(process)
  const button = await showMessage({
    type: 'info',
    message: 'Add the gatehouse command to your PATH',
    detail:
      process.platform === 'win32'
        ? `Run this command in PowerShell, then open a new terminal:\n\n${command}`
        : `If your terminal does not find gatehouse, run this command:\n\n${command}`,
    buttons: ['Copy Command', 'Close'],
    cancelId: 1,
  })
  if (button === 0) await clipboard.writeText(command)
}
