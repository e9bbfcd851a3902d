import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { inRepository, listMarkdown } from '../markdown/documents.ts';
import { headingAnchors, markdownLinks, resolveLink } from './markdown-links.ts';

it('finds links and pictures, but not in code', () => {
  const text =
    '# A `b` & c\n[a](b.md#c) ![d](<e.png>) `[f](g)`\n```sh\n[h](i)\n```\n[`k`](l "m") <https://n.example>\n## A b c\n## A b c\n';
  expect(markdownLinks(text)).toEqual([
    { line: 2, target: 'b.md#c' },
    { line: 2, target: 'e.png' },
    { line: 6, target: 'l' },
    { line: 6, target: 'https://n.example' },
  ]);
  expect([...headingAnchors(text)]).toEqual(['a-b--c', 'a-b-c', 'a-b-c-1']);
});

it('every link between the files of the repository leads somewhere', () => {
  const dead = listMarkdown().flatMap((document) =>
    markdownLinks(readFileSync(inRepository(document), 'utf8'))
      .filter(({ target }) => !/^[a-z]+:/.test(target))
      .filter(({ target }) => {
        const { path, anchor } = resolveLink(document, target);
        if (!existsSync(inRepository(path))) return true;
        return (
          anchor !== '' &&
          !(path.endsWith('.md') && headingAnchors(readFileSync(inRepository(path), 'utf8')).has(anchor))
        );
      })
      .map(({ line, target }) => `${document}:${line}: ${target}`),
  );
  expect(dead).toEqual([]);
});

it('every source file that the architecture names exists', () => {
  const sources = globSync('{packages,apps,tools}/*/src/**/*.ts', { cwd: inRepository('.') });
  const text = readFileSync(inRepository('docs/architecture.md'), 'utf8');
  const named = Array.from(text.matchAll(/`(?:\.\.\/)?([\w/-]+\.ts)`/g), ([, path = '']) => path);
  expect(named.length).toBeGreaterThan(20);
  expect(named.filter((path) => !sources.some((source) => `/${source}`.endsWith(`/${path}`)))).toEqual([]);
});
