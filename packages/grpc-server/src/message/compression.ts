import { promisify } from 'node:util';
import { gunzip, gunzipSync, gzip, gzipSync } from 'node:zlib';
import { Gate } from '@quorate/scheduler';
import { RpcError } from '../status/rpc-error.ts';
import { StatusCode } from '../status/status-code.ts';

export type Encoding = 'identity' | 'gzip';

/** Up to this many uncompressed bytes, compressing is faster than handing the work to another thread. */
const inlineBytesMax = 16 * 1024;

/**
 * Bytes at the end of a gzip file that state the uncompressed size, least significant first (RFC 1952 section 2.3.1).
 */
const sizeBytes = 4;

/** Size of the chunks in which another thread returns its output, in bytes. */
const outputBytes = 256 * 1024;

/**
 * The encoding named by a request's `grpc-encoding` header; no header means identity. Throws Unimplemented for an
 * unsupported encoding (gRPC compression specification).
 */
export function requestEncoding(header: string | undefined): Encoding {
  if (header === undefined || header === 'identity') return 'identity';
  if (header === 'gzip') return 'gzip';
  throw new RpcError(
    StatusCode.Unimplemented,
    `grpc: Decompressor is not installed for grpc-encoding ${JSON.stringify(header)}`,
  );
}

/**
 * Decompresses one message: small ones synchronously, others in another thread. Refuses a message above `bytesMax` with
 * ResourceExhausted, usually before decompressing it, because gzip states the size.
 */
export function decompress(bytes: Uint8Array, encoding: Encoding, bytesMax: number): Uint8Array | Promise<Uint8Array> {
  if (encoding === 'identity') {
    throw new RpcError(StatusCode.Internal, 'grpc: compressed flag set with identity or empty encoding');
  }
  const size = statedSize(bytes);
  if (size > bytesMax) throw tooLarge(bytesMax);
  if (Math.max(size, bytes.length) <= inlineBytesMax) {
    try {
      return gunzipSync(bytes, { maxOutputLength: Math.min(inlineBytesMax, Math.max(1, bytesMax)) });
    } catch (error) {
      // A gzip file may consist of several members, and the stated size is only that of the last one.
      if (!isTooLarge(error)) throw unpackError(error, bytesMax);
    }
  }
  return otherThread.run(async () => {
    try {
      return await gunzipLater(bytes, { maxOutputLength: Math.max(1, bytesMax), chunkSize: outputBytes });
    } catch (error) {
      throw unpackError(error, bytesMax);
    }
  });
}

/** Compresses one message as gzip: a small one synchronously, others in another thread. */
export function compress(bytes: Uint8Array): Uint8Array | Promise<Uint8Array> {
  if (bytes.length <= inlineBytesMax) return gzipSync(bytes, { level: 1 });
  return otherThread.run(() => gzipLater(bytes, { level: 1, chunkSize: outputBytes }));
}

const gunzipLater: (bytes: Uint8Array, options: object) => Promise<Uint8Array> = promisify(gunzip);
const gzipLater: (bytes: Uint8Array, options: object) => Promise<Uint8Array> = promisify(gzip);

/** One job at a time in the whole process, because databases need its other threads for disk access. */
const otherThread = new Gate({ sizeMax: 1 });

function statedSize(bytes: Uint8Array): number {
  if (bytes.length < sizeBytes) return 0;
  return new DataView(bytes.buffer, bytes.byteOffset + bytes.length - sizeBytes).getUint32(0, true);
}

function isTooLarge(error: unknown): boolean {
  return error instanceof RangeError || (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE';
}

function unpackError(error: unknown, bytesMax: number): RpcError {
  if (isTooLarge(error)) return tooLarge(bytesMax, error);
  const reason = error instanceof Error ? error.message : String(error);
  return new RpcError(StatusCode.Internal, `grpc: failed to decompress the received message: ${reason}`, {
    cause: error,
  });
}

function tooLarge(bytesMax: number, cause?: unknown): RpcError {
  return new RpcError(
    StatusCode.ResourceExhausted,
    `grpc: received message after decompression larger than max ${bytesMax}`,
    { cause },
  );
}
