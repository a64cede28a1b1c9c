// electron-builder runs this for each architecture, before signing.
import { Arch } from 'electron-builder'
import { addCli } from './cli.ts'

export default ({ packager, appOutDir, electronPlatformName, arch }) =>
  addCli(packager.getResourcesDir(appOutDir), electronPlatformName, Arch[arch])
