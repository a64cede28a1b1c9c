// Signs as electron-builder does, except that the CLI's Node binary gets its own entitlements.
import { join } from 'node:path'
import { signAsync } from '@electron/osx-sign'

const entitlements = join(import.meta.dirname, '../resources/entitlements.node.plist')

export default options =>
  signAsync({
    ...options,
    optionsForFile: file => ({
      ...options.optionsForFile(file),
      ...(file.endsWith('/Resources/cli/node') && { entitlements }),
    }),
  })
