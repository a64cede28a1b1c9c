import { contextBridge, ipcRenderer, webUtils } from 'electron'

/** The only IPC channel between the renderer and the main process. */
const channel = 'gatehouse'

contextBridge.exposeInMainWorld(
  'gatehouse',
  Object.freeze({
    send: (frame: string): void => ipcRenderer.send(channel, String(frame)),
    receive: (listener: (frame: string) => void): (() => void) => {
      const onMessage = (_event: unknown, frame: string): void => listener(frame)
      ipcRenderer.on(channel, onMessage)
      return () => ipcRenderer.off(channel, onMessage)
    },
    // Returns a dropped file's path. The renderer can see only its name.
    pathOf: (file: File): string => webUtils.getPathForFile(file),
  }),
)
