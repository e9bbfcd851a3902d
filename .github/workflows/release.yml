# A merge to main either updates the pull request "Release", which collects the changesets, or, when that one was merged, publishes.
# Nothing is pushed before `npm run qualify` has passed, and every artifact the acceptance test.
# Every job can be repeated.
name: Release

on:
  push:
    branches: [main]

permissions: {}

concurrency: release

jobs:
  prepare:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      pull-requests: write
    outputs:
      # Whether the server's version is new, and whether that of any package is.
      product: ${{ steps.pending.outputs.product }}
      anything: ${{ steps.pending.outputs.anything }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm run build
      - id: changesets
        uses: changesets/action@v1
        with:
          version: npm run release:version
          title: Release
          commit: Release
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}
      - id: pending
        if: steps.changesets.outputs.hasChangesets == 'false'
        run: node scripts/publish.mjs pending >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  qualify:
    needs: prepare
    if: needs.prepare.outputs.anything == 'true'
    permissions:
      contents: read
    uses: ./.github/workflows/qualify.yml

  build:
    needs: prepare
    if: needs.prepare.outputs.anything == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm run release
      - uses: actions/upload-artifact@v4
        with: { name: release, path: build/release, overwrite: true }
      - uses: actions/upload-artifact@v4
        with: { name: site, path: site, overwrite: true }

  # On a machine of each kind, which also builds the images, because their build runs what it has built.
  accept:
    needs: build
    strategy:
      matrix:
        include:
          - { arch: amd64, file: x64, runner: ubuntu-24.04 }
          - { arch: arm64, file: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          # npm installs from a clone of this repository.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/download-artifact@v5
        with: { name: release, path: build/release }
      - name: Build the chart's image and the one that stands in for etcd's
        shell: bash
        run: |
          own=$(deploy/container/image-name.sh)
          images=()
          for target in quorate etcd; do
            image=$(deploy/container/image-name.sh $target | sed -n 1p)-${{ matrix.arch }}
            docker build --file deploy/container/Containerfile --target $target --tag "$image" \
              --build-arg "QUORATE_COMMIT=$GITHUB_SHA" \
              --label "org.opencontainers.image.version=${own##*:}" \
              --label "org.opencontainers.image.revision=$GITHUB_SHA" \
              --label "org.opencontainers.image.created=$(date --utc +%FT%TZ)" .
            docker run --rm --entrypoint quorate "$image" --version
            mkdir -p "$RUNNER_TEMP/images/$target"
            docker export "$(docker create "$image")" | sudo tar --extract --directory "$RUNNER_TEMP/images/$target"
            images+=("$image")
          done
          docker save --output "$RUNNER_TEMP/images-${{ matrix.arch }}.tar" "${images[@]}"
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends dnsmasq-base
      - run: npm run build
      - name: Acceptance test
        run: |
          tar --extract --file build/release/*-linux-${{ matrix.file }}.tar.gz --directory "$RUNNER_TEMP"
          cd tools/e2e
          sudo env "PATH=$GITHUB_WORKSPACE/node_modules/.bin:$PATH" \
            "QUORATE_EXECUTABLE=$RUNNER_TEMP/quorate-linux-${{ matrix.file }}" \
            "QUORATE_IMAGES=$RUNNER_TEMP/images" \
            "QUORATE_PACKAGES=$GITHUB_WORKSPACE/build/release" \
            vitest run src/acceptance.long src/release.long src/git-install.long --testNamePattern=acceptance --maxWorkers=1
      - uses: actions/upload-artifact@v4
        with:
          name: images-${{ matrix.arch }}
          path: ${{ runner.temp }}/images-${{ matrix.arch }}.tar
          overwrite: true

  publish:
    needs: [accept, qualify]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      # For the tag, which keeps other commits from publishing the rest of this version.
      contents: write
      packages: write
      # npm trusts this workflow by its identity, and signs where the packages come from. There is no token to lose.
      id-token: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Refuse to move tags back to an older release
        run: git fetch --depth=1 origin main && git diff --exit-code --stat HEAD FETCH_HEAD -- '*/CHANGELOG.md'
      - uses: actions/download-artifact@v5
        with: { name: release, path: build/release }
      - uses: actions/download-artifact@v5
        with: { pattern: images-*, merge-multiple: true, path: build/images }
      - run: npm install --global npm@11
      - run: node scripts/publish.mjs packages build/release
      - run: |
          own=$(deploy/container/image-name.sh)
          echo "$GH_TOKEN" | docker login "${own%%/*}" --username "$GITHUB_ACTOR" --password-stdin
          node scripts/publish.mjs images build/images

  site:
    needs: [prepare, publish]
    if: needs.prepare.outputs.product == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/download-artifact@v5
        with: { name: site, path: site }
      # A deployment fails if it finds an artifact of the same name from an earlier attempt.
      - uses: actions/upload-pages-artifact@v4
        with:
          name: pages-${{ github.run_attempt }}
          path: site
      - id: deployment
        uses: actions/deploy-pages@v4
        with:
          artifact_name: pages-${{ github.run_attempt }}

  # Last, because the release on GitHub is what tells later runs that this version is complete.
  announce:
    needs: site
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with: { name: release, path: build/release }
      - run: node scripts/publish.mjs announce build/release
        env:
          GH_TOKEN: ${{ github.token }}
