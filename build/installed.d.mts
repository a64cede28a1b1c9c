export function missingPackages(root: string, platform: string, arch: string): string[]
