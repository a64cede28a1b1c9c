export const schemaKey = (apiVersion: string, kind: string): string => `${apiVersion} ${kind}`
