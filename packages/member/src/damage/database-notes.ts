import type { Disk } from '@quorate/ports';
import { hexId } from '@quorate/protocol';
import { readFile, writeDurably } from '@quorate/snapshot/internal';
import type { BootedLog } from '../boot/boot-log.ts';
import type { BootedMember } from '../boot/boot-member.ts';
import type { DataLayout } from '../boot/data-layout.ts';
import type { MemberOptions } from '../member-options.ts';
import type { Damage } from './database-damage.ts';

/**
 * Keeps across restarts what reading the database cannot show, in two files beside it:
 *
 *     db.diverged   its content is wrong. Three lines: whose database it is, the trusted members, the problem
 *     db.copied     it came from another member, and has not been compared with all voters since
 */
export class DatabaseNotes {
  readonly #options: MemberOptions;
  readonly #directory: string;
  readonly #divergedPath: string;
  readonly #copiedPath: string;
  /** A restore or a replacement of the member changes it. */
  readonly #owner: string;
  #copy: object | undefined;
  #written: Promise<void> = Promise.resolve();

  constructor(options: MemberOptions, { snapDirectory, databasePath }: DataLayout, log: BootedLog) {
    this.#options = options;
    this.#directory = snapDirectory;
    this.#divergedPath = `${databasePath}.diverged`;
    this.#copiedPath = `${databasePath}.copied`;
    this.#owner = `${hexId(log.clusterId)} ${hexId(log.memberId)} ${log.fingerprint ?? '-'}`;
  }

  /** Defined while the database is an unconfirmed copy. Each copy has another value. */
  get copy(): object | undefined {
    return this.#copy;
  }

  /** Reports the damage that was known before this start, and from now on records what the member finds. */
  async follow({ state, isRestart }: BootedMember): Promise<void> {
    const { disk, logger, forceNewCluster } = this.#options;
    const names = await disk.list(this.#directory);
    if (names.includes('db.copied')) this.#copy = {};
    if (names.includes('db.diverged')) {
      const known = isRestart ? await this.readDamage() : undefined;
      // The operator has chosen this database, and there is no other.
      const isAlone = forceNewCluster || state.membership.list().length === 1;
      if (known && !isAlone) state.damage.report(known);
      else {
        if (known) logger.warn('the only member continues with a database that was damaged', { error: known.problem });
        await this.forgetDamage();
      }
    }
    let isNoted = state.damage.found?.kind === 'content';
    state.damage.onChange(() => {
      const { found } = state.damage;
      if (isNoted === (found?.kind === 'content')) return;
      isNoted = !isNoted;
      (found ? this.#noteDamage(found) : this.forgetDamage()).catch((error) =>
        logger.warn('cannot record the state of the database', { path: this.#divergedPath, error: String(error) }),
      );
    });
    state.beforeReplace = () => this.noteCopy();
  }

  /** The damage that was noted for this member's database. A note that is garbled still counts. */
  async readDamage(): Promise<Damage | undefined> {
    const { disk } = this.#options;
    if ((await disk.kind(this.#divergedPath)) !== 'file') return undefined;
    const text = new TextDecoder().decode(await readFile(disk, this.#divergedPath));
    const [, owner = this.#owner, ids = '', problem = 'its content is wrong'] =
      /^([\da-f]+ [\da-f]+ \S+)\n([\da-f ]*)\n(.*)\n/.exec(text) ?? [];
    if (owner !== this.#owner) return undefined;
    const trustedIds = ids.match(/\w+/g)?.map((id) => BigInt(`0x${id}`));
    return {
      kind: 'content',
      problem: `${problem} (noted in ${this.#divergedPath})`,
      ...(trustedIds && { trustedIds }),
    };
  }

  forgetDamage(): Promise<void> {
    return this.#inTurn((disk) => this.#remove(disk, this.#divergedPath));
  }

  /** Call it before another member's database takes the place of this one's. */
  async noteCopy(): Promise<void> {
    if (this.#options.repair?.hashOf === undefined) return;
    this.#copy = {};
    await this.#inTurn((disk) => writeDurably(disk, this.#directory, this.#copiedPath, new Uint8Array(0)));
  }

  /** All voters have the same keys as this copy. */
  async confirm(copy: object | undefined): Promise<void> {
    if (copy === undefined || copy !== this.#copy) return;
    this.#copy = undefined;
    await this.#inTurn((disk) => this.#remove(disk, this.#copiedPath));
  }

  /** Resolves when nothing is being written. */
  idle(): Promise<void> {
    return this.#written;
  }

  #noteDamage({ problem, trustedIds = [] }: Damage): Promise<void> {
    const text = new TextEncoder().encode(`${this.#owner}\n${trustedIds.map(hexId).join(' ')}\n${problem}\n`);
    return this.#inTurn((disk) => writeDurably(disk, this.#directory, this.#divergedPath, text));
  }

  async #remove(disk: Disk, path: string): Promise<void> {
    if ((await disk.kind(path)) !== 'file') return;
    await disk.remove(path);
    await disk.syncDirectory(this.#directory);
  }

  #inTurn(change: (disk: Disk) => Promise<void>): Promise<void> {
    const changed = this.#written.then(() => change(this.#options.disk));
    this.#written = changed.catch(() => {});
    return changed;
  }
}
