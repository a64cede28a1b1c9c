export function sha256Of(file: string): string

/** Throws unless a downloaded Node binary has the hash that nodePackages.json records. */
export function verifyNodeBinary(file: string, nodePackage: { spec: string; sha256: string }): void
