import { describe, expect, it } from 'vitest'
import { listSarifResults, parseSarif } from '#test/support/sarif.ts'
import { formatAnnotations } from './annotations.ts'
import type { CheckReport, CheckResult } from './results.ts'
import { formatResultsMarkdown } from './resultsMarkdown.ts'
import { formatSarif } from './sarif.ts'

const result = (fields: Partial<CheckResult> = {}): CheckResult => ({
  ...{ rule: 'limits', level: 'error', label: 'Denied', message: 'too many' },
  object: { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'shop', name: 'web' },
  ...fields,
})
const report = (fields: Partial<CheckReport>): CheckReport => ({
  ...{ summary: 'Checked', results: [], gaps: [], skipped: [], assumptions: [] },
  ...fields,
})
const sarifOf = (...results: CheckResult[]) => formatSarif(report({ results }), '1')

describe('SARIF', () => {
  it.each([
    ['plain, with [brackets] (and others)', 'plain, with [brackets] (and others)'],
    ['[click](https://example.com)', '[click\\](https://example.com)'],
    ['[a](1) [b](2)', '[a\\](1) [b\\](2)'],
  ])('escapes only link syntax: %j', (message, text) =>
    expect(parseSarif(sarifOf(result({ message }))).results[0]?.message).toEqual({ text }),
  )

  it('keeps the 25,000 most severe results, and reports the cut', () => {
    const results = [
      ...Array<CheckResult>(25_000).fill(result({ level: 'note' })),
      result({ level: 'error' }),
    ]
    const [run] = JSON.parse(formatSarif(report({ results }), '1')).runs
    expect([run.results.length, run.results[0].level]).toEqual([25_000, 'error'])
    expect(run.invocations[0].toolExecutionNotifications).toEqual([
      { level: 'warning', message: { text: expect.stringContaining('of 25,001 results') } },
    ])
  })

  it('lists gaps as warnings of a successful run', () => {
    const getInvocation = (gaps: readonly string[]) =>
      parseSarif(formatSarif(report({ gaps, assumptions: ['a'], skipped: ['s'] }), '1')).invocations[0]
    expect(getInvocation([])?.executionSuccessful).toBe(true)
    expect(getInvocation(['[x](y)'])).toEqual({
      executionSuccessful: true,
      toolExecutionNotifications: [
        { level: 'warning', message: { text: '[x\\](y)' } },
        { level: 'note', message: { text: 'a' } },
        { level: 'note', message: { text: 's' } },
      ],
    })
  })

  it('encodes paths as URIs, and gives an object without a file a virtual path', () => {
    const role = { apiVersion: 'v1', kind: 'Role', namespace: '', name: 'system:a b' }
    expect(
      listSarifResults(
        sarifOf(result({ position: { file: 'a:b/é #1%.yaml', line: 3 } }), result({ object: role })),
      ),
    ).toEqual([
      'error limits a%3Ab/%C3%A9%20%231%25.yaml:3',
      'error limits kubernetes-objects/v1/Role/system%3Aa%20b:1',
    ])
  })

  it('names the object if the position does not', () => {
    const log = sarifOf(result({ position: { file: 'draft.yaml', line: 1, isIndirect: true } }))
    expect(parseSarif(log).results[0]?.message.text).toBe('Deployment shop/web: too many')
  })

  it('is checked by a validator that rejects bad lines and URIs', () => {
    const log = sarifOf(result({ position: { file: 'a.yaml', line: 1 } }))
    expect(() => parseSarif(log.replace('"startLine": 1', '"startLine": 0'))).toThrow()
    expect(() => parseSarif(log.replace('a.yaml', 'a b.yaml'))).toThrow()
  })
})

describe('GitHub annotations', () => {
  it('keeps each message in one command', () => {
    const position = { file: 'a,b:c%.yaml', line: 2 }
    const results = [result({ position, rule: 'x,line=9::', message: '100%\r\n::add-mask::x\u001b' })]
    expect(formatAnnotations(report({ results })).split('\n')).toEqual([
      '::notice title=Gatehouse::Checked · 1 result (Denied: 1)',
      '::error file=a%2Cb%3Ac%25.yaml,line=2,title=Denied%3A x%2Cline=9%3A%3A::Deployment shop/web: 100%25%0D%0A::add-mask::x⟨U+001B⟩',
      '',
    ])
  })

  it('lists gaps before results, and errors before notes', () => {
    const results = [result({ level: 'note', label: 'Unknown' }), result()]
    const lines = formatAnnotations(report({ results, gaps: ['g'], skipped: ['s'], assumptions: ['a'] }))
    expect(lines.trimEnd().split('\n')).toEqual([
      '::notice title=Gatehouse::Checked · 2 results (Denied: 1, Unknown: 1) · Incomplete · Some checks skipped%0Aa',
      '::warning title=Incomplete::g',
      '::error title=Denied%3A limits::Deployment shop/web: too many',
      '::notice title=Unknown%3A limits::Deployment shop/web: too many',
      '::notice title=Not checked::s',
    ])
  })
})

describe('Markdown', () => {
  it('keeps cluster text as text everywhere', () => {
    const text = '<img src=x> | [a](b)\n# c'
    const results = [result({ message: text, rule: text, position: { file: text, line: 1 } })]
    const lists = { gaps: [text], skipped: [text], assumptions: [text] }
    const markdown = formatResultsMarkdown(report({ summary: text, results, ...lists }))
    expect(markdown.split('\\<img src=x\\> \\| \\[a\\](b) \\# c')).toHaveLength(8)
  })

  it('folds assumptions, but not gaps', () => {
    expect(formatResultsMarkdown(report({ gaps: ['g'], assumptions: ['a'] }))).toContain(
      '**Incomplete**\n\n- g\n\n<details><summary>Assumptions</summary>\n\n- a\n\n</details>\n',
    )
  })

  it('fits into a comment, and still counts what it leaves out', () => {
    const texts = Array.from({ length: 300 }, () => '*'.repeat(2000))
    const results = [
      result({ level: 'note', label: 'Unknown' }),
      ...texts.map(message => result({ message })),
    ]
    const markdown = formatResultsMarkdown(
      report({ results, gaps: texts, skipped: texts, assumptions: texts }),
    )
    expect(markdown.length).toBeLessThan(65_536)
    expect(markdown).toMatch(/^### Checked · 301 results \(Denied: 300, Unknown: 1\) · Incomplete/)
    const shownCount = markdown.match(/^\| Denied/gm)?.length ?? 0
    expect(markdown).toContain(`\n\n${301 - shownCount} more lines not shown.`)
  })
})
