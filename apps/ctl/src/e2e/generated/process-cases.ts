import type { Chooser } from '../harness.ts';
import { type Bytes, type Case, type Running, storedKeys } from './case.ts';
import { anyBytes, literal } from './words.ts';

const shell = 'exec "$@"';
const anySignal = (choose: Chooser) => choose.oneOf(['SIGINT', 'SIGTERM'] as const);
const sh = (script: string) => ['sh', '-c', script];

/** A script that says when it runs, and ends when the case says so. */
const waiting = 'echo ready; until [ -e go ]; do sleep 0.02; done';

/** Commands that show what they were given, fail, or cannot be started. */
function anyCommand(choose: Chooser): Bytes[] {
  return choose.oneOf([
    sh(`exit ${choose.oneOf([0, 1, 5, 127, 255])}`),
    sh(`kill -${choose.oneOf(['TERM', 'KILL', 'INT'])} $$`),
    sh(
      '"$CTL" --endpoints $ENDPOINT lease timetolive "$(printenv ETCD_LOCK_KEY | tail -n1 | sed s,.*/,,)" 2>&- | cut -d" " -f3-',
    ),
    sh('cat; echo three >&3; echo nine >&9; read line <&7; echo "$line"'),
    [
      ...sh('printf "[%s]" "$@" "$ODD" "$ETCD_LOCK_REV"; printenv ETCD_LOCK_KEY; env | grep -a ^ETCD_WATCH | sort'),
      'sh',
      anyBytes(choose),
      anyBytes(choose),
    ],
    [choose.oneOf(['no-such-command', './no-such-file', '/etc/passwd', '/etc', '/etc/passwd/x'])],
  ]);
}

const withDescriptors = 'exec "$@" 3>&1 9>&2 7< <(echo seven)';

export function lockedCommand(choose: Chooser): Case {
  const ttl = choose.oneOf(['30', '30', '0x20', '0', '-1', '9000000000', '9223372036854775807']);
  return {
    args: ['lock', `L${anyBytes(choose)}x`, `--ttl=${ttl}`, '--', ...anyCommand(choose)],
    input: ['the next line of a loop\n'],
    env: { ODD: anyBytes(choose) },
    shell: withDescriptors,
  };
}

/** The command fails in the end, which ends the watch. */
export function watchedCommand(choose: Chooser): Case {
  const [program = '', flag, script, ...rest] = anyCommand(choose);
  const command =
    flag === undefined ? [program] : [program, flag, `${script?.replace('exit 0', ':')}; exit 3`, ...rest];
  return {
    args: ['watch', choose.oneOf(storedKeys), '--rev=$REVISION', '--', ...command],
    input: ['the next line of a loop\n'],
    env: { ODD: anyBytes(choose) },
    shell: withDescriptors,
  };
}

/** A signal to a command that waits. */
export function interruptedWait(choose: Chooser): Case {
  const [signal, key] = [anySignal(choose), choose.oneOf(storedKeys)];
  const line = `watch ${literal(choose, key)} --rev $REVISION\n`;
  const printed = (text: Bytes) => (tool: Running) => tool.printed(text);
  const [args, isWaiting] = choose.oneOf<[Bytes[], (tool: Running) => Promise<void>]>([
    [['lock', `L${anyBytes(choose)}x`], printed('\n\n')],
    // The keys below `k/` are ahead in the queue.
    [['lock', 'k', 'echo', 'never'], (tool) => tool.isQueued('k/', 4)],
    [['elect', 'k', 'never'], (tool) => tool.isQueued('k/', 4)],
    [['elect', `E${anyBytes(choose)}x`, `${anyBytes(choose)}!`], printed('!\n')],
    [['watch', key, '--rev=$REVISION'], printed(`PUT\n${key}\n`)],
    [['txn', '-i'], printed('compares:')],
    [['lease', 'keep-alive', '--', '-5'], printed('keepalived')],
    [['del', 'k', 'l'], printed('Warning')],
    [['watch', '-i'], (tool) => Promise.resolve(tool.type(line)).then(() => tool.printed('\n'))],
  ]);
  return { args, shell, meanwhile: (tool) => isWaiting(tool).then(() => tool.signal(signal)) };
}

/** Signals to `lock`, whose script has a child. In the end, that child prints who holds the lock. */
export function interruptedJob(choose: Chooser): Case {
  const signals = choose.several(1 + choose.below(3), () => anySignal(choose));
  const start = choose.oneOf([
    'sh -c "$0"; :',
    'sh -c "$0" | cat',
    'env -u ETCD_LOCK_KEY sh -c "$0"; :',
    '(sh -c "$0" &) | cat',
  ]);
  const child = `${waiting}; sleep 0.3; "$CTL" --endpoints $ENDPOINT get --prefix L/ --keys-only`;
  const isDeaf = choose.percent(40);
  return {
    args: ['lock', 'L', '--', ...sh(`${isDeaf ? 'trap : TERM; ' : ''}${start}`), child],
    shell,
    async meanwhile(tool) {
      await tool.printed('ready');
      for (const signal of signals) await new Promise((resolve) => setTimeout(resolve, 20, tool.signal(signal)));
      tool.go();
    },
    ...(!isDeaf && { ours: { status: 255, stderr: 'Error: signal: terminated\n' } }),
  };
}

/** A signal to `watch` while the command for the first of many events runs. */
export function interruptedWatchCommand(choose: Chooser): Case {
  const signal = anySignal(choose);
  return {
    args: ['watch', '--prefix', 'k', '--rev=$REVISION', '--', ...sh(waiting)],
    shell,
    async meanwhile(tool) {
      await tool.printed('ready');
      tool.signal(signal);
      await tool.exited();
      tool.go();
    },
  };
}

/** The terminal of `nohup` is closed. */
export function hangup(choose: Chooser): Case {
  const command = choose.oneOf([
    ['lock', 'L'],
    ['watch', 'k', '--rev=$REVISION'],
  ]);
  return {
    args: [...command, '--', ...sh(`${waiting}; echo done; exit 4`)],
    shell: 'exec nohup "$@"',
    async meanwhile(tool) {
      await tool.printed('ready');
      tool.signal('SIGHUP', 'group');
      tool.go();
    },
  };
}

/** A signal to `make-mirror` in its first copy. */
export function interruptedMirror(choose: Chooser): Case {
  const signal = anySignal(choose);
  return {
    args: ['make-mirror', '$SILENT', '--prefix=k'],
    shell,
    meanwhile: (tool) => tool.calledSilent().then(() => tool.signal(signal)),
    ours: { stderr: 'At least 0 keys written, but not the rest of the first copy\nError: context canceled\n' },
  };
}
