import { expect, it } from 'vitest';
import { startMember } from '../embed/start-member.ts';
import { visibleArguments } from './visible-arguments.ts';

const words = ['quorate', '--name', 'a', '--discovery-user=u:secret', '-discovery-password', 'secret', '--debug=x=y'];

it('passwords on the command line are not shown', () => {
  const visible = ['quorate', '--name', 'a', '--discovery-user=…', '-discovery-password', '…', '--debug=x=y'];
  expect(visibleArguments(words)).toEqual(visible);
});

it('clients do not see them either', async () => {
  const given = process.argv;
  process.argv = words;
  try {
    await using member = await startMember({ inMemory: true, flags: { 'enable-pprof': 'true' } });
    for (const path of ['/debug/vars', '/debug/pprof/cmdline']) {
      const response = await (await fetch(`${member.clientUrl}${path}`)).text();
      expect(response).toContain('-discovery-password');
      expect(response).not.toContain('secret');
    }
  } finally {
    process.argv = given;
  }
});
