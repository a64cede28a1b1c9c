export const ApisView = () => null
