import { join } from 'node:path';
import { CompilerState, Extractor, ExtractorConfig, ExtractorLogLevel } from '@microsoft/api-extractor';
import type { EntryPoint } from './entry-points.ts';

/** The settings that `tsconfig.base.json` gives the compiler, as far as declarations depend on them. */
export const compilerOptions = {
  target: 'es2025',
  lib: ['esnext'],
  module: 'nodenext',
  moduleResolution: 'nodenext',
  types: ['node'],
  strict: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: true,
};

/**
 * Writes a report for each entry point into a folder, as `NAME.api.md`. Reads the declarations that the build has
 * written. Throws an error if one of them cannot be analysed.
 */
export function writeReports(entryPoints: readonly EntryPoint[], folder: string): void {
  const configs = entryPoints.map((entryPoint) => configOf(entryPoint, folder));
  const [first] = configs;
  if (first === undefined) return;
  // One compilation serves all reports.
  const compilerState = CompilerState.create(first, {
    additionalEntryPoints: entryPoints.map(({ declarations }) => declarations),
  });
  for (const [index, config] of configs.entries()) {
    const problems: string[] = [];
    const { succeeded } = Extractor.invoke(config, {
      localBuild: true,
      compilerState,
      messageCallback: (message) => {
        if (message.logLevel === ExtractorLogLevel.Error) problems.push(message.text);
        message.handled = true;
      },
    });
    if (!succeeded) throw new Error(`${entryPoints[index]?.name} cannot be analysed: ${problems.join('\n')}`);
  }
}

function configOf({ name, folder, declarations }: EntryPoint, reportFolder: string): ExtractorConfig {
  const silent = { default: { logLevel: ExtractorLogLevel.None } };
  return ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: join(folder, 'package.json'),
    configObject: {
      projectFolder: folder,
      mainEntryPointFilePath: declarations,
      compiler: { overrideTsconfig: { compilerOptions, files: [declarations] } },
      apiReport: {
        enabled: true,
        // Programs also depend on the shape of types that they can reach but not name.
        includeForgottenExports: true,
        reportFileName: `${name}.api.md`,
        reportFolder,
        reportTempFolder: join(reportFolder, 'temporary'),
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: {
        compilerMessageReporting: { default: { logLevel: ExtractorLogLevel.Error } },
        extractorMessageReporting: silent,
        tsdocMessageReporting: silent,
      },
    },
  });
}
