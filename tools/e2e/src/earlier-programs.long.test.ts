import { dirname } from 'node:path';
import { startTestServer } from '@quorate/client/testing';
import { realEtcdProgram } from '@quorate/real-etcd';
import { afterAll, describe, expect, it } from 'vitest';
import { hasManyCases } from './programs/cases.ts';
import { EarlierTests, type Failures } from './release/earlier-tests.ts';
import { asModule, examplesIn } from './release/examples.ts';
import { expectedFailures } from './release/expected-failures.ts';

/** Newest first. */
const releases = ['bbbc766a', '890d8e86', '9b6601cf', 'e42e6d45', '861e032d'];

/** The first version of the client that others wrote programs for, by its README. */
const firstClient = '6a0c57c7e34a1bed96d0e68a22e5fd45e8ccab41';

/** The tests that run on each change: those of the client and of the command line. */
const onEachChange = [
  /^packages\/client\/src\/(?!e2e\/(faults|coming-from))/,
  /^apps\/ctl\/src\/e2e\/(compare-plain|backup-story|restart|long-running)/,
];

/** Of the newest release, all short tests run too. Like all others, they run only if today's have changed. */
function runsOnEachChange(release: string, file: string): boolean {
  return onEachChange.some((each) => each.test(file)) || (release === releases[0] && !file.endsWith('.long.test.ts'));
}

const minutes = 60_000;
const seen = new Set<string>();
const happened = new Set<RegExp>();

function unexpected(failures: Failures): readonly string[] {
  return [...failures].flatMap(([name, reason]) => {
    const expected = expectedFailures.filter(({ names }) => names.test(name));
    for (const { names } of expected) happened.add(names);
    return expected.length > 0 ? [] : [`${name}: ${reason.slice(0, 1000)}`];
  });
}

describe.each(hasManyCases ? releases : releases.slice(0, 1))(
  'release %s',
  { timeout: 60 * minutes, retry: 0 },
  (release) => {
    let earlier: EarlierTests | undefined;
    afterAll(() => earlier?.[Symbol.dispose]());

    function checkOut(): EarlierTests | undefined {
      earlier ??= EarlierTests.checkOut(release);
      const advice = `commit ${release} is not in this clone: fetch the whole history to test it`;
      if (hasManyCases) expect(earlier, advice).toBeDefined();
      else if (earlier === undefined) console.warn(`LEFT OUT: ${advice}`);
      return earlier;
    }

    it('has tests that pass with the build of today', async () => {
      const tests = checkOut();
      if (tests === undefined) return;
      const files = tests.tests(seen).filter((file) => hasManyCases || runsOnEachChange(release, file));
      console.log(`${release} has ${files.length} files of tests to run`);
      const path = `${dirname(realEtcdProgram('etcdctl', '3.5'))}:${process.env.PATH}`;
      expect(unexpected(await tests.failuresOfTests(files, { PATH: path, QUORATE_CLIENT_SERVERS: 'quorate' }))).toEqual(
        [],
      );
    });

    it.runIf(hasManyCases)('has documents whose commands work with the build of today', async () => {
      const tests = checkOut();
      if (tests !== undefined) expect(unexpected(await tests.failuresOfDocuments(tests.documents(seen)))).toEqual([]);
    });
  },
);

it.runIf(hasManyCases)('each expected failure has happened', () => {
  expect(expectedFailures.filter(({ names, mayPass }) => !mayPass && !happened.has(names))).toEqual([]);
});

it(
  'the examples in the first README of the client run',
  async () => {
    using first = EarlierTests.checkOut(firstClient);
    if (first === undefined) return;
    await using server = await startTestServer();
    const failures: string[] = [];
    for (const example of examplesIn(first.text('packages/client/README.md'))) {
      const output = await first.failureOf(asModule(example, server.endpoint));
      if (output !== undefined) failures.push(`${example.name}: ${output}`);
    }
    expect(failures).toEqual([]);
  },
  5 * minutes,
);
