import { endProgram } from '@quorate/node-ports/process';
import { ConfigError } from '../config/config-error.ts';
import { flag } from '../config/flag-kind.ts';
import { flags, isFlagName } from '../config/flags.ts';
import { flagLines } from '../sub-command/help-text.ts';
import { parseFlags } from '../sub-command/parse-flags.ts';
import { LocalCluster } from './local-cluster.ts';
import { openMemberFiles } from './member-files.ts';
import { checkMemberFlags } from './member-flags.ts';

/** A cluster of more tolerates no realistic number of further failures, and its ports would run out. */
const membersMax = 5;

export const devFlags = {
  members: flag.unsigned(3, `Number of members, from 1 to ${membersMax}.`),
  'data-dir': flag.string(
    '',
    'Folder that keeps the data for the next start. Without it, the data is deleted at the end.',
  ),
  port: flag.unsigned(
    0,
    'First port of a new cluster, which takes two for each member; 0 means 2379, 22379, 32379 … and the next one of each. A free port replaces one that is taken.',
  ),
};

const help = `Run a cluster on this machine until Ctrl-C, to develop and try things with.

Usage:
  quorate dev [flags]

Flags:
${flagLines(devFlags, 'dev')}

The flags of a member (quorate --help) are passed on to all members, for this run.
`;

const portMax = 65_535;

/** `quorate dev`: runs a local cluster until the process is asked to end. */
export async function runDevCommand(words: readonly string[]): Promise<void> {
  try {
    const given = new Map<string, string>();
    // People put `--` in front of flags that are passed on.
    const parsed = parseFlags(
      { ...flags, ...devFlags },
      words.filter((word) => word !== '--'),
      given,
    );
    if (parsed.wantsHelp) return await endProgram(0, { stdout: help });
    const { members, 'data-dir': folder, port } = parsed.values;
    if (members < 1 || members > membersMax)
      throw new ConfigError('usage', `--members must be from 1 to ${membersMax}`);
    const firstPortMax = portMax - 2 * members + 1;
    if (port > firstPortMax) throw new ConfigError('usage', `--port must be at most ${firstPortMax}`);
    const memberFlags = new Map(
      [...given].flatMap(([name, text]) => (isFlagName(name) && !(name in devFlags) ? [[name, text] as const] : [])),
    );
    checkMemberFlags(memberFlags, members);
    const files = await openMemberFiles(folder, members, port, memberFlags);
    const say = (text: string) => void process.stdout.write(`${text}\n`);
    if (files.portProblem !== undefined) say(`--port=${port} is not used, because ${files.portProblem}.`);
    await new LocalCluster(files, say).run();
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    await endProgram(1, { stderr: `Error: ${error.message}\n${error.code === 'usage' ? help : ''}` });
  }
}
