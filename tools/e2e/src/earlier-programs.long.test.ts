import { dirname } from 'node:path';
import { startTestServer } from '@quorate/client/testing';
import { realEtcdProgram } from '@quorate/real-etcd';
import { beforeAll, describe, expect, it } from 'vitest';
import { hasManyCases } from './programs/cases.ts';
import { EarlierTests, type Failures, type Version } from './release/earlier-tests.ts';
import { asModule, examplesIn } from './release/examples.ts';
import { expectedFailures } from './release/expected-failures.ts';

/** Newest first. */
const releases = ['c0e56734', '087f732f', 'bbbc766a', '890d8e86', '9b6601cf', 'e42e6d45', '861e032d'];

/** The first version of the client that others wrote programs for, by its README. */
const firstClient = '6a0c57c7e34a1bed96d0e68a22e5fd45e8ccab41';

const minutes = 60_000;
const seen: Version[] = [];
const happened = new Set<RegExp>();

function unexpected(failures: Failures): readonly string[] {
  return [...failures].flatMap(([name, reason]) => {
    const expected = expectedFailures.filter(({ names }) => names.test(name));
    for (const { names } of expected) happened.add(names);
    return expected.length > 0 ? [] : [`${name}: ${reason.slice(0, 1000)}`];
  });
}

describe.each(hasManyCases ? releases : releases.slice(0, 2))('release %s', { timeout: 60 * minutes }, (release) => {
  let earlier: EarlierTests;
  beforeAll(() => {
    earlier = new EarlierTests(release);
    return () => earlier[Symbol.dispose]();
  });

  it('has tests that pass with the build of today', async () => {
    const files = earlier.tests(seen);
    console.log(`${release} has ${files.length} files of tests to run`);
    const path = `${dirname(realEtcdProgram('etcdctl', '3.5'))}:${process.env.PATH}`;
    const failures = await earlier.failuresOfTests(files, { PATH: path, QUORATE_CLIENT_SERVERS: 'quorate' });
    expect(unexpected(failures)).toEqual([]);
  });

  if (hasManyCases) {
    it('has documents whose commands work with the build of today', async () => {
      expect(unexpected(await earlier.failuresOfDocuments(earlier.documents(seen)))).toEqual([]);
    });
  }
});

if (hasManyCases) {
  it('each expected failure has happened', () => {
    expect(expectedFailures.filter(({ names, skips }) => !skips && !happened.has(names))).toEqual([]);
  });
}

it(
  'the examples in the first README of the client run',
  async () => {
    using first = new EarlierTests(firstClient);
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
