name: Cluster test tools
description: Installs Node, Go, opa, Helm, kustomize, nginx and Chromium on Ubuntu, and builds Gatehouse.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: 24
        cache: npm
    - uses: actions/setup-go@v5
      with:
        go-version: "1.26"
        cache-dependency-path: test/**/go.sum
    # The same packages as in .ci/run.
    - uses: mamba-org/setup-micromamba@v2
      with:
        environment-name: tools
        create-args: -c conda-forge kubernetes-helm=4 kustomize opa
        init-shell: none
        micromamba-root-path: ${{ runner.temp }}/micromamba
    - name: Install nginx and Chromium
      shell: bash
      run: |
        echo "$RUNNER_TEMP/micromamba/envs/tools/bin" >> "$GITHUB_PATH"
        sudo apt-get update -qq
        sudo apt-get install -y -qq nginx-light
        npm run build
        npx playwright install --with-deps chromium
    # Tests skip themselves if a tool is missing.
    - name: Check the tools
      shell: bash
      run: |
        go version
        opa version
        helm version
        kustomize version
        /usr/sbin/nginx -v
