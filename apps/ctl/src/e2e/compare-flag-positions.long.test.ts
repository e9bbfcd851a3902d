import { expect, it } from 'vitest';
import { echoingTool, flagPositions, runHere } from './flag-positions.ts';
import { runTool } from './run-tool.ts';

/** The command whose help this is, without its parameters. */
function commandOf(help: string): string | undefined {
  return /^Usage:\s+etcd[cu]tl((?: [a-z][\w-]*)*)/m.exec(help)?.[1]?.trim();
}

it.each(['etcdctl', 'etcdutl'] as const)('wherever a flag stands, we find the command that %s finds', async (name) => {
  const tool = await echoingTool(name);
  const lines = [...flagPositions(tool.root, () => false)]
    .filter(({ line }) => !line.some((word) => word.includes('=')))
    // An argument may follow a switch, before the command is complete.
    .flatMap(({ line }) => [line, line.flatMap((word) => (word.startsWith('-') ? [word, '/key'] : [word]))]);
  let compared = 0;
  for (const line of lines) {
    const etcd = await runTool('etcd', name, [...line, '--help']);
    // Where etcd's tool has taken a word of the command for a value, we may still find the command.
    if (etcd.code !== 0) continue;
    const { printed } = await runHere(tool, [...line, '--help']);
    expect(commandOf(printed), line.join(' ')).toBe(commandOf(etcd.stdout.toString()) ?? 'a usage line');
    compared++;
  }
  expect(compared).toBeGreaterThan(lines.length / 3);
});

it.each([
  ...['', '--debug', '--endpoints get', '-- get a', 'foo', '--nope', '--prefix', '--nope get', 'help foo'],
  ...['endpoint', 'endpoint foo', 'endpoint --cluster', 'endpoint --nope health', 'endpoint -- health', 'endpoint h'],
  ...['endpoint --user health', '--cluster foo endpoint health', 'member --consistency list', 'lease --keys'],
  ...['get --help --nope', 'member -h --nope', 'completion', 'completion foo', 'completion bash x'],
  ...['backup', 'backup foo', 'cluster', 'cluster foo'],
])('`%s` runs nothing, and succeeds only if it does with etcdctl', async (text) => {
  const line = text.split(' ').filter((word) => word !== '');
  const { code } = await runTool('etcd', 'etcdctl', line);
  expect((await runTool('ours', 'etcdctl', line)).code).toBe(code);
  expect([code, 1]).toContain((await runTool('ours', 'quoratectl', line)).code);
});

it.each(['etcdctl', 'quoratectl'] as const)('`%s endpoint --cluster health` fails without a server', async (name) => {
  const line = '--endpoints 127.0.0.1:9 --dial-timeout 200ms --command-timeout 200ms endpoint --cluster health';
  const etcd = await runTool('etcd', 'etcdctl', line.split(' '));
  expect(etcd.code).not.toBe(0);
  expect((await runTool('ours', name, line.split(' '))).code).toBe(etcd.code);
});
