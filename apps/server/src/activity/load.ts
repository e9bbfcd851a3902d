import type { ActivityLoad } from '@quorate/protocol';
import { keyBytesMax, noKey, type RequestKeys } from './request-keys.ts';

/** Bytes that a member sends in about a millisecond. That time is not measured, but counts for the ranking. */
const bytesPerMs = 500_000;

const slash = 0x2f;

type Subject = Pick<RequestKeys, 'operation' | 'key' | 'length' | 'prefixLength'>;

/** What a connection or a client did. */
export class Load {
  /** Unary calls, and messages of streams in either direction. */
  messages = 0;
  requests = 0;
  receivedBytes = 0;
  sentBytes = 0;
  timeMs = 0;
  watches = 0;
  lagRevisions = 0;
  /** The operation and keys that cost the most, found by Boyer and Moore's majority vote. */
  readonly #main = { operation: '', key: noKey, length: 0, prefixLength: 0 };
  /** By how much they outweigh the rest. */
  #lead = 0;
  /** Whether the requests were for different keys, of which `#main` has the common start. */
  #isCommonStart = false;

  /** For ranking, in milliseconds. */
  get cost(): number {
    return this.timeMs + (this.receivedBytes + this.sentBytes) / bytesPerMs;
  }

  /** The main operation and its outermost prefix, as one text. */
  get kind(): string {
    const { operation, key, prefixLength } = this.#main;
    return `${operation} ${String.fromCharCode(...key.subarray(0, prefixLength))}`;
  }

  count(requests: number, receivedBytes: number, sentBytes: number): void {
    this.messages++;
    this.requests += requests;
    this.receivedBytes += receivedBytes;
    this.sentBytes += sentBytes;
  }

  countSubject(subject: Subject, weight: number): void {
    this.#vote(subject, weight, false);
  }

  add(other: Load): void {
    this.requests += other.requests;
    this.receivedBytes += other.receivedBytes;
    this.sentBytes += other.sentBytes;
    this.timeMs += other.timeMs;
    this.watches += other.watches;
    this.lagRevisions = Math.max(this.lagRevisions, other.lagRevisions);
    if (other.#lead > 0) this.#vote(other.#main, other.#lead, other.#isCommonStart);
  }

  /** Adds a stream's watches. Events are counted without their keys, so the watched key stands in for them. */
  addWatches(watches: number, lagRevisions: number, watched: Subject): void {
    const { operation, length } = this.#main;
    if (operation === '' || (operation === 'watch' && (length === 0 || lagRevisions > this.lagRevisions))) {
      this.#elect(watched, Math.max(1, this.#lead), false);
    }
    this.watches += watches;
    this.lagRevisions = Math.max(this.lagRevisions, lagRevisions);
  }

  toMessage(): ActivityLoad {
    const { requests, receivedBytes, sentBytes, watches, lagRevisions } = this;
    const timeUs = Math.round(this.timeMs * 1000);
    const { operation, key, length } = this.#main;
    const end = this.#isCommonStart ? key.subarray(0, length).lastIndexOf(slash) + 1 : length;
    return { requests, receivedBytes, sentBytes, timeUs, watches, lagRevisions, operation, key: key.slice(0, end) };
  }

  #vote(subject: Subject, weight: number, isCommonStart: boolean): void {
    const main = this.#main;
    if (subject.operation === main.operation && subject.prefixLength === main.prefixLength) {
      const { key } = subject;
      const mainKey = main.key;
      const end = Math.min(subject.length, main.length);
      let common = 0;
      while (common < end && key[common] === mainKey[common]) common++;
      if (common >= main.prefixLength) {
        if (isCommonStart || common < main.length || common < subject.length) this.#isCommonStart = true;
        main.length = common;
        this.#lead += weight;
        return;
      }
    }
    if (weight < this.#lead) this.#lead -= weight;
    else this.#elect(subject, Math.max(1, weight - this.#lead), isCommonStart);
  }

  #elect({ operation, key, length, prefixLength }: Subject, lead: number, isCommonStart: boolean): void {
    const main = this.#main;
    // V8 keeps arrays of up to 64 bytes on its heap, where they are cheap.
    if (main.key.length < length) main.key = new Uint8Array(length <= 64 ? 64 : keyBytesMax);
    for (let i = 0; i < length; i++) main.key[i] = key[i] as number;
    main.operation = operation;
    main.length = length;
    main.prefixLength = prefixLength;
    this.#lead = lead;
    this.#isCommonStart = isCommonStart;
  }
}
