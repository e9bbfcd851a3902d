import { checkOverlaps } from '@quorate/grpc-server/etcd';
import { type DetachedState, type LoggedRequest, unwrapRequest } from '@quorate/member';
import {
  AlarmType,
  DecodeError,
  type Entry,
  EntryType,
  InternalRaftRequest,
  isOpenEnd,
  RequestHeader,
  type RequestOp,
  type TxnRequest,
} from '@quorate/protocol';
import { keysOfTxn, type UnsafeWrite } from '@quorate/protocol/conventions';
import { cursor, readLength } from '@quorate/protocol/wire';

export type OnUnsafeWrite = (write: UnsafeWrite, index: number, user: string, key?: Uint8Array) => void;

/** The first of the two bytes that tag an entry's header. It comes first only in requests about users and roles. */
const headerTagStart = 0xa2;

/** The first byte of a request of the v2 API: its id, or the envelope around it. */
const v2TagStarts = new Set([0x08, 0x12]);

const writeKinds = new Set(['put', 'deleteRange', 'txn', 'compaction', 'leaseGrant', 'leaseRevoke']);
const keysOf = (...success: RequestOp[]) => keysOfTxn({ compare: [], success, failure: [] });
const firstKey = (operations: RequestOp[], does: string) => keysOf(...operations).find((use) => use.does === does)?.key;

/** Recognises the writes of the table `unsafeWrites` among the entries that are applied, whatever etcd's version. */
export class UnsafeWriteFinder {
  readonly #own: DetachedState;
  readonly #found: OnUnsafeWrite;
  #hadBothAlarms = false;

  constructor(own: DetachedState, found: OnUnsafeWrite) {
    this.#own = own;
    this.#found = found;
    this.#followAlarms();
  }

  /** Call it before an entry is applied. */
  entry({ type, data, index }: Entry): void {
    if (type !== EntryType.EntryNormal) return;
    const logged = v2TagStarts.has(data[0] ?? 0) ? unwrapRequest(data) : undefined;
    if (logged?.kind === 'v2') {
      // etcd keeps its members below /0, keys below /1, and the users of that API below /2.
      const { method, path } = logged.request;
      if (['PUT', 'POST', 'DELETE'].includes(method) && !path.startsWith('/0/'))
        this.#found('v2-write', index, '', path.startsWith('/1/') ? Buffer.from(path.slice(2)) : undefined);
    }
    if (data[0] !== headerTagStart) return;
    try {
      InternalRaftRequest.decode(data);
    } catch (error) {
      if (!(error instanceof DecodeError) || error.code !== 'INVALID_UTF8') return;
      const length = readLength(data, 2, data.length);
      this.#found(
        'name-not-utf8',
        index,
        RequestHeader.decode(data, cursor.position, cursor.position + length).username,
      );
    }
  }

  /** Call it after a learner was added. etcd's `--max-learners` is not known, so any number may be beyond it. */
  learner(): void {
    const { membership, consistentIndex } = this.#own.state;
    const isMisfiled = (id: bigint) => membership.misfiled.has(id) || !membership.get(id)?.isLearner;
    if (consistentIndex.confState?.learners.some(isMisfiled))
      this.#found('surplus-learner', consistentIndex.index + 1, '');
  }

  /** Call it after a request was applied or refused. */
  request(logged: LoggedRequest, index: number, error?: unknown): void {
    if (logged.kind === 'alarm') this.#followAlarms();
    if (error === undefined && logged.kind !== 'txn' && !this.#hadBothAlarms) return;
    if (!writeKinds.has(logged.kind)) return;
    const { kind, request, caller } = logged;
    const found = (write: UnsafeWrite, key?: Uint8Array) => this.#found(write, index, caller.name, key);
    const operations = kind === 'txn' ? [...request.success, ...request.failure] : [];
    const { name, code } = (error ?? {}) as { name?: string; code?: string };
    const key = 'key' in request ? request.key : undefined;
    if (this.#hadBothAlarms) found('two-alarms', key ?? keysOf(...operations)[0]?.key);
    if (name === 'AuthError' && this.#own.state.alarms.isActive(AlarmType.Nospace)) {
      const deleted = key ?? firstKey(operations, 'deleterange');
      if (deleted || kind === 'leaseRevoke') found('forbidden-deletion-without-space', deleted);
    }
    if (kind !== 'txn') return;
    const twice = putAndDeleted(request.success) ?? putAndDeleted(request.failure);
    if (twice) found('put-and-delete', twice);
    if (code === 'no-space' && !operations.some((each) => each.request?.case === 'requestPut')) {
      found('nested-put-without-space', firstKey(operations, 'put'));
    }
    if (error === undefined || !(firstKey(operations, 'put') ?? firstKey(operations, 'deleterange'))) return;
    if (code === 'compacted' || code === 'future-revision') {
      const { revision: last, compactRevision } = this.#own.state.store;
      const fails = (revision: number) => revision !== 0 && (revision > last || revision < compactRevision);
      const range = operations.find(({ request: is }) => is?.case === 'requestRange' && fails(is.value.revision));
      if (range) found('failing-range', keysOf(range)[0]?.key);
    } else if (name === 'AuthError') this.#forbidden(request, caller, found);
  }

  /** Finds a refused transaction that some etcd member would apply, because it overlooks all that is forbidden. */
  #forbidden(txn: TxnRequest, caller: LoggedRequest['caller'], found: (write: UnsafeWrite, key?: Uint8Array) => void) {
    const isForbidden = (part: Partial<TxnRequest>) =>
      throws(() => this.#own.permissions.requireTxn(caller, { compare: [], success: [], failure: [], ...part }));
    const isOperationForbidden = (operation: RequestOp) => isForbidden({ success: [operation] });
    const isOverlooked = ({ request }: RequestOp) =>
      request?.case === 'requestPut'
        ? !isOperationForbidden({ request: { ...request, value: { ...request.value, prevKv: false, lease: 0n } } })
        : request?.case !== 'requestDeleteRange';
    const culprit = (operation: RequestOp): Uint8Array | undefined => {
      const nested = operation.request?.case === 'requestTxn' ? operation.request.value : undefined;
      const inner = nested && [...nested.success, ...nested.failure].find(isOperationForbidden);
      return inner ? culprit(inner) : keysOf(operation)[0]?.key;
    };
    const forbidden = [...txn.success, ...txn.failure].filter(isOperationForbidden);
    if (isForbidden({ compare: txn.compare }) || !forbidden.every(isOverlooked)) return;
    const [first = forbidden[0]] = forbidden.filter(({ request }) => request?.case !== 'requestRange');
    if (first)
      found(first.request?.case === 'requestRange' ? 'failing-range' : 'forbidden-in-transaction', culprit(first));
  }

  #followAlarms(): void {
    const { alarms } = this.#own.state;
    this.#hadBothAlarms &&= alarms.isAnyActive;
    this.#hadBothAlarms ||= alarms.isActive(AlarmType.Nospace) && alarms.isActive(AlarmType.Corrupt);
  }
}

/** A key that a branch both puts and deletes. */
function putAndDeleted(branch: readonly RequestOp[]): Uint8Array | undefined {
  if (!throws(() => checkOverlaps(branch, () => true))) return undefined;
  const uses = keysOf(...branch);
  const isDeleted = (put: Uint8Array) =>
    uses.some(({ does, key, rangeEnd }) => {
      if (does !== 'deleterange' || Buffer.compare(key, put) > 0) return false;
      return rangeEnd.length === 0
        ? Buffer.compare(key, put) === 0
        : isOpenEnd(rangeEnd) || Buffer.compare(put, rangeEnd) < 0;
    });
  return uses.find(({ does, key }) => does === 'put' && isDeleted(key))?.key;
}

function throws(check: () => void): boolean {
  try {
    check();
    return false;
  } catch {
    return true;
  }
}
