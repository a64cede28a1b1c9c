export const version: string = process.env.GATEHOUSE_VERSION ?? 'development'
