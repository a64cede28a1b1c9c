/** Strips spaces and punctuation, so that `Nominated Node` can be typed as `nominatednode`. */
export const columnKey = (name: string): string => name.toLowerCase().replace(/[^a-z0-9%]/g, '')
