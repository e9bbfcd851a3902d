import { adviceOf } from '@quorate/diagnosis/conditions';
import type { MemberEnd } from '@quorate/member';
import type { RootLogger } from '../logging/root-logger.ts';
import { errorFields } from './guard-process.ts';
import { failedStatus } from './run-program.ts';

// Not in run-program.ts, whose declarations are public: programs that embed a server would compile the member's types.

/** Logs why the member has stopped on its own, and ends the process. */
export function endProcess(end: MemberEnd, log: RootLogger): never {
  if (end.kind === 'removed') {
    log.named('process/end-process.ts').warn('the member has been permanently removed from the cluster; stopping', {
      'what-to-do': adviceOf('member-down/removed'),
    });
    process.exit(0);
  }
  log.fatal('process/end-process.ts', 'the member stopped because of an error', errorFields(end.error));
  process.exit(failedStatus);
}
