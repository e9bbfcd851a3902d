import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { Server as TlsServer } from 'node:tls';
import { Account, type Task, type Turns } from '@quorate/scheduler';
import { LineEnds } from './line-ends.ts';

/**
 * Bytes passed on per turn. In a body with one-byte chunks, this is 700 chunks, which take Node's parser a few
 * milliseconds.
 */
const turnBytesMax = 4 * 1024;

/**
 * Bytes passed to the operating system at a time. The next part of a larger answer follows once these are accepted,
 * which shows whether the client is reading.
 */
const writeBytesMax = 256 * 1024;

type Written = (error?: Error | null) => void;

/** An HTTP/1.1 connection whose input is processed in turns. Pass it to a `node:http` server. */
export class PacedSocket extends Duplex {
  /** The underlying connection. */
  readonly socket: Socket;
  /** Pays for the time that the connection takes. */
  readonly account: Account;
  /** Set while closing the connection would make a part of a response look complete. */
  isMidResponse = false;
  readonly #input: SocketInput;

  constructor(socket: Socket, turns: Turns, account: Account = new Account(() => socket.destroy())) {
    super({ allowHalfOpen: true });
    this.socket = socket;
    this.account = account;
    const lineEnds = new LineEnds();
    this.#input = new SocketInput(socket, turns, account, (bytes) => this.push(bytes && lineEnds.complete(bytes)));
    // The server decides whether to answer a client that has closed its sending half.
    socket.allowHalfOpen = true;
    socket.on('timeout', () => this.emit('timeout'));
    socket.on('error', (error) => this.destroy(error));
    // While the socket changes owners, as in an upgrade, there is no other listener, and an error would end the
    // process.
    this.on('error', () => {});
    socket.on('close', () => this.destroy());
  }

  get remoteAddress(): string | undefined {
    return this.socket.remoteAddress;
  }

  /** Bytes passed to the operating system, not counting those still queued in this stream. */
  get bytesWritten(): number {
    return this.socket.bytesWritten;
  }

  /** Bytes waiting for the client. */
  get bytesQueued(): number {
    return this.writableLength;
  }

  get stats(): { readonly bytesQueued: number; readonly bytesSent: number } {
    return { bytesQueued: this.bytesQueued, bytesSent: this.bytesWritten };
  }

  /**
   * Announces that the request whose headers were just parsed has a body of this many bytes, without chunks. The parser
   * has no work with them, so they need not be passed on in small pieces.
   */
  expectBody(bytes: number): void {
    // The piece with the headers, and those that wait in this stream, may have some of the body.
    this.#input.plainBytes = bytes - turnBytesMax - this.readableLength;
  }

  /** Passes on no more input, and returns what has arrived but was not read. The rest is left in `socket`, paused. */
  detachInput(): Uint8Array[] {
    const unread: Uint8Array[] = [];
    const last = this.#input.detach();
    this.pause().removeAllListeners('data');
    for (let bytes = this.read(); bytes !== null; bytes = this.read()) unread.push(bytes);
    return [...unread, last];
  }

  setNoDelay(noDelay?: boolean): this {
    this.socket.setNoDelay(noDelay);
    return this;
  }

  /** Emits `timeout` after this many milliseconds without traffic. 0 disables it. */
  setTimeout(ms: number): this {
    this.socket.setTimeout(ms);
    return this;
  }

  /** Closes the connection once everything has been written. */
  destroySoon(): void {
    this.end(() => this.destroy());
  }

  override _read(): void {
    this.#input.request();
  }

  override _write(chunk: Uint8Array, encoding: string, done: Written): void {
    if (chunk.length <= writeBytesMax) {
      this.socket.write(chunk, done);
      return;
    }
    this.socket.write(chunk.subarray(0, writeBytesMax), (error) => {
      if (error) done(error);
      else this._write(chunk.subarray(writeBytesMax), encoding, done);
    });
  }

  override _writev(chunks: { chunk: Uint8Array }[], done: Written): void {
    this.#writeFrom(0, chunks, done);
  }

  /** Writes chunks together up to `writeBytesMax`, then continues with the rest. */
  #writeFrom(start: number, chunks: readonly { chunk: Uint8Array }[], done: Written): void {
    let bytes = 0;
    let next = start;
    this.socket.cork();
    for (const { chunk } of chunks.slice(start)) {
      next++;
      bytes += chunk.length;
      if (next < chunks.length && bytes <= writeBytesMax) {
        this.socket.write(chunk);
        continue;
      }
      const written: Written = (error) => (error ? done(error) : this.#writeFrom(next, chunks, done));
      this._write(chunk, 'buffer', next === chunks.length ? done : written);
      break;
    }
    this.socket.uncork();
  }

  override _final(done: Written): void {
    if (this.isMidResponse) this.destroy();
    else this.socket.end(() => done());
  }

  override _destroy(error: Error | null, done: Written): void {
    this.#input.stop();
    this.socket.destroy();
    done(error);
  }
}

/** Passes on a socket's input in pieces. */
class SocketInput implements Task {
  readonly account: Account;
  /** At least this many of the next bytes are a plain body. */
  plainBytes = 0;
  readonly #socket: Socket;
  readonly #turns: Turns;
  /** Passes on a piece, or null at the end. Returns false if the reader wants no more for now. */
  readonly #push: (bytes: Uint8Array | null) => boolean;
  #chunk: Uint8Array = new Uint8Array(0);
  #isWanted = false;
  #hasEnded = false;

  constructor(socket: Socket, turns: Turns, account: Account, push: (bytes: Uint8Array | null) => boolean) {
    this.account = account;
    this.#socket = socket;
    this.#turns = turns;
    this.#push = push;
    socket.on('data', this.#onData).on('end', this.#onEnd).pause();
  }

  readonly #onData = (chunk: Uint8Array): void => {
    this.#chunk = chunk;
    if (this.#isWanted) this.#turns.offer(this);
    if (this.#chunk.length > 0 || !this.#isWanted) this.#socket.pause();
  };

  readonly #onEnd = (): void => {
    this.#hasEnded = true;
    if (this.#chunk.length === 0) this.#push(null);
  };

  /** Leaves the socket alone from now on. Returns the input that was not passed on. */
  detach(): Uint8Array {
    const rest = this.#chunk;
    this.#socket.off('data', this.#onData).off('end', this.#onEnd).pause();
    // Further requests then do nothing.
    this.#isWanted = true;
    this.stop();
    return rest;
  }

  /** Called when the reader wants more. */
  request(): void {
    if (this.#isWanted) return;
    this.#isWanted = true;
    if (this.#chunk.length > 0) this.#turns.offer(this);
    else this.#socket.resume();
  }

  stop(): void {
    this.#chunk = new Uint8Array(0);
    this.#turns.withdraw(this);
  }

  step(): boolean {
    const piece = this.#chunk.subarray(0, Math.max(turnBytesMax, this.plainBytes));
    this.plainBytes = Math.max(0, this.plainBytes - piece.length);
    this.#chunk = this.#chunk.subarray(piece.length);
    if (piece.length > 0) this.#isWanted = this.#push(piece);
    if (this.#chunk.length > 0) return this.#isWanted;
    if (this.#hasEnded) this.#push(null);
    else if (this.#isWanted && this.#socket.isPaused()) this.#socket.resume();
    return false;
  }
}

/**
 * The cost of a TLS handshake in milliseconds, mainly an RSA signature. Most of it falls after the turn that starts it.
 */
const handshakeMs = 2;

/** Starts a TLS handshake when it is the client's turn, so that a flood of handshakes cannot block the member. */
export class PacedHandshake implements Task {
  readonly account: Account;
  readonly #tls: TlsServer;
  readonly #socket: Socket;

  constructor(tls: TlsServer, socket: Socket, account: Account = new Account()) {
    this.account = account;
    this.#tls = tls;
    this.#socket = socket;
  }

  get stepMsMin(): number {
    return handshakeMs;
  }

  step(): boolean {
    if (!this.#socket.destroyed) this.#tls.emit('connection', this.#socket);
    return false;
  }
}
