import type { ClientOptions } from '@quorate/client/raw';
import { flagsAsVariables, setFlagsFromEnvironment } from '../arguments/flags-from-environment.ts';
import { useSavedCluster } from '../clusters/use-saved-cluster.ts';
import { type CommandContext, inheritedFlags } from '../command-spec.ts';
import { clientSettings } from './client-settings.ts';

const knownSettings = new WeakMap<CommandContext, Promise<ClientOptions>>();

/** The connection settings from flags and environment, for commands that connect in their own way. */
export async function connectionSettings(context: CommandContext): Promise<ClientOptions> {
  const known = knownSettings.get(context);
  if (known !== undefined) return known;
  // The environment can be applied to the flags only once.
  useEnvironment(context);
  const settings = clientSettings(context);
  knownSettings.set(context, settings);
  return settings;
}

/**
 * Sets global flags that were not given from environment variables, then from the saved cluster. With `--debug`, prints
 * all of them.
 */
export function useEnvironment(context: CommandContext): void {
  const { flags, path, tool, io } = context;
  const prefix = tool.environmentPrefix;
  if (prefix === undefined) return;
  const specs = inheritedFlags(path);
  setFlagsFromEnvironment(flags, specs, prefix, io);
  useSavedCluster(context, specs);
  if (flags.bool('debug')) io.stderr.write(flagsAsVariables(flags, specs, prefix));
}
