import { expect, it } from 'vitest';
import { linePaths } from './line-paths.ts';
import { Recorder } from './recorder.ts';

const originSeconds = 15_000;

/** A member that makes one write a second. */
class Watched {
  readonly #recorder = new Recorder();

  /** Reads its metrics at these seconds. */
  read(seconds: readonly number[], { startedAt = 0, ownAt = [] as readonly number[] } = {}): this {
    for (const at of seconds) {
      const page = `grpc_server_handled_total{grpc_method="Put"} ${at - startedAt}\nprocess_start_time_seconds ${startedAt}`;
      const past = ownAt.map((own) => ({ id: 'a', timeMs: msOf(own), measurement: { writes: 1 } }));
      this.#recorder.add(msOf(at), new Map([['a', page]]), this.#recorder.hasMissed(msOf(at)) ? past : []);
    }
    return this;
  }

  fail(): this {
    this.#recorder.addFailure();
    return this;
  }

  get paths() {
    return linePaths(this.#recorder.moments, 'a', 'writes', (timeMs) => `${timeMs / 1000 - originSeconds}`);
  }
}

const msOf = (seconds: number) => (originSeconds + seconds) * 1000;
const watched = () => new Watched().read([0, 4, 8]);

it("a pause is filled with the member's own measurements", () => {
  expect(watched().read([88, 92, 96], { ownAt: [-1, 14, 29, 44, 59, 74] }).paths).toEqual({
    solid: 'M4L8L8L15L30L45L60L92L96',
    dashed: '',
  });
});

it('a pause is dashed if the member keeps no measurements, also hours later', () => {
  expect(watched().read([300, 304]).paths).toEqual({ solid: 'M4L8M300L304', dashed: 'M8L300' });
  expect(watched().read([300, 304, 9000]).paths.dashed).toBe('M4L300M300L9000');
});

it('an outage is a gap, however short, and also within a pause', () => {
  expect(watched().fail().read([16, 20, 24]).paths).toEqual({ solid: 'M4L8M20L24', dashed: '' });
  expect(watched().read([300, 304, 308], { startedAt: 200 }).paths).toEqual({ solid: 'M4L8M304L308', dashed: '' });
  expect(watched().read([50, 54], { startedAt: 15, ownAt: [30, 45] }).paths.solid).toBe('M4L8M30L45L54');
});
