import { expect, it } from 'vitest'
import { jsx, jsxs } from './jsx-runtime.ts'
import { sanitizeProps } from './sanitizeProps.ts'

const bidiText = 'invoice\u202Egnp.exe'
const markedText = 'invoice⟨U+202E⟩gnp.exe'

it.each([
  [{ children: bidiText }, { children: markedText }],
  [{ children: ['a', bidiText, ['b\u0000', 3]] }, { children: ['a', markedText, ['b⟨U+0000⟩', 3]] }],
  [
    { title: bidiText, 'aria-label': bidiText },
    { title: markedText, 'aria-label': markedText },
  ],
  [
    { placeholder: 'a\u200Bb', textValue: bidiText },
    { placeholder: 'a⟨U+200B⟩b', textValue: markedText },
  ],
])('marks invisible characters in %j', (props, expected) => {
  expect(sanitizeProps(props)).toEqual(expected)
})

it('leaves input values, URLs and non-text props unchanged', () => {
  const children = { type: 'span' }
  const props = { value: bidiText, href: bidiText, id: bidiText, children, key: 1 }
  expect(sanitizeProps(props)).toBe(props)
  expect(sanitizeProps(null)).toBe(null)
})

it('returns the same props if there are no invisible characters, allowing joiners', () => {
  const props = { title: 'plain', children: ['a', ['b'], '👩‍💻 क्‍ष'] }
  expect(sanitizeProps(props)).toBe(props)
})

const Component = ({ children }: { readonly children?: unknown }) => children as never

it('truncates long text and reports the omitted length', () => {
  const { children, title } = sanitizeProps({ children: 'a'.repeat(1_000_000), title: 'b'.repeat(3000) }) as {
    readonly children: string
    readonly title: string
  }
  expect(children).toHaveLength(50_000 + '⟨950,000 more characters⟩'.length)
  expect(children).toMatch(/a⟨950,000 more characters⟩$/)
  expect(title).toMatch(/b⟨1,000 more characters⟩$/)
})

it('sanitizes elements and components in the JSX runtime without marking twice', () => {
  expect(jsx('p', { children: bidiText }).props).toEqual({ children: markedText })
  expect(jsxs(Component, { children: [bidiText, markedText] }).props).toEqual({
    children: [markedText, markedText],
  })
})

it('gives no character count if markers push a tooltip over the limit', () => {
  expect(sanitizeProps({ title: '\u200b'.repeat(300) })).toEqual({
    title: `${'⟨U+200B⟩'.repeat(250)}⟨truncated⟩`,
  })
})
