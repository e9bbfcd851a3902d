name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The checks of every change, with more seeds, rounds and releases of etcd.
  many-cases:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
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
      - run: sudo env "PATH=$PATH" QUORATE_CASES=many .ci/run

  # Kubernetes' own tests of its storage layer.
  kubernetes-storage:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: npm run build
      - run: tools/e2e/kubernetes-storage/run.sh

  # Seeds that no run has tried. A failure prints the command that repeats it.
  new-seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm run build
      - run: npm run simulate -- --budget 30m --jobs 2 --marks
      - run: npm run torture -- --power-cuts 600

  # Months of continuous backups, with new seeds too.
  backup-months:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm run build
      - run: npm run simulate -- --with backupDays=30 --budget 15m --jobs 2
      - run: npm run simulate -- --with backups=1 --budget 10m --jobs 2
