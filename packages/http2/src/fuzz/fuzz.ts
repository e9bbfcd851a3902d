import { SeededRandom } from '@quorate/ports/simulated';
import { Http2Error } from '../frame/http2-error.ts';
import type { HeaderField } from '../hpack/header-entry.ts';
import { HpackDecoder } from '../hpack/hpack-decoder.ts';
import { HpackEncoder } from '../hpack/hpack-encoder.ts';
import { type FuzzCase, FuzzedConnection, makeSession, type SessionResult } from './fuzz-connection.ts';

/**
 * Time limit for one session, in milliseconds. Beyond it the fuzzer reports a hang; normal sessions take a millisecond.
 */
const sessionMsMax = 5000;

/** Heap limit of the process, in bytes. Sessions leave nothing behind, so exceeding it indicates a leak. */
const heapBytesMax = 512 * 1024 * 1024;

export interface FuzzReport {
  readonly sessions: number;
  /** Number of sessions by how they ended: the connection's error code, or 'survived'. */
  readonly endings: ReadonlyMap<string, number>;
}

/**
 * Runs sessions up to either limit, each with its own seed derived from `seed`. Throws an error that names that seed
 * if an exception escapes, a session hangs, or the output is malformed or out of proportion. The same applies if a
 * handler is not notified exactly once, or if the result depends on how the bytes were split into chunks.
 */
export function fuzz(seed: number, budgetMs: number, sessionsMax = Number.POSITIVE_INFINITY): FuzzReport {
  const endings = new Map<string, number>();
  const startedMs = performance.now();
  let sessions = 0;
  while (sessions < sessionsMax && performance.now() - startedMs < budgetMs) {
    const sessionSeed = (seed + sessions) | 0;
    try {
      const ending = fuzzOnce(sessionSeed);
      endings.set(ending, (endings.get(ending) ?? 0) + 1);
    } catch (cause) {
      throw new Error(`session with --seed ${sessionSeed} failed: ${String(cause)}`, { cause });
    }
    sessions++;
    if (sessions % 1000 === 0 && process.memoryUsage().heapUsed > heapBytesMax) {
      throw new Error(`the heap has grown to ${process.memoryUsage().heapUsed} bytes by --seed ${sessionSeed}`);
    }
  }
  return { sessions, endings };
}

/** Runs one seed: a session delivered in three ways, and a round of header blocks. */
export function fuzzOnce(seed: number): string {
  const startedMs = performance.now();
  const random = new SeededRandom(seed);
  const session = makeSession(random);
  const whole = runCut(session, () => Number.POSITIVE_INFINITY);
  const cuts = new SeededRandom(random.word());
  const pieces = runCut(session, () => 1 + cuts.below(30));
  compare(whole, pieces);
  runDisturbed(session, random);
  fuzzHeaderBlocks(random);
  const tookMs = performance.now() - startedMs;
  if (tookMs > sessionMsMax) throw new Error(`it took ${Math.round(tookMs)} ms`);
  return whole.reason?.message === 'the transport was closed' ? 'survived' : `code ${whole.reason?.code}`;
}

/** Delivers the session in pieces of the given lengths, all in one turn. */
function runCut(session: FuzzCase, pieceBytes: () => number): SessionResult {
  const fuzzed = new FuzzedConnection(session, new SeededRandom(session.handlerSeed));
  const bytes = Buffer.concat(session.steps);
  for (let at = 0; at < bytes.length;) {
    const end = Math.min(bytes.length, at + pieceBytes());
    fuzzed.deliver(bytes.subarray(at, end));
    at = end;
  }
  return fuzzed.finish();
}

function compare(one: SessionResult, other: SessionResult): void {
  const difference = one.events.findIndex((event, index) => event !== other.events[index]);
  if (difference >= 0 || one.events.length !== other.events.length) {
    throw new Error(
      `cut differently, event ${difference} is "${one.events[difference]}" or "${other.events[difference]}"`,
    );
  }
  if (!one.output.equals(other.output)) throw new Error('cut differently, the output differs');
}

/** Delivers the session step by step while the transport blocks, time passes and the peer disconnects. */
function runDisturbed(session: FuzzCase, random: SeededRandom): void {
  const fuzzed = new FuzzedConnection(session, new SeededRandom(session.handlerSeed));
  for (const step of session.steps) {
    fuzzed.deliver(step);
    if (random.oneIn(3)) fuzzed.clock.endTurn();
    if (random.oneIn(10)) fuzzed.transport.takesWrites = false;
    else if (random.oneIn(5)) fuzzed.transport.drain();
    if (random.oneIn(30)) fuzzed.clock.advance(random.below(100_000));
    if (random.oneIn(60)) void fuzzed.connection.shutdown(random.below(2000));
    if (random.oneIn(200)) fuzzed.transport.deliverEnd();
    fuzzed.check();
  }
  fuzzed.finish();
}

/**
 * Checks that header blocks survive encoding and decoding with any table size, and that random blocks are either
 * decoded or refused.
 */
function fuzzHeaderBlocks(random: SeededRandom): void {
  const encoder = new HpackEncoder();
  const decoder = new HpackDecoder(1_000_000);
  for (let round = 0; round < 6; round++) {
    if (random.oneIn(3)) encoder.setTableBytesMax(random.pick([0, 50, 200, 4096, 100_000]));
    const fields = Array.from({ length: random.below(8) }, () => randomField(random));
    const block = Buffer.from(encoder.encode(fields));
    const decoded = decoder.decode(block, 0, block.length).entries.map((entry) => entry.field);
    if (JSON.stringify(decoded) !== JSON.stringify(fields)) throw new Error('a header list came back changed');
  }
  const noise = Buffer.from(random.bytes(random.below(80)));
  try {
    decoder.decode(noise, 0, noise.length);
  } catch (error) {
    if (!(error instanceof Http2Error)) throw error;
  }
}

function randomField(random: SeededRandom): HeaderField {
  const name = random.oneIn(2) ? random.pick(['x-a', 'te', ':path', 'authorization', 'date']) : `n-${random.below(50)}`;
  return [name, Buffer.from(random.bytes(random.pick([0, 1, 5, 40, 2000]))).toString('latin1')];
}
