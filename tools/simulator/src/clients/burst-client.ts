import { PutRequest } from '@quorate/protocol';
import { Violation } from '../checks/violation.ts';
import { asRoot } from './as-root.ts';
import { Client } from './client.ts';

const putsMax = 50;
const pauseMsMax = 3_000;
/** After so many puts, bursts consist of one. */
const writtenMax = 300;
/** All values together stay far below the quota. */
const bytesMax = 100_000;

/**
 * Sends many puts at once, without waiting for earlier ones. A leader that is cut off gets a long tail of entries that
 * never commit, and writes to the log span several sectors.
 */
export class BurstClient extends Client {
  #written = 0;
  #bytes = 0;

  protected async work(): Promise<void> {
    const bursts: Promise<void>[] = [];
    while (!this.isStopping) {
      await this.sleep(this.random.below(pauseMsMax));
      const burst = this.#burst(1 + this.random.below(this.#written < writtenMax ? 1 + this.random.below(putsMax) : 1));
      bursts.push(burst.catch((error) => this.cluster.violations.addError('a client works', error)));
    }
    await Promise.all(bursts);
  }

  async #burst(count: number): Promise<void> {
    const { history, settings } = this.cluster;
    const values = Array.from({ length: count }, () => {
      const bytes = this.#bytes < bytesMax ? this.random.below(settings.valueBytesMax) : 0;
      this.#bytes += bytes;
      return `${this.name}#${++this.#written}`.padEnd(bytes, '.');
    });
    const keyOf = (at: number) => `burst/${at}`;
    const results = await this.ask((member) =>
      Promise.allSettled(
        values.map((value, at) => {
          const put = PutRequest.create({ key: Buffer.from(keyOf(at)), value: Buffer.from(value) });
          return member.propose('put', put, PutRequest.encode(put), asRoot(member));
        }),
      ),
    ).catch(() => []);
    for (const [at, result] of results.entries()) {
      if (result.status === 'rejected') continue;
      const { revision } = result.value;
      const change = history.keyAt(keyOf(at), revision);
      if (change?.modRevision !== revision || change.value !== values[at]) {
        throw new Violation('no write is lost', `${this.name} was told that it wrote ${keyOf(at)} at ${revision}`);
      }
      this.observed.told(revision);
    }
  }
}
