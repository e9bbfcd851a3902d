# A merge to main either updates the pull request "Release", which collects the changesets, or, when that one was merged, publishes.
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
      has-changesets: ${{ steps.changesets.outputs.hasChangesets }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm run build
      - id: changesets
        uses: changesets/action@v1
        with:
          version: npm run release:version
          title: Release
          commit: Release
        env:
          GITHUB_TOKEN: ${{ secrets.GITHUB_TOKEN }}

  publish:
    needs: prepare
    if: needs.prepare.outputs.has-changesets == 'false'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    environment: release
    permissions:
      contents: write
      # npm trusts this workflow by its identity, and signs where the packages come from. There is no token to lose.
      id-token: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      # Publishes the packages whose versions are new, and the product if the server's is.
      - run: |
          npm install --global npm@11
          npm run release -- --publish
        env:
          GH_TOKEN: ${{ github.token }}
      - id: site
        run: if [ -d site ]; then echo built=true; else echo built=false; fi >> "$GITHUB_OUTPUT"
      - if: steps.site.outputs.built == 'true'
        uses: actions/upload-pages-artifact@v4
        with:
          path: site
    outputs:
      site: ${{ steps.site.outputs.built }}

  site:
    needs: publish
    if: needs.publish.outputs.site == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v4

  # The chart's image and the one that stands in for etcd's, on a machine of each kind, because the build runs what it has built.
  image:
    needs: publish
    if: needs.publish.outputs.site == 'true'
    strategy:
      matrix:
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
      - run: |
          own=$(deploy/container/image-name.sh)
          echo "$TOKEN" | docker login "${own%%/*}" --username "$GITHUB_ACTOR" --password-stdin
          for target in quorate etcd; do
            image=$(deploy/container/image-name.sh $target | sed -n 1p)-${{ matrix.arch }}
            docker build --file deploy/container/Containerfile --target $target --tag "$image" \
              --build-arg "QUORATE_COMMIT=$GITHUB_SHA" \
              --label "org.opencontainers.image.version=${own##*:}" \
              --label "org.opencontainers.image.revision=$GITHUB_SHA" \
              --label "org.opencontainers.image.created=$(date --utc +%FT%TZ)" .
            docker push "$image"
          done
        env:
          TOKEN: ${{ github.token }}

  image-for-both:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
      - run: |
          own=$(deploy/container/image-name.sh)
          echo "$TOKEN" | docker login "${own%%/*}" --username "$GITHUB_ACTOR" --password-stdin
          for target in quorate etcd; do
            mapfile -t names < <(deploy/container/image-name.sh $target)
            docker buildx imagetools create "${names[@]/#/--tag=}" "${names[0]}-amd64" "${names[0]}-arm64"
          done
        env:
          TOKEN: ${{ github.token }}
