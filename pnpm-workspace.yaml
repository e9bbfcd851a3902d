packages:
  - packages/*
  - apps/*
  - tools/*
  - examples
  - scripts
# The npm package `node` ships the pinned Node 26 binary; nothing else needs to run code at install.
allowBuilds:
  node: true
  pnpm: false
  protobufjs: false
pmOnFail: ignore
# dependency-cruiser reads TypeScript through the compiler's API, which TypeScript 7 does not publish yet.
packageExtensions:
  dependency-cruiser:
    dependencies:
      typescript: ^6.0.0
# The pinned Node runs everything; the one of the machine only starts the installation.
nodeVersion: 26.15.1
# An installation from git installs the dependencies of the root too, so the tools are those of scripts/, and their programs
# are linked to the root from there.
publicHoistPattern:
  - "@arethetypeswrong/cli"
  - "@biomejs/biome"
  - "@changesets/cli"
  - dependency-cruiser
  - node
  - pnpm
  - publint
  - rolldown
  - turbo
  - vitest
# The root's packages of ours are what `scripts/installable.mjs` builds for an installation from git. Here they are sources.
overrides:
  quorate>@quorate/client: "-"
  quorate>@quorate/node-ports: "-"
  quorate>@quorate/protocol: "-"
  quorate>@quorate/raft: "-"
  quorate>@quorate/server: "-"
  quorate>@quorate/snapshot: "-"
  quorate>@quorate/wal: "-"
