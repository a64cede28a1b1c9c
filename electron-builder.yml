# Installers. `npm run package` stages dist/, a package.json of six lines and LICENSE in
# release/app and runs electron-builder on that folder: neither sources nor node_modules can
# reach the archive. `npm run package` stops at the unpacked app; `-- --installers` also builds installers.
appId: gatehouse.client
productName: Gatehouse
copyright: The Gatehouse authors, Apache-2.0
directories:
  app: release/app
  output: release
  buildResources: build/resources
artifactName: gatehouse-${version}-${os}-${arch}.${ext}
asar: true
compression: normal
beforeBuild: ./build/package/before-build.mjs
afterPack: ./build/package/after-pack.mjs
# GATEHOUSE_UPDATE_URL sets a release feed (build/package/release.ts).
publish: null
electronLanguages: [en, en-US]
generateUpdatesFilesForAllChannels: false

# Electron features that are disabled in the package. They are set before signing and verified by
# build/package/fuses.ts, which fails the build on a difference.
electronFuses:
  runAsNode: false
  enableCookieEncryption: true
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  grantFileProtocolExtraPrivileges: false
  resetAdHocDarwinSignature: true

# The user must confirm a link before it opens a context.
protocols:
  - name: Gatehouse link
    schemes: [gatehouse]

# Gatehouse is the default app for kubeconfigs, but not for YAML: see mac, linux and installer.nsh.
fileAssociations:
  - ext: kubeconfig
    name: Kubeconfig
    description: Kubernetes client configuration
    mimeType: application/x-kubeconfig
    role: Viewer
    rank: Default

mac:
  category: public.app-category.developer-tools
  target:
    - target: dmg
      arch: [x64, arm64]
    # The updater installs from the zip.
    - target: zip
      arch: [x64, arm64]
  icon: build/resources/icon.icns
  minimumSystemVersion: "13.0"
  darkModeSupport: true
  hardenedRuntime: true
  gatekeeperAssess: false
  entitlements: build/resources/entitlements.mac.plist
  entitlementsInherit: build/resources/entitlements.mac.plist
  fileAssociations:
    - ext: [yaml, yml]
      name: YAML document
      role: Viewer
      rank: Alternate
  extendInfo:
    # Required to reach clusters on the local network.
    NSLocalNetworkUsageDescription: Gatehouse connects to the clusters of your kubeconfig.
dmg:
  title: Gatehouse ${version}
  icon: build/resources/icon.icns
  contents:
    - { x: 140, y: 180, type: file }
    - { x: 400, y: 180, type: link, path: /Applications }

win:
  target:
    - target: nsis
      arch: [x64, arm64]
  icon: build/resources/icon.ico
nsis:
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
  deleteAppDataOnUninstall: false
  license: LICENSE
  include: build/resources/installer.nsh

linux:
  executableName: gatehouse
  syncDesktopName: true
  category: Development
  synopsis: Client of the Kubernetes API that explains admission
  maintainer: The Gatehouse authors
  vendor: The Gatehouse authors
  icon: build/resources/icons
  target:
    - target: AppImage
      arch: [x64, arm64]
    - target: deb
      arch: [x64, arm64]
    - target: rpm
      arch: [x64, arm64]
  # Names the program in the desktop’s “Open with”; xdg-mime leaves the default as it is.
  mimeTypes: [application/yaml, application/x-yaml]
  desktop:
    entry:
      GenericName: Kubernetes client
      Keywords: kubernetes;cluster;admission;kubectl;
      StartupWMClass: gatehouse
      StartupNotify: "true"
# The default AppImage runtime needs FUSE 2, which Ubuntu 22.04 and later do not install.
toolsets:
  appimage: "1.0.3"
appImage:
  # Never start with --no-sandbox by default.
  executableArgs: []
deb:
  packageCategory: utils
  depends:
    - libgtk-3-0 | libgtk-3-0t64
    - libnss3
    - libnspr4
    - libasound2 | libasound2t64
    - libatspi2.0-0 | libatspi2.0-0t64
    - libgbm1
    - libxkbcommon0
    - libsecret-1-0
    - xdg-utils
rpm:
  depends:
    - gtk3
    - nss
    - nspr
    - alsa-lib
    - at-spi2-core
    - mesa-libgbm
    - libxkbcommon
    - libsecret
    - xdg-utils
