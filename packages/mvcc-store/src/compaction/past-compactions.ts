import {
  finishedCompactionKey,
  readCompactMarks,
  revisionKey,
  scheduledCompactionKey,
} from '@quorate/protocol/conventions';
import type { Backend } from '../backend/backend.ts';
import type { HashKvResult } from '../result/results.ts';

/** Whether a compaction is still removing records. */
export function isCompacting(backend: Backend): boolean {
  const { scheduled, finished } = readCompactMarks(backend);
  return scheduled !== finished;
}

export function markScheduled(backend: Backend, revision: number): void {
  backend.put('meta', scheduledCompactionKey, revisionKey(revision, 0));
}

export function markFinished(backend: Backend, revision: number): void {
  backend.put('meta', finishedCompactionKey, revisionKey(revision, 0));
}

/** Number of compactions whose hashes are kept. The number is etcd's. */
const hashesMax = 10;

/** A hash computed during a compaction. */
export type CompactionHash = Omit<HashKvResult, 'revision'>;

/** The hashes of the latest compactions. With them, members can be compared without reading all records again. */
export class CompactionHashes {
  #hashes: CompactionHash[] = [];

  /** Newest first. */
  get all(): readonly CompactionHash[] {
    return this.#hashes;
  }

  add(hash: CompactionHash): void {
    this.#hashes.push(hash);
    this.#hashes.sort((a, b) => b.hashRevision - a.hashRevision);
    this.#hashes = this.#hashes.slice(0, hashesMax);
  }

  of(revision: number): CompactionHash | undefined {
    return this.#hashes.find(({ hashRevision }) => hashRevision === revision);
  }
}
