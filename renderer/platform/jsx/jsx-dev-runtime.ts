/** The development counterpart of `jsx-runtime.ts`. */
import { Fragment, type JSX, jsxDEV as reactJsx } from 'react/jsx-dev-runtime'
import { sanitizeProps } from './sanitizeProps.ts'

export { Fragment, type JSX }

export const jsxDEV: typeof reactJsx = (type, props, ...rest) => reactJsx(type, sanitizeProps(props), ...rest)
