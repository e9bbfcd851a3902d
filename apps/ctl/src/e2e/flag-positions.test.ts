import { toolNames } from '@quorate/ctl';
import { expect, it } from 'vitest';
import { echoingTool, flagPositions, runHere } from './flag-positions.ts';

const quoratectl = await echoingTool('quoratectl');

it.each(toolNames)('%s takes each flag before, between and after the words of each command', async (name) => {
  const tool = await echoingTool(name);
  const wrong: string[] = [];
  // The other global flags are of the same types.
  const positions = [...flagPositions(tool.root, (flag) => ['debug', 'write-out'].includes(flag))];
  for (const { line, meaning } of positions) {
    const { code, printed } = await runHere(tool, line);
    // As the real one: `make-mirror` gives this flag a value.
    const isRefused = code !== 0 && name === 'etcdctl' && line.slice(0, -1).includes('--prefix');
    if (printed !== meaning && !isRefused) wrong.push(line.join(' '));
  }
  expect(positions.length).toBeGreaterThan(100);
  expect(wrong).toEqual([]);
});

it.each([
  ['endpoint --cluster health', 'endpoint health cluster=true'],
  ['--cluster --debug endpoint health', 'endpoint health debug=true cluster=true'],
  ['backup --cluster list verify', 'backup verify cluster=list'],
  ['--cluster endpoint backup list', 'backup list cluster=endpoint'],
  ['--prefix get /app', 'get prefix=true /app'],
  ['--prefix /app get', 'get prefix=true /app'],
  ['--prefix get w', 'get prefix=true w'],
  ['--prefix get put', 'get prefix=true put'],
  ['--user get del a', 'del user=get a'],
  ['lease --keys 12 timetolive', 'lease timetolive keys=true 12'],
  ['get a --help=false', 'get a'],
])('`%s` means `%s`', async (line, printed) => {
  expect(await runHere(quoratectl, line.split(' '))).toEqual({ code: 0, printed });
});

it.each([
  ['endpoint helth', 'unknown command "helth" for "quoratectl endpoint"\n\nDid you mean this?\n\thealth'],
  ['snapshot s file', 'unknown command "s"'],
  ['backup verfy', 'Did you mean this?\n\tverify'],
  ['backup --cluster verify', 'needs a subcommand'],
  ['backup', 'needs a subcommand'],
  ['cluster', 'needs a subcommand'],
  ['endpoint -- health', 'needs a subcommand'],
  ['-- get a', 'needs a subcommand'],
  ['--prefix get del', 'two of the words could be the command'],
])('`%s` runs nothing, and fails', async (line, reason) => {
  expect(await runHere(quoratectl, line.split(' '))).toEqual({ code: 1, printed: expect.stringContaining(reason) });
});
