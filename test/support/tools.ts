import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

export type Tool = 'nginx' | 'helm' | 'kustomize'

/** Path of an external program that `.ci/run` installs, or undefined when it is not installed. */
export function findTool(name: Tool): string | undefined {
  const folders = [...(process.env.PATH ?? '').split(delimiter), '/usr/sbin']
  return folders
    .map(folder => join(folder, process.platform === 'win32' ? `${name}.exe` : name))
    .find(path => existsSync(path))
}
