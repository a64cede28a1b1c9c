/**
 * Wraps React's JSX runtime to sanitize all rendered text. Cluster data can contain invisible characters that
 * change how text reads, so they are replaced with visible markers. Very long text is truncated, so that
 * layout cannot freeze the page.
 */
import { Fragment, type JSX, jsx as reactJsx, jsxs as reactJsxs } from 'react/jsx-runtime'
import { sanitizeProps } from './sanitizeProps.ts'

export { Fragment, type JSX }

export const jsx: typeof reactJsx = (type, props, key) => reactJsx(type, sanitizeProps(props), key)
export const jsxs: typeof reactJsxs = (type, props, key) => reactJsxs(type, sanitizeProps(props), key)
