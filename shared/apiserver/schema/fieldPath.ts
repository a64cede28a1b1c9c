/** The root path is the empty string. */
export const childPath = (path: string, name: string): string => (path === '' ? name : `${path}.${name}`)
