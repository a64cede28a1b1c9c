export const promotion = {}
