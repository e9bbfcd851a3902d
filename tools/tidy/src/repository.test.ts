import { fileURLToPath, pathToFileURL } from 'node:url';
import { listMarkdown, readSteps } from '@quorate/documents';
import { generate } from '@quorate/protogen';
import { describe, expect, it } from 'vitest';
import { openRepository } from './repository/repository.ts';
import { blockingCalls } from './rules/blocking-calls.ts';
import { forbiddenInCore } from './rules/forbidden-in-core.ts';
import { generatedCode } from './rules/generated-code.ts';
import { internalPackages } from './rules/internal-packages.ts';
import { type Layers, layersAgree } from './rules/layers-agree.ts';
import { longTimerCalls } from './rules/long-timers.ts';
import { packageHygiene } from './rules/package-hygiene.ts';
import { rootScripts } from './rules/root-scripts.ts';
import { sourceStyle } from './rules/source-style.ts';
import { tracesOfMachines } from './rules/traces-of-machines.ts';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const repository = openRepository(root);

describe('in this repository', () => {
  it('git tracks files', () => {
    expect(repository.paths.length).toBeGreaterThan(100);
  });

  it('the core packages leave time, randomness, disk and network to their ports', () => {
    expect(forbiddenInCore(repository)).toEqual([]);
  });

  it('a member blocks its thread only with the calls that are listed', () => {
    expect(blockingCalls(repository)).toEqual([]);
  });

  it('timers whose delay may be longer than 24.8 days are set with a clock', () => {
    expect(longTimerCalls(repository)).toEqual([]);
  });

  it('the layer table and the manifests agree', async () => {
    const { layers }: { layers: Layers } = await import(pathToFileURL(`${root}.dependency-cruiser.mjs`).href);
    expect(layersAgree(repository, layers)).toEqual([]);
  });

  it('internal packages stay internal', () => {
    expect(internalPackages(repository)).toEqual([]);
  });

  it('every package has what a package has', () => {
    expect(packageHygiene(repository)).toEqual([]);
  });

  it('no file names a path of a machine or a registry', () => {
    expect(tracesOfMachines(repository)).toEqual([]);
  });

  it('sources have no unfinished work, are short, and all tests run', () => {
    expect(sourceStyle(repository)).toEqual([]);
  });

  it('the root has the required files', () => {
    expect(rootScripts(repository)).toEqual([]);
  });

  it('every command in a document is run, or says why it is not', () => {
    const findings = listMarkdown().flatMap((path) =>
      readSteps(repository.text(path)).problems.map(({ line, problem }) => ({ path, line, problem })),
    );
    expect(findings).toEqual([]);
  });

  it('the codecs are what protogen writes', () => {
    const wanted = generate(`${root}packages/protocol/proto`);
    expect(generatedCode(repository, 'packages/protocol/src/gen', wanted)).toEqual([]);
  });
});
