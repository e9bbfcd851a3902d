import { NodeClock, NodeRandom } from '@quorate/node-ports';
import { lastWords } from '@quorate/node-ports/blocking';
import type { Failpoints } from '@quorate/ports';
import { FailpointServer } from '../failpoints/failpoint-server.ts';
import { FailpointSet } from '../failpoints/failpoint-set.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { crashStatus } from './guard-process.ts';

const standardError = 2;

/**
 * Opens the failpoints of this process if its environment asks for them: GOFAIL_HTTP (host:port for setting them) or
 * GOFAIL_FAILPOINTS (their initial settings). Rejects if one of the two is invalid.
 */
export async function openFailpoints(environment: NodeJS.ProcessEnv, log: RootLogger): Promise<Failpoints | undefined> {
  const { GOFAIL_HTTP: address = '', GOFAIL_FAILPOINTS: list = '' } = environment;
  if (address === '' && list === '') return undefined;
  const failpoints = new FailpointSet({
    clock: new NodeClock(),
    random: new NodeRandom(),
    print: printNow,
    crash: (message) => {
      printNow(message);
      process.exit(crashStatus);
    },
  });
  try {
    failpoints.setAll(list);
  } catch (cause) {
    throw new Error(`GOFAIL_FAILPOINTS: ${cause instanceof Error ? cause.message : cause}`, { cause });
  }
  if (address !== '') await FailpointServer.listen(address, failpoints);
  log
    .named('process/open-failpoints.ts')
    .warn('failpoints are enabled: anyone who can reach them can crash this member', {
      'gofail-http': address,
      'gofail-failpoints': list,
    });
  return failpoints;
}

/** Bypasses the log, because the process may end before the log is written. */
function printNow(line: string): void {
  try {
    lastWords.writeSync(standardError, `${line}\n`);
  } catch {
    // The output has no reader.
  }
}
