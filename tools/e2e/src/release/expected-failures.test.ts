import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { inRepository } from '../programs/repository.ts';
import { expectedFailures } from './expected-failures.ts';

it('a changelog or a waiting changeset has each change that fails a test of an earlier release', () => {
  const paths = globSync(['{apps,packages}/*/CHANGELOG.md', '.changeset/*.md'], { cwd: inRepository('.') });
  const text = paths.map((path) => readFileSync(inRepository(path), 'utf8').replaceAll(/\s+/g, ' ')).join('\n');
  expect(expectedFailures.map(({ change }) => change).filter((change) => !text.includes(change))).toEqual([]);
});
