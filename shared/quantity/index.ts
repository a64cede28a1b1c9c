/** Exact resource quantities: parsing, ResourceList arithmetic and Pod totals. */
export * from './parse.ts'
export * from './podResources.ts'
export * from './qualityOfService.ts'
export * from './resourceList.ts'
