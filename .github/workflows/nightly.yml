# `npm run qualify`, with a machine for each part. The release workflow calls this too.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - id: list
        run: |
          parts=$(npm run --silent qualify -- --list)
          echo "parts=$parts" >> "$GITHUB_OUTPUT"

  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          # Earlier releases are built from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: ${{ runner.temp }}/programs/micromamba
      - run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends dnsmasq-base prometheus buildah containernetworking-plugins
      - if: matrix.part == 'helm-chart'
        run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/kubernetes" --override-channels --channel conda-forge \
            kubernetes=1.34.3 kubernetes-helm coredns
          echo "$RUNNER_TEMP/kubernetes/bin" >> "$GITHUB_PATH"
          sudo podman build --format docker --file deploy/container/Containerfile --build-arg "QUORATE_COMMIT=$GITHUB_SHA" --tag quorate .
      # Tests make network and mount namespaces.
      - run: sudo env "PATH=$PATH" CI=true npm run qualify -- ${{ matrix.part }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: qualify-${{ matrix.part }}
          path: build/qualify
          overwrite: true

  table:
    needs: part
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/download-artifact@v5
        with: { pattern: qualify-*, merge-multiple: true, path: build/qualify }
      - shell: bash
        run: npm run --silent qualify -- --table | tee -a "$GITHUB_STEP_SUMMARY"
