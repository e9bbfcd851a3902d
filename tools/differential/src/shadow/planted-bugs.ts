// Loaded before `quoratectl shadow`, to put the bug named in PLANTED_BUG into the member's applier.

/** Only as much of a logged request as the bugs need. */
interface Logged {
  readonly kind: string;
  readonly request: { readonly key?: Uint8Array; readonly revision?: number };
}

const isPlanted = ({ kind, request }: Logged) => kind === 'put' && String(Buffer.from(request.key ?? [])) === 'planted';
const changed = (logged: Logged, fields: object) => ({ ...logged, request: { ...logged.request, ...fields } });
const withoutEffect = { kind: 'leaseCheckpoint', request: { checkpoints: [] } };

/** Each returns the request that is applied instead. */
const bugs: Record<string, (logged: Logged) => object> = {
  'wrong value': (logged) => (isPlanted(logged) ? changed(logged, { value: Buffer.from('other secret') }) : logged),
  'lost put': (logged) => (isPlanted(logged) ? withoutEffect : logged),
  'ignored error': (logged) => (isPlanted(logged) ? changed(logged, { lease: 0n }) : logged),
  crash(logged) {
    if (isPlanted(logged)) throw new Error('an invariant is violated');
    return logged;
  },
  'wrong TTL': (logged) => (logged.kind === 'leaseGrant' ? changed(logged, { ttl: 7 }) : logged),
  'lost role': (logged) => (logged.kind === 'authUserGrantRole' ? changed(logged, { role: 'root' }) : logged),
  'lost compaction': (logged) => (logged.kind === 'compaction' ? withoutEffect : logged),
};

const source = (file: string) => import(new URL(`../../../../packages/${file}`, import.meta.url).href);
const name = process.env.PLANTED_BUG ?? '';

if (name === 'greedy compaction') {
  const { Store } = await source('mvcc-store/src/store/store.ts');
  const { compact } = Store.prototype;
  Store.prototype.compact = function (revision: number) {
    const records = this.backend.bucket('key').cursor();
    if (records.first()) this.backend.delete('key', Uint8Array.from(records.key));
    return compact.call(this, revision);
  };
} else if (name.endsWith('key')) {
  const { Lessor } = await source('member/src/state/lease/lessor/lessor.ts');
  Lessor.prototype[name === 'unattached key' ? 'attach' : 'detach'] = () => {};
} else if (name.startsWith('dropped')) {
  const { Membership } = await source('member/src/state/cluster/membership.ts');
  const { MemberError } = await source('member/src/state/member-error.ts');
  const { validate } = Membership.prototype;
  Membership.prototype.validate = function (change: { kind: string }) {
    if (name === `dropped ${change.kind}`) throw new MemberError('member-not-found');
    return validate.call(this, change);
  };
} else {
  const { Applier } = await source('member/src/state/apply/applier.ts');
  const { apply } = Applier.prototype;
  Applier.prototype.apply = function (logged: Logged, ...rest: unknown[]) {
    return apply.call(this, bugs[name]?.(logged), ...rest);
  };
}

export {};
