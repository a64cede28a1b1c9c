export const UpgradeView = () => null
