# The verdict, which the release workflow waits for. Every night, a second machine runs the search.
name: Qualify

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  run:
    strategy:
      fail-fast: false
      matrix:
        command: ${{ fromJSON(github.event_name == 'schedule' && '["qualify", "search -- --minutes 240"]' || '["qualify"]') }}
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
        with:
          # Earlier releases are built from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: ${{ runner.temp }}/programs/micromamba
      - run: sudo env "PATH=$PATH" .ci/install all
      # Parts keep their results, red ones too, so that a second attempt repeats only what has changed.
      - if: matrix.command == 'qualify'
        uses: actions/cache/restore@v4
        with:
          path: build/qualify/kept/*.json
          key: qualify-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: qualify-
      # Tests make network and mount namespaces.
      - run: sudo env "PATH=$PATH" CI=true npm run ${{ matrix.command }}
      - if: always() && matrix.command == 'qualify'
        run: cat build/qualify/table.md >> "$GITHUB_STEP_SUMMARY"
      - if: always() && matrix.command == 'qualify'
        uses: actions/cache/save@v4
        with:
          path: build/qualify/kept/*.json
          key: qualify-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            build/qualify
            build/durations
            build/search
          overwrite: true
