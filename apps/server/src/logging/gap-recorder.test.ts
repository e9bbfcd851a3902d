import { expect, it } from 'vitest';
import { GapRecorder } from './gap-recorder.ts';
import type { Loss } from './line-writer.ts';

it('an output that reports its failures later is losing all along, holds nobody up, and is not tried in a loop', async () => {
  const attempts: string[] = [];
  let loss: Loss | undefined = { lines: 1, error: 'ENOSPC' };
  const output = {
    write(lines: string) {
      attempts.push(lines);
      return 'paused' as const;
    },
    resume: () => loss,
    close() {},
  };
  const recorder = new GapRecorder(output, { lineFor: ({ lines }) => `${lines} lost\n`, warn() {} });
  recorder.write('a\n');
  recorder.resume();
  expect(recorder.isLosing).toBe(true);

  recorder.write('b\n');
  const written = recorder.written();
  for (let turn = 0; turn < 5 && recorder.lostLines < 2; turn++) recorder.resume();
  expect(attempts).toEqual(['a\n', '1 lost\n']);
  expect(recorder).toMatchObject({ isLosing: true, lostLines: 2 });
  await written;

  loss = undefined;
  recorder.write('c\n');
  recorder.resume();
  recorder.resume();
  expect(attempts.slice(2)).toEqual(['2 lost\n', 'c\n']);
  expect(recorder.isLosing).toBe(false);
  recorder.close();
});
