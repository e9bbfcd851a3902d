import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { exposedClasses, lostMembers } from './lost-members.ts';
import { memberGraph } from './member-graph.ts';

function graphOf(code: string) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-api-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const declarations = join(folder, 'index.d.ts');
  writeFileSync(declarations, `${code}\nexport {};`);
  return memberGraph([{ name: 'x', folder, declarations }]);
}

it('finds members that are lost, but not those that have moved or whose type has another name', () => {
  const released = graphOf(`
    declare class Base { inherited(): void; moved(): void; private own; }
    export declare class Task extends Base { static create(): Task }
    interface Result<T> { value: T; size: number; map<U>(to: U): Result<U[]> }
    export declare function run(options: { kept?: 'a' | 'b'; gone?: number }): Promise<Result<{ deep: 1 }>[]>;
    export declare function removed(): void;`);
  const current = graphOf(`
    export declare class Task { moved(): void; added(): void }
    interface Renamed<T> { value: T; size: number; map<U>(to: U): Renamed<U[]> }
    export declare function run(options: { kept?: 'a' | 'c' }): Renamed<{}>[] | Promise<Renamed<{}>[]>;`);
  expect(lostMembers(released, current)).toEqual([
    'x.removed',
    'x.Task.create',
    'x type Task.inherited',
    'x.run(0).gone',
    'x.run().value.deep',
    'x.run(0).kept = "b"',
  ]);
});

it('finds new requirements of what callers pass or implement, but not of what they get', () => {
  const code = (more: string, argument: string, mark: string) => `
    export interface Result { size: number; ${more} }
    export interface Options { kept${mark}: number; added?: { inner: 1 }; ${more} }
    export declare class Store { #own; status(): Result; ${more} }
    export interface Source { open(seen: Result${argument}): Promise<{ ${more} }> }
    export declare function run(options: Options[], store: Store, source: Source${argument}): Result;`;
  expect(lostMembers(graphOf(code('', '', '?')), graphOf(code('more: 1', ', last: 1', '')))).toEqual([
    'x.run needs (3)',
    'x.run(0) needs .kept',
    'x.run(0) needs .more',
    'x type Source.open needs (1)',
    'x type Source.open(0) needs .more',
    'x.run(2).open() needs .more',
  ]);
});

it('finds unexported classes that have become reachable, but not those that a release has promised', () => {
  const released = graphOf(`
    declare class Promised { size: number }
    export declare class Store { promised: Promised; plain: { size: number } }`);
  const current = graphOf(`
    declare class Renamed { size: number }
    declare class Plain { size: number }
    declare class Inner { size: number }
    declare class Deep { inner(): Promise<Inner[]> }
    declare class Private { size: number }
    export declare class Added { size: number }
    export declare class Store {
      promised: Renamed; again: Renamed; plain: Plain; added: Added; private own: Private;
      /** @internal */
      deep: Deep | undefined;
    }`);
  expect(exposedClasses(released, current)).toEqual([
    'x type Store.plain is the unexported Plain of index.ts',
    'x type Store.deep is the unexported Deep of index.ts',
    'x type Store.deep.inner() is the unexported Inner of index.ts',
  ]);
  expect(exposedClasses(current, current)).toEqual([]);
  expect(lostMembers(current, graphOf(''))).toEqual(['x.Added', 'x type Added', 'x.Store', 'x type Store']);
});
