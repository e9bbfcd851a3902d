import { type Damage, damageIn } from '../state/database-damage.ts';

/** Why a member ended on its own. */
export type MemberEnd =
  | { readonly kind: 'failed'; readonly error: unknown }
  | { readonly kind: 'removed' }
  /** Only with the option `repair`. Stop the member, and open it again with this `damage` in that option. */
  | { readonly kind: 'damaged'; readonly error: unknown; readonly damage: Damage };

/** A member goes through these in order, and may skip some. It can fail at any time, even as it closes. */
const statuses = ['opened', 'started', 'published', 'serving', 'stopping', 'stopped', 'failed'] as const;
type Status = (typeof statuses)[number];

/** All background work of a member. A test runs each kind at two sizes of data, to see that it takes short turns. */
export type TaskName =
  | ('version' | 'roles' | 'origin' | 'urlUpdate' | 'selfPromotion' | 'dataFiles' | 'damageResponse')
  | ('positions' | 'scrubber' | 'corruption' | 'backups' | 'autoCompactor' | 'autoDefragmenter');

/** Background work. `stop` is called once, even without a `start`, and resolves when nothing is written any more. */
export interface Task {
  start(): void;
  stop?(): unknown;
}

/** The status and the tasks of one start of a member. It exists before the member, whose files may already fail. */
export class Lifecycle {
  /** Called at a failure, before anyone else is told. */
  halt = () => {};
  /** Undefined once it was called. */
  #onEnd: ((end: MemberEnd) => void) | undefined;
  readonly #repairs: boolean;
  readonly #tasks: { readonly from: Status; readonly task: Task }[] = [];
  readonly #stops: unknown[] = [];
  #status: Status = 'opened';

  /** `repairs`: whether the member is opened again after a failure that its damaged database has caused. */
  constructor(onEnd: (end: MemberEnd) => void, repairs: boolean) {
    this.#onEnd = onEnd;
    this.#repairs = repairs;
  }

  /** Whether the member has reached this status or a later one. */
  isAt(status: Status): boolean {
    return statuses.indexOf(this.#status) >= statuses.indexOf(status);
  }

  /** Sets when each task starts. All run until the member has stopped or failed. */
  schedule(tasks: Record<TaskName, readonly [from: Status, task: Task | undefined]>): void {
    for (const [from, task] of Object.values(tasks)) if (task) this.#tasks.push({ from, task });
  }

  /** Starts or stops the tasks of a status. Returns false if the member is there already, or beyond. */
  advance(status: Status): boolean {
    if (this.isAt(status)) return false;
    this.#status = status;
    if (this.isAt('stopped')) this.#stops.push(...this.#tasks.splice(0).map(({ task }) => task.stop?.()));
    for (const { from, task } of this.#tasks) if (from === status) task.start();
    return true;
  }

  /** Resolves when the tasks that were stopped write nothing any more. */
  async idle(): Promise<void> {
    await Promise.all(this.#stops);
  }

  readonly end = (end: MemberEnd): void => {
    if (end.kind === 'failed' && this.advance('failed')) this.halt();
    const error = end.kind === 'failed' && this.#repairs ? end.error : undefined;
    const damage = damageIn(error);
    const onEnd = this.#onEnd;
    this.#onEnd = undefined;
    onEnd?.(damage ? { kind: 'damaged', error, damage } : end);
  };

  readonly fail = (error: unknown): void => this.end({ kind: 'failed', error });
}
