import { type BrowserWindow, Menu, type MenuItemConstructorOptions } from 'electron'

/** Adds the right-click menu for text fields and selected text. Electron has none by default. */
export function addContextMenu(window: BrowserWindow): void {
  window.webContents.on('context-menu', (_event, { isEditable, selectionText, editFlags }) => {
    if (!isEditable && selectionText === '') return
    const copy: MenuItemConstructorOptions = { role: 'copy', enabled: editFlags.canCopy }
    const editItems: MenuItemConstructorOptions[] = [
      { role: 'cut', enabled: editFlags.canCut },
      copy,
      { role: 'paste', enabled: editFlags.canPaste },
      { type: 'separator' },
      { role: 'selectAll', enabled: editFlags.canSelectAll },
    ]
    Menu.buildFromTemplate(isEditable ? editItems : [copy]).popup({ window })
  })
}
