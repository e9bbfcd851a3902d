import type { Stats } from 'node:fs';
import { stat } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { tlsFiles } from '@quorate/node-ports/blocking';
import { hostTimerMsMax, type Logger } from '@quorate/ports';
import { inTurn, noteDevice } from './file-system-turns.ts';
import { needsRenewal } from './self-signed.ts';
import { loadTlsMaterial, type TlsMaterial, type TlsSources } from './tls-material.ts';

/**
 * Time between two checks of the files, in milliseconds. Certificates are replaced long before they expire, so a few
 * seconds do not matter.
 */
const pollMsDefault = 2_000;

/** After so many checks without a response from the file system, there is a warning. */
const missedPollsMax = 5;

function statInTurn(path: string): Promise<Stats | NodeJS.ErrnoException> {
  return inTurn(path, () => stat(path)).catch((error) => error);
}

/**
 * Size, time and inode, or the error. They also change when a symbolic link points to another folder, which is how
 * Kubernetes updates files.
 */
function stampOf(found: Stats | NodeJS.ErrnoException): string {
  return 'ino' in found ? `${found.ino}:${found.size}:${found.mtimeMs}` : String(found.code);
}

/**
 * TLS files that are reloaded when they change, so that certificates, keys, CAs and revocation lists can be replaced
 * without a restart. If a file is unusable, for example half written or mismatched, its last valid contents remain in
 * use, and the other files still take effect.
 */
export class WatchedMaterial {
  readonly #sources: TlsSources;
  readonly #log: Logger;
  readonly #listeners = new Set<(material: TlsMaterial) => void>();
  readonly #timer: NodeJS.Timeout;
  #current: TlsMaterial;
  #stamp: string;
  #complained = '';
  #isInvalid = false;
  /** Checks that were due since the last one has ended. */
  #duePolls = 0;
  #isClosed = false;

  /** Reads the files immediately. Throws a `TlsSetupError`. */
  constructor(sources: TlsSources, log: Logger, pollMs = pollMsDefault) {
    this.#sources = sources;
    this.#log = log;
    this.#stamp = this.#stampNow();
    this.#current = loadTlsMaterial(sources);
    this.#checkExpiry();
    this.#timer = setInterval(() => this.#poll(), Math.min(pollMs, hostTimerMsMax));
    this.#timer.unref();
  }

  get current(): TlsMaterial {
    return this.#current;
  }

  /** Calls `listener` with the new material whenever the files have changed. Returns a function that stops this. */
  onChange(listener: (material: TlsMaterial) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Checks the files for changes at once. */
  refresh(): void {
    this.#reload();
    this.#checkExpiry();
  }

  /** Reads the files only once they have changed, so that a network file system that is gone does not block. */
  #poll(): void {
    this.#checkExpiry();
    if (this.#duePolls === missedPollsMax) {
      this.#log.warn('cannot check the TLS files, because a file system does not respond', { files: this.#paths() });
    }
    if (this.#duePolls++ > 0) return;
    void Promise.all(this.#paths().map(statInTurn)).then((found) => {
      this.#duePolls = 0;
      if (!this.#isClosed && found.map(stampOf).join() !== this.#stamp) this.refresh();
    });
  }

  #reload(): void {
    const stamp = this.#stampNow();
    if (stamp === this.#stamp) return;
    const problems: unknown[] = [];
    const next = loadTlsMaterial(this.#sources, this.#current, problems);
    // Otherwise the files are read again: a change of permissions does not show in the stamp.
    if (problems.length === 0) this.#stamp = stamp;
    for (const error of this.#complained === stamp ? [] : problems) {
      this.#log.warn('cannot use the changed TLS files; continuing with the old ones', { error });
    }
    this.#complained = problems.length === 0 ? '' : stamp;
    const contents = ({ context, revoked }: TlsMaterial) => [context, revoked];
    if (isDeepStrictEqual(contents(next), contents(this.#current))) return;
    this.#current = next;
    this.#log.info('TLS files changed; new connections use them', { 'cert-file': this.#sources.certFile });
    for (const listener of this.#listeners) listener(next);
  }

  /** Renews the certificate if it is the member's own and is not valid. Otherwise warns, once for each certificate. */
  #checkExpiry(): void {
    const { own } = this.#current;
    if (own === undefined) return;
    const [validFrom, validTo] = [new Date(own.validFrom), new Date(own.validTo)];
    const { certFile, renew } = this.#sources;
    const wasInvalid = this.#isInvalid;
    this.#isInvalid = renew ? needsRenewal(validFrom, validTo, new Date()) : new Date() > validTo;
    if (!this.#isInvalid) return;
    try {
      if (renew === undefined) throw new Error(`replace ${certFile}`);
      renew();
      this.#reload();
    } catch (error) {
      if (wasInvalid) return;
      const state = new Date() > validTo ? 'has expired' : 'is not valid yet';
      const fields = { 'cert-file': certFile, 'valid-until': validTo.toISOString(), error };
      this.#log.warn(`the certificate ${state}, and others may refuse it`, fields);
    }
  }

  close(): void {
    this.#isClosed = true;
    clearInterval(this.#timer);
    this.#listeners.clear();
  }

  #paths(): string[] {
    const { certFile, keyFile, trustedCaFile, crlFile } = this.#sources;
    return [certFile, keyFile, trustedCaFile, crlFile].filter((path) => path !== '');
  }

  #stampNow(): string {
    const stamps = this.#paths().map((path) => {
      try {
        const stats = tlsFiles.statSync(path);
        noteDevice(path, stats.dev);
        return stampOf(stats);
      } catch (error) {
        return stampOf(error as NodeJS.ErrnoException);
      }
    });
    return stamps.join();
  }
}
