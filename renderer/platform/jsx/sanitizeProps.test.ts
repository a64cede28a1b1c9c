import { expect, it } from 'vitest'
import { jsx, jsxs } from './jsx-runtime.ts'
import { sanitizeProps } from './sanitizeProps.ts'

const reversed = 'invoice\u202Egnp.exe'
const marked = 'invoice⟨U+202E⟩gnp.exe'

it.each([
  [{ children: reversed }, { children: marked }],
  [{ children: ['a', reversed, ['b\u0000', 3]] }, { children: ['a', marked, ['b⟨U+0000⟩', 3]] }],
  [
    { title: reversed, 'aria-label': reversed },
    { title: marked, 'aria-label': marked },
  ],
  [
    { placeholder: 'a\u200Bb', textValue: reversed },
    { placeholder: 'a⟨U+200B⟩b', textValue: marked },
  ],
])('marks invisible characters in %j', (props, expected) => {
  expect(sanitizeProps(props)).toEqual(expected)
})

it('leaves input values, URLs and non-text props unchanged', () => {
  const children = { type: 'span' }
  const props = { value: reversed, href: reversed, id: reversed, children, key: 1 }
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
  expect(jsx('p', { children: reversed }).props).toEqual({ children: marked })
  expect(jsxs(Component, { children: [reversed, marked] }).props).toEqual({ children: [marked, marked] })
})
