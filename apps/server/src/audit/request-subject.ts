import { isUtf8 } from 'node:buffer';
import {
  type BackupMoment,
  type Permission,
  PermissionTypeTable,
  type TxnRequest,
  TxnResponse,
} from '@quorate/protocol';
import { type KeyUse, keysOfTxn, type MethodRow, type TxnPath } from '@quorate/protocol/conventions';

/** Keys of each kind of use that are listed, and peer URLs. Changes that were made are all listed. */
const listedMax = 20;

/** Longer keys and names are cut, because clients without a token could fill the disk with them. In bytes. */
const textBytesMax = 1024;

/**
 * Request fields that identify what a request concerns. All others are left out, because they may be values or
 * passwords.
 */
const plainFields = 'name role id peerUrls isLearner action alarm version revision ttl lease overwrite dryRun'.split(
  ' ',
);

/** A request, with its result if it has succeeded. */
export interface Done {
  readonly row: MethodRow;
  readonly request: unknown;
  readonly result?: unknown;
}

type Fields = Record<string, unknown>;

/** Describes what a request and its steps concerned, for the audit log. */
export function subjectOf(done: Done, steps: readonly Done[] = []): Fields {
  const { requestUnion, ...own } = (done.request ?? {}) as { requestUnion?: { value: Fields } };
  const fields: Fields = requestUnion?.value ?? own;
  const { perm, moment } = fields as { perm?: Permission; moment?: BackupMoment };
  const subject = rangeOf(perm ?? fields);
  // In the log, `user` is the caller.
  const named: Fields = { ...fields, name: fields.name ?? fields.user, id: idOf(done) };
  // 0 and the empty string are the defaults of fields that were not set.
  for (const name of plainFields) if (named[name]) subject[name] = recorded(named[name]);
  if (perm) subject.permission = PermissionTypeTable.names.get(perm.permType)?.toLowerCase() ?? perm.permType;
  if (moment) subject.moment = moment.revision || (moment.atMs ? new Date(moment.atMs).toJSON() : undefined);
  const leases = steps.flatMap((step) => (step.result && idOf(step) ? recorded(idOf(step)) : []));
  if (leases.length > 0) subject.leases = leases;
  const hasSeveral = done.row.keys && done.request !== undefined && !requestUnion && !('key' in fields);
  return { ...subject, ...rangesOf(hasSeveral ? [...steps, done] : steps) };
}

/** A lease's id may have been chosen by the member. */
function idOf({ request, result }: Done): unknown {
  const { id, targetId } = (request ?? {}) as Fields;
  return id || targetId || (result as Fields | undefined)?.id;
}

/** Of a transaction that has run, only the branches that ran. */
function usesOf({ row, request, result }: Done): readonly KeyUse[] {
  if (result === undefined || !('compare' in (request as Fields))) return row.keys?.(request as never) ?? [];
  const { summary } = result as { summary?: Uint8Array };
  const path = summary ? { succeeded: TxnResponse.decode(summary).succeeded, responses: [] } : (result as TxnPath);
  return keysOfTxn(request as TxnRequest, path);
}

function rangesOf(all: readonly Done[]): Fields {
  const counts = { compare: 0, range: 0, put: 0, deleterange: 0 };
  const ranges = all.flatMap((done) =>
    usesOf(done)
      .filter(({ does }) => ++counts[does] <= listedMax || (done.result && (does === 'put' || does === 'deleterange')))
      .map((use) => ({ does: use.does, ...rangeOf(use) })),
  );
  const rangeCount = counts.compare + counts.range + counts.put + counts.deleterange;
  return all.length === 0 ? {} : { ranges, ...(rangeCount > ranges.length ? { rangeCount } : {}) };
}

/** Keys that are not UTF-8 could look alike as text. */
function rangeOf(range: { readonly key?: unknown; readonly rangeEnd?: unknown }): Fields {
  const subject: Fields = {};
  for (const name of ['key', 'rangeEnd'] as const) {
    const bytes = range[name];
    if (!(bytes instanceof Uint8Array) || (name === 'rangeEnd' && bytes.length === 0)) continue;
    subject[name] = keyText(bytes);
    if (!isUtf8(bytes)) subject[`${name}Hex`] = keyText(bytes, 'hex');
  }
  return subject;
}

function recorded(value: unknown): unknown {
  // Like etcdctl.
  if (typeof value === 'bigint') return value.toString(16);
  if (value instanceof Uint8Array) return keyText(value);
  if (typeof value === 'string') return value.length > textBytesMax ? keyText(Buffer.from(value)) : value;
  return Array.isArray(value) ? value.slice(0, listedMax).map(recorded) : value;
}

function keyText({ buffer, byteOffset, length }: Uint8Array, encoding: 'utf8' | 'hex' = 'utf8'): string {
  const text = Buffer.from(buffer, byteOffset, Math.min(length, textBytesMax)).toString(encoding);
  return length > textBytesMax ? `${text}… (${length} bytes)` : text;
}
