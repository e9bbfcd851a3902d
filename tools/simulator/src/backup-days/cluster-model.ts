import { keyLine, leaseKey, stateLine } from '../checks/restored-content.ts';

/** What an entry of the log asks for. A new leader adds `nothing`, and a started member `publish`. */
export type Request =
  | { readonly kind: 'put'; readonly key: string; readonly value: string; readonly lease: bigint }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'grant'; readonly lease: bigint; readonly record: Uint8Array }
  | { readonly kind: 'revoke'; readonly lease: bigint }
  | {
      readonly kind: 'access';
      readonly bucket: 'authUsers' | 'authRoles';
      readonly name: string;
      readonly value?: string;
    }
  | { readonly kind: 'compact'; readonly revision: number }
  | { readonly kind: 'publish' | 'nothing' };

export interface Entry {
  readonly request: Request;
  /** The cluster that has made it. A clone has entries of its original. */
  readonly author: string;
  /** When it was applied, in true time. */
  readonly atMs: number;
  /** The store after it. */
  readonly revision: number;
  readonly compactRevision: number;
  readonly changesState: boolean;
}

interface Key {
  readonly version: number;
  readonly createRevision: number;
  readonly lease: bigint;
}

/** The values that a key, a user, a role or a lease has had, each from an index of the log on. */
type Versions<Value> = { readonly index: number; readonly line: string | undefined; readonly value?: Value }[];

/** What a cluster has held after each entry of its log. It shares no code with the store or the backups. */
export class ClusterModel {
  readonly name: string;
  /** What it was restored from. */
  origin: string | undefined;
  /** Each founding or restore has its own. A clone has that of its original. */
  originId: string;
  /** The cluster that was there before all disks were lost, unless one was restored since. */
  lost: ClusterModel | undefined;
  /** The first stands for the data that the cluster began with. */
  readonly entries: Entry[];
  /** Ranges of the log that were stored by a member that had not seen them happen, or had to forget them. */
  readonly doubts: { readonly after: number; readonly to: number }[] = [];
  readonly #keys = new Map<string, Versions<Key>>();
  readonly #state = new Map<string, Versions<never>>();

  /** With `origin`, the cluster is restored from an entry of another one, and its revision is raised. */
  constructor(name: string, atMs: number, origin?: { model: ClusterModel; index: number; startRevision: number }) {
    this.name = name;
    this.originId = name;
    this.origin = origin && `${origin.model.name} ${origin.index} ${origin.startRevision}`;
    const { revision, compactRevision } = origin?.model.at(origin.index) ?? { revision: 1, compactRevision: 0 };
    const raised = origin?.startRevision ?? revision;
    const store = { revision: raised, compactRevision: raised > revision ? raised : compactRevision };
    this.entries = [{ request: { kind: 'nothing' }, author: name, atMs, changesState: false, ...store }];
    if (origin === undefined) return;
    inherit(origin.model.#keys, this.#keys, origin.index);
    inherit(origin.model.#state, this.#state, origin.index);
  }

  /** A copy that goes its own way from here. */
  clone(name: string): ClusterModel {
    const clone = new ClusterModel(name, 0);
    clone.origin = this.origin;
    clone.originId = this.originId;
    clone.entries.length = 0;
    for (const entry of this.entries) clone.entries.push(entry);
    clone.doubts.push(...this.doubts);
    for (const [key, versions] of this.#keys) clone.#keys.set(key, [...versions]);
    for (const [key, versions] of this.#state) clone.#state.set(key, [...versions]);
    return clone;
  }

  /** The last entry that it has in common with another cluster; -1 if neither is a clone of the other. */
  lastSharedWith({ entries }: ClusterModel): number {
    return countWhile(this.entries, (entry, index) => entries[index] === entry) - 1;
  }

  get lastIndex(): number {
    return this.entries.length - 1;
  }

  get last(): Entry {
    return this.at(this.lastIndex);
  }

  at(index: number): Entry {
    const entry = this.entries[index];
    if (entry === undefined) throw new Error(`${this.name} has no entry ${index}`);
    return entry;
  }

  /** The entry that a position of the backups stands for. Step 0 is the first of its revision. */
  indexOf({ revision, step }: { readonly revision: number; readonly step: number }): number {
    return step || countWhile(this.entries, (entry) => entry.revision < revision);
  }

  /** The last entry up to a true time. */
  indexAt(ms: number): number {
    return Math.max(0, countWhile(this.entries, ({ atMs }) => atMs <= ms) - 1);
  }

  /** Whether any entry from one to another is in doubt. */
  isInDoubt(first: number, last = first): boolean {
    return this.doubts.some(({ after, to }) => after <= last && first <= to);
  }

  keysAt(index: number): string[] {
    return linesAt(this.#keys, index);
  }

  stateAt(index: number): string[] {
    return linesAt(this.#state, index);
  }

  hasLease(id: bigint): boolean {
    return this.#state.get(`lease ${id}`)?.at(-1)?.line !== undefined;
  }

  append(request: Request, atMs: number): void {
    const index = this.entries.length;
    let { revision, compactRevision } = this.last;
    const next = revision + 1;
    let changesState = false;
    const setState = (name: string, line: string | undefined): void => {
      changesState = add(this.#state, name, { index, line });
    };
    const remove = (key: string): void => {
      if (add(this.#keys, key, { index, line: undefined })) revision = next;
    };
    if (request.kind === 'put') {
      const { key, lease } = request;
      const { version = 0, createRevision = next } = this.#keys.get(key)?.at(-1)?.value ?? {};
      const value = { version: version + 1, createRevision, lease };
      add(this.#keys, key, { index, value, line: keyLine(key, request.value, { ...value, modRevision: next }) });
      revision = next;
    } else if (request.kind === 'delete') remove(request.key);
    else if (request.kind === 'grant') {
      setState(`lease ${request.lease}`, stateLine('lease', leaseKey(request.lease), request.record));
    } else if (request.kind === 'revoke') {
      for (const [key, versions] of this.#keys) if (versions.at(-1)?.value?.lease === request.lease) remove(key);
      setState(`lease ${request.lease}`, undefined);
    } else if (request.kind === 'access') {
      const { bucket, name, value } = request;
      setState(`${bucket} ${name}`, value && stateLine(bucket, Buffer.from(name), Buffer.from(value)));
    } else if (request.kind === 'compact') compactRevision = request.revision;
    this.entries.push({ request, author: this.name, atMs, revision, compactRevision, changesState });
  }
}

/** Returns false if the version changes nothing. */
function add<Value>(all: Map<string, Versions<Value>>, name: string, version: Versions<Value>[number]): boolean {
  const versions = all.get(name) ?? [];
  if (versions.at(-1)?.line === version.line) return false;
  versions.push(version);
  all.set(name, versions);
  return true;
}

function versionAt<Value>(versions: Versions<Value>, index: number): Versions<Value>[number] | undefined {
  return versions[countWhile(versions, (version) => version.index <= index) - 1];
}

function linesAt<Value>(all: Map<string, Versions<Value>>, index: number): string[] {
  return [...all.values()].flatMap((versions) => versionAt(versions, index)?.line ?? []).sort();
}

function inherit<Value>(from: Map<string, Versions<Value>>, to: Map<string, Versions<Value>>, index: number): void {
  for (const [name, versions] of from) {
    const version = versionAt(versions, index);
    if (version !== undefined) to.set(name, [{ ...version, index: 0 }]);
  }
}

/** How many items at the start of a sorted list meet a condition. */
function countWhile<Item>(items: readonly Item[], holds: (item: Item, index: number) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(items[middle] as Item, middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
