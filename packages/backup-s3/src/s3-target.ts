import type { Readable } from 'node:stream';
import {
  DeleteObjectCommand,
  DeleteObjectsCommand,
  GetObjectCommand,
  HeadObjectCommand,
  ListObjectsV2Command,
  type ListObjectsV2Output,
  NoSuchKey,
  NotFound,
  PutObjectCommand,
  type S3Client,
} from '@aws-sdk/client-s3';
import { BackupError, type BackupTarget, type StoredObject } from '@quorate/backup';
import { createS3Client } from './s3-client.ts';
import { describe, failureText } from './s3-failure.ts';
import { parseS3Url, type S3Location } from './s3-url.ts';

/** Objects that one request can remove. */
const removalsMax = 1000;

/** The names of directory buckets end with this. */
const directoryBucketSuffix = '--x-s3';

/** Attempts at a download that breaks off. The client repeats a request only until the headers arrive. */
const downloadsMax = 3;

/** A download of which nothing arrives for this many milliseconds has broken off. */
const downloadSilenceMsMax = 10_000;

/**
 * A prefix of a bucket. Credentials, region, endpoint and authorities come from where AWS's own tools look: the
 * environment, the shared files, the machine's or the pod's role.
 *
 * @throws BackupError `invalid-option`
 */
export function openS3Target(url: string): BackupTarget {
  return new S3Target(parseS3Url(url));
}

/**
 * Errors after which the credentials may be replaced where they come from. A client reads them once, unless they say
 * when they expire.
 */
const credentialErrors = /^(ExpiredToken|InvalidAccessKeyId|InvalidToken|SignatureDoesNotMatch|CredentialsProvider)/;

class S3Target implements BackupTarget {
  readonly url: string;
  readonly #location: S3Location;
  #client: Promise<S3Client> | undefined;

  constructor(location: S3Location) {
    this.url = `s3://${location.bucket}/${location.prefix}`;
    this.#location = location;
  }

  async put(name: string, content: Uint8Array): Promise<void> {
    const command = new PutObjectCommand({ ...this.#object(name), Body: content });
    await this.#explained(`store ${name}`, (client) => client.send(command));
  }

  get(name: string): Promise<Uint8Array> {
    return this.#explained(`read ${name}`, async (client) => {
      for (let attempt = 1; ; attempt++) {
        const { Body } = await client.send(new GetObjectCommand(this.#object(name)));
        try {
          return await contentOf(Body as Readable);
        } catch (cause) {
          if (attempt < downloadsMax) continue;
          throw new Error(`the download broke off ${attempt} times: ${describe(cause).message}`, { cause });
        }
      }
    });
  }

  has(name: string): Promise<boolean> {
    return this.#explained(`look for ${name}`, async (client) => {
      try {
        await client.send(new HeadObjectCommand(this.#object(name)));
        return true;
      } catch (error) {
        if (error instanceof NotFound) return false;
        throw error;
      }
    });
  }

  async list(prefix: string): Promise<readonly StoredObject[]> {
    const pages = [];
    for await (const page of this.listInPages(prefix)) pages.push(page);
    return pages.flat();
  }

  async *listInPages(prefix: string, after?: string): AsyncGenerator<readonly StoredObject[]> {
    const [start, first] = [this.#object(prefix).Key, after ? this.#object(after).Key : undefined];
    if (this.#location.bucket.endsWith(directoryBucketSuffix)) return yield* this.#walk(start, first ?? '');
    for await (const page of this.#pages({ Prefix: start }, first)) yield this.#objectsIn(page);
  }

  /** A directory bucket lists only whole folders, from their beginning and in no order. */
  async *#walk(start: string, first: string): AsyncGenerator<readonly StoredObject[]> {
    const folders: string[] = [];
    const isWanted = (key: string) => key.startsWith(start) && key >= first.slice(0, key.length);
    for await (const page of this.#pages({ Prefix: start.slice(0, start.lastIndexOf('/') + 1), Delimiter: '/' })) {
      folders.push(...(page.CommonPrefixes ?? []).map(({ Prefix = '' }) => Prefix));
      yield this.#objectsIn(page).filter(({ name }) => isWanted(this.#object(name).Key));
    }
    for (const folder of folders.filter(isWanted).sort()) yield* this.#walk(folder, first);
  }

  #objectsIn({ Contents = [] }: ListObjectsV2Output): readonly StoredObject[] {
    return Contents.map(({ Key = '', Size = 0 }) => ({
      name: Key.slice(this.#location.prefix.length),
      sizeBytes: Size,
    }));
  }

  async *#pages(query: { Prefix: string; Delimiter?: string }, after?: string): AsyncGenerator<ListObjectsV2Output> {
    const visited = new Set<string>();
    for (let from: object = after ? { StartAfter: after } : {}; ;) {
      const page = await this.#explained('list', (client) =>
        client.send(new ListObjectsV2Command({ Bucket: this.#location.bucket, ...query, ...from })),
      );
      const { Contents = [], NextContinuationToken: token, IsTruncated = Boolean(token) } = page;
      yield page;
      if (!IsTruncated) return;
      // A partial list must never pass for a whole one: a restore would miss the newest segments.
      const next = token || Contents.at(-1)?.Key;
      if (!next || visited.has(next)) {
        throw new BackupError(
          'target',
          `${this.url}: cannot list: the service does not return the next page of the list`,
        );
      }
      visited.add(next);
      from = token ? { ContinuationToken: next } : { StartAfter: next };
    }
  }

  async remove(names: readonly string[]): Promise<void> {
    for (let at = 0; at < names.length; at += removalsMax) {
      const objects = names.slice(at, at + removalsMax).map((name) => this.#object(name));
      const Delete = { Objects: objects.map(({ Key }) => ({ Key })), Quiet: true };
      const { Errors = [] } = await this.#explained('remove', (client) =>
        client.send(new DeleteObjectsCommand({ Bucket: this.#location.bucket, Delete })).catch(async (error) => {
          // Some services remove only one object per request.
          if (error.name !== 'NotImplemented') throw error;
          for (const object of objects) await client.send(new DeleteObjectCommand(object)).catch(ignoreMissing);
          return { Errors: [] };
        }),
      );
      const failed = Errors.find(({ Code }) => Code !== 'NoSuchKey');
      if (!failed) continue;
      throw new BackupError('target', `cannot remove ${failed.Key} from ${this.url}: ${failed.Message ?? failed.Code}`);
    }
  }

  #object(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#location.bucket, Key: `${this.#location.prefix}${name}` };
  }

  async #explained<T>(what: string, work: (client: S3Client) => Promise<T>): Promise<T> {
    let client: S3Client | undefined;
    try {
      this.#client ??= createS3Client(this.#location);
      client = await this.#client;
      return await work(client);
    } catch (cause) {
      const isListing = what === 'list';
      if (!client || credentialErrors.test(describe(cause).name)) this.#client = undefined;
      const code = cause instanceof NoSuchKey && !isListing ? 'missing' : 'target';
      const reason = failureText(cause, this.#location, isListing);
      throw new BackupError(code, `${this.url}: cannot ${what}: ${reason}`, { cause });
    }
  }
}

/** Reads a download to its end. The client's own time limit ends with the headers. */
async function contentOf(body: Readable): Promise<Uint8Array> {
  const giveUp = () => body.destroy(new Error('the service stopped sending'));
  const silence = setTimeout(giveUp, downloadSilenceMsMax);
  try {
    const chunks: Uint8Array[] = [];
    for await (const chunk of body) {
      chunks.push(chunk);
      silence.refresh();
    }
    const { buffer, byteOffset, length } = Buffer.concat(chunks);
    return new Uint8Array(buffer, byteOffset, length);
  } finally {
    clearTimeout(silence);
  }
}

function ignoreMissing(error: Error): void {
  if (error.name !== 'NoSuchKey') throw error;
}
