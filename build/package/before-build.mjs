/**
 * Dependencies are already bundled. Returning false stops electron-builder from copying them into the
 * archive, which it otherwise does regardless of `files`.
 */
export default () => false
