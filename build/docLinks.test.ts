import { existsSync, globSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, it } from 'vitest'
import { root } from './root.ts'

interface Link {
  /** The file that contains the link. */
  readonly source: string
  /** A path from the repository's root, with an optional `#anchor`. */
  readonly target: string
}

/** Recordings of earlier releases, which are never edited. */
const releasedCases = /^test\/cases\/release-/

function listFiles(...patterns: readonly string[]): readonly string[] {
  return globSync(patterns, { cwd: root })
    .map(file => file.replaceAll('\\', '/'))
    .filter(file => !releasedCases.test(file))
}

function read(file: string): string {
  return readFileSync(join(root, file), 'utf8')
}

function withoutCodeBlocks(markdown: string): string {
  return markdown.replace(/^ *```[\s\S]*?^ *```/gm, '')
}

/** Returns the anchors that GitHub gives to the headings, which numbers repeated ones. */
function getAnchors(markdown: string): readonly string[] {
  const slugs = [...withoutCodeBlocks(markdown).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  )
  return slugs.map((slug, index) => {
    const repeats = slugs.slice(0, index).filter(earlier => earlier === slug).length
    return repeats === 0 ? slug : `${slug}-${repeats}`
  })
}

function getMarkdownLinks(source: string): readonly Link[] {
  const prose = withoutCodeBlocks(read(source)).replace(/`[^`\n]*`/g, '')
  return [...prose.matchAll(/\]\((?![a-z]+:)([^)\s]+)\)/g)].map(([, href = '']) => ({
    source,
    target: href.startsWith('#') ? `${source}${href}` : posix.join(posix.dirname(source), href),
  }))
}

/** Finds paths such as `docs/README.md#guides` in code and comments, but not inside URLs. */
function getDocsPaths(source: string): readonly Link[] {
  const paths = read(source).match(/(?<!\w\/|\w)docs\/[\w/-]+\.(md|png)(#[\w-]+)?/g) ?? []
  return paths.map(target => ({ source, target }))
}

function findBroken(links: readonly Link[]): readonly Link[] {
  const anchorsByPage = new Map<string, readonly string[]>()
  return links.filter(({ target }) => {
    const [path = '', anchor] = target.split('#')
    if (!existsSync(join(root, path))) return true
    if (anchor === undefined) return false
    const anchors = anchorsByPage.get(path) ?? getAnchors(read(path))
    anchorsByPage.set(path, anchors)
    return !anchors.includes(anchor)
  })
}

const pages = listFiles('*.md', '{docs,test}/**/*.md')

it('reports a missing page, picture or anchor', () => {
  const targets = ['missing.md', 'missing.png', 'README.md#missing']
  const links = [...targets, 'README.md#limits'].map(target => ({ source: 'README.md', target }))
  expect(findBroken(links).map(link => link.target)).toEqual(targets)
})

it('resolves every relative link, picture and anchor in the Markdown files', () => {
  const links = pages.flatMap(getMarkdownLinks)
  expect(links).toContainEqual({ source: 'README.md', target: 'docs/screenshots/webhooks.png' })
  expect(findBroken(links)).toEqual([])
})

it('resolves every docs path in the source', () => {
  const sources = listFiles(
    '*.{ts,yml}',
    '.github/**/*.yml',
    '{build,main,preload,renderer,shared,test}/**/*.{ts,tsx,mjs,go}',
  )
  const links = [...sources, ...pages].flatMap(getDocsPaths)
  expect(links).toContainEqual({ source: 'shared/policy/findings/checkInput.ts', target: 'docs/findings.md' })
  expect(findBroken(links)).toEqual([])
})
