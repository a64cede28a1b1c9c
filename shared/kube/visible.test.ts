import { expect, it } from 'vitest'
import { escapeHidden } from './visible.ts'

it.each([
  ['preserves plain text', 'web-1 läuft · 日本語 · عربي', 'web-1 läuft · 日本語 · عربي'],
  ['preserves tabs and line breaks', 'a\tb\r\nc', 'a\tb\r\nc'],
  ['preserves emoji joiners', '👩‍💻', '👩‍💻'],
  ['escapes bidi overrides', 'a\u202Eb\u202Cc', 'a⟨U+202E⟩b⟨U+202C⟩c'],
  ['escapes bidi isolates', '\u2066\u2067\u2068\u2069', '⟨U+2066⟩⟨U+2067⟩⟨U+2068⟩⟨U+2069⟩'],
  ['escapes directional characters', '\u200E\u200F\u061C', '⟨U+200E⟩⟨U+200F⟩⟨U+061C⟩'],
  ['escapes C0 and C1 controls', '\u0000\u001B[31m\u007F\u0085', '⟨U+0000⟩⟨U+001B⟩[31m⟨U+007F⟩⟨U+0085⟩'],
  ['escapes zero-width characters', 'pay\u200Bpal\uFEFF', 'pay⟨U+200B⟩pal⟨U+FEFF⟩'],
  ['escapes tag characters', '\u{E0041}', '⟨U+E0041⟩'],
])('%s', (_name, text, expected) => {
  expect(escapeHidden(text)).toBe(expected)
})
