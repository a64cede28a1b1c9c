import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './root.ts'

const tool = '(?:kubectl|helm|gatehouse)'
/** These subcommands contact no cluster, so a fixed text can suggest them. */
const localSubcommand = '(?:contexts|serve|template|kustomize)\\b'
const patterns: readonly RegExp[] = [
  // A value is inserted or appended.
  new RegExp(`(?<![\\w./-])${tool} (?:[\\w=./-]+ ){0,4}[\\w=/-]*(?:['"]?\\$?\\{\\w|['"\`] \\+)`),
  new RegExp(`\\[['"]${tool}['"], (?:\\.\\.\\.|.*\\.join\\()`),
  // The reader is told to run a command that has no context.
  new RegExp(
    `(?:\\b(?:[Rr]un|[Uu]se|[Tt]ry):? [\\\\\`"]*|\\b[Rr]un <code>|\\w: |, or \`)${tool} (?!${localSubcommand}|mcp sends)[a-z-]`,
  ),
]

function isHandWritten(line: string): boolean {
  return !/^\s*(\/\/|\/?\*)/.test(line) && patterns.some(pattern => pattern.test(line))
}

it.each([
  `\`helm \${verb} \${name}\``,
  `\`kubectl get pods --namespace=\${namespace}\``,
  `\`kubectl delete pod '\${name}'\``,
  "'kubectl delete pod ' + name",
  "['kubectl', ...args].join(' ')",
  '<code>kubectl logs {name}</code>',
  "'Run gatehouse problems for details.'",
  "'Restore the objects: kubectl apply -f FILE'",
])('detects %s', line => {
  expect(isHandWritten(line)).toBe(true)
})

it('finds no suggested command that bypasses shared/commands', () => {
  const files = globSync('{main,renderer,shared}/**/*.{ts,tsx}', { cwd: root }).filter(
    file => !/\.test\.tsx?$|^shared.commands\b/.test(file),
  )
  const lines = files.flatMap(file =>
    readFileSync(join(root, file), 'utf8')
      .split('\n')
      .filter(isHandWritten)
      .map(line => `${file}: ${line.trim()}`),
  )
  expect(files.length).toBeGreaterThan(0)
  expect(lines).toEqual([])
})
