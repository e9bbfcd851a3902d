import { expect, it } from 'vitest';
import { nobody } from '../caller.ts';
import { openBackend, outcome, TestAuth } from '../testdata/test-auth.ts';

const hex = (text: string) => Buffer.from(text).toString('hex');

it('stores users, roles and the enabled flag byte for byte as etcd does', () => {
  const auth = new TestAuth();
  expect(auth.stored('auth')).toEqual({ authRevision: '0000000000000001' });
  auth.addRole('r', [2, 'k', 'l']);
  auth.addUser('u', 'r');
  auth.apply('authUserAdd', { name: 'n', password: '', options: { noPassword: true }, hashedPassword: '' });
  auth.enable();
  expect(auth.stored('auth')).toEqual({ authEnabled: '01', authRevision: '0000000000000008' });
  expect(auth.stored('authRoles')).toEqual({ r: '0a0172120808021201' + '6b1a016c' });
  expect(auth.stored('authUsers')).toEqual({
    n: '0a016e22020801',
    root: `0a04726f6f74120c${hex('hash of root')}1a04726f6f742200`,
    u: `0a01751209${hex('hash of u')}1a01722200`,
  });
});

it('is restored when the database is reopened', () => {
  const auth = new TestAuth();
  auth.addRole('r', [0, 'k']);
  auth.addUser('u', 'r');
  auth.enable();
  const { revision } = auth.store;
  auth.store.restore(auth.backend);
  expect(auth.store).toMatchObject({ isEnabled: true, revision });
  expect(auth.answer('read', auth.as('u'), 'k')).toBe('ok');
  auth.store.restore(openBackend(auth.clock));
  expect(auth.store).toMatchObject({ isEnabled: false, revision: 1 });
});

it('lists users and roles in the order of their bytes, after every change', () => {
  const auth = new TestAuth();
  const lists = () => [auth.apply('authUserList', {}), auth.apply('authRoleList', {})];
  // In UTF-16, the emoji would come before the last letter of the private use area.
  for (const name of ['b', '\u{1f600}', '\uf8ff', 'a']) {
    auth.addRole(name);
    auth.addUser(name);
  }
  const names = ['a', 'b', '\uf8ff', '\u{1f600}'];
  expect(lists()).toMatchObject([{ users: names }, { roles: names }]);
  auth.apply('authUserDelete', { name: 'a' });
  auth.apply('authRoleDelete', { role: 'b' });
  expect(lists()).toMatchObject([{ users: names.slice(1) }, { roles: ['a', ...names.slice(2)] }]);
  auth.store.restore(openBackend(auth.clock));
  expect(lists()).toMatchObject([{ users: [] }, { roles: [] }]);
});

it('refuses names that the database cannot store', () => {
  const auth = new TestAuth();
  const add = (name: string) => [
    outcome(() => auth.apply('authUserAdd', { name, password: 'p', options: undefined, hashedPassword: '' })),
    outcome(() => auth.apply('authRoleAdd', { name })),
  ];
  expect(add('n'.repeat(32_768))).toEqual(['ok', 'ok']);
  expect(add('n'.repeat(32_769))).toEqual(['name-too-long', 'name-too-long']);
  expect(add('ä'.repeat(16_385))).toEqual(['name-too-long', 'name-too-long']);
  expect(auth.apply('authUserList', {})).toMatchObject({ users: ['n'.repeat(32_768)] });
});

it('lets users do what their roles allow, and root everything', () => {
  const auth = new TestAuth();
  auth.addRole('reader', [0, 'a', 'c']);
  auth.addRole('writer', [1, 'b', 'd']);
  auth.addUser('u', 'reader', 'writer');
  expect(auth.answer('write', nobody, 'anything')).toBe('ok');
  auth.enable();
  expect(auth.answer('read', auth.as('u'), 'a', 'c')).toBe('ok');
  expect(auth.answer('write', auth.as('u'), 'a')).toBe('permission-denied');
  expect(auth.answer('read', auth.as('u'), 'a', 'd')).toBe('permission-denied');
  expect(auth.answer('write', auth.as('root'), 'a', '\0')).toBe('ok');
  expect(auth.answer('read', auth.as('stranger'), 'a')).toBe('permission-denied');
  expect(auth.answer('read', nobody, 'a')).toBe('user-empty');
  // The caller's certificate has no common name.
  expect(auth.answer('read', auth.as(''), 'a')).toBe('permission-denied');
});

it('refuses callers who were identified before the last change, root as well', () => {
  const auth = new TestAuth();
  auth.enable();
  const before = auth.as('root');
  auth.addUser('u');
  expect(auth.answer('read', before, 'a')).toBe('old-revision');
  expect(outcome(() => auth.apply('authUserList', {}, before))).toBe('ok');
});

it('revokes a permission immediately', () => {
  const auth = new TestAuth();
  auth.addRole('r', [2, 'k']);
  auth.addUser('u', 'r');
  auth.enable();
  expect(auth.answer('write', auth.as('u'), 'k')).toBe('ok');
  auth.apply(
    'authRoleRevokePermission',
    { role: 'r', key: Buffer.from('k'), rangeEnd: Buffer.alloc(0) },
    auth.as('root'),
  );
  expect(auth.answer('write', auth.as('u'), 'k')).toBe('permission-denied');
  auth.grant('r', 2, 'k');
  auth.apply('authRoleDelete', { role: 'r' }, auth.as('root'));
  expect(auth.answer('write', auth.as('u'), 'k')).toBe('permission-denied');
  expect(auth.apply('authUserGet', { name: 'u' }, auth.as('root')).roles).toEqual([]);
});

it("computes a user's permissions again only after a change of that user or its roles", () => {
  const auth = new TestAuth();
  auth.addRole('r', [0, 'a']);
  auth.addRole('s', [0, 'c']);
  auth.addUser('u', 'r');
  auth.enable();
  const ranges = () => auth.store.readableRanges(auth.as('u'));
  const keys = () => ranges()?.map(({ start }) => Buffer.from(start).toString());
  const first = ranges();
  auth.addUser('other', 'r');
  auth.grant('s', 0, 'e');
  expect(ranges()).toBe(first);
  auth.apply('authUserGrantRole', { user: 'u', role: 's' }, auth.as('root'));
  expect(keys()).toEqual(['a', 'c', 'e']);
  auth.grant('r', 0, 'g');
  expect(keys()).toEqual(['a', 'c', 'e', 'g']);
  auth.apply('authRoleDelete', { role: 's' }, auth.as('root'));
  auth.addRole('s', [0, 'c']);
  expect(keys()).toEqual(['a', 'g']);
  auth.apply('authUserDelete', { name: 'u' }, auth.as('root'));
  auth.addUser('u');
  expect(keys()).toEqual([]);
});

it('protects itself from losing its last administrator', () => {
  const auth = new TestAuth();
  expect(outcome(() => auth.apply('authEnable', {}))).toBe('root-user-missing');
  auth.addUser('root');
  expect(outcome(() => auth.apply('authEnable', {}))).toBe('root-role-missing');
  auth.apply('authUserGrantRole', { user: 'root', role: 'root' });
  auth.enable();
  const admin = auth.as('root');
  for (const attempt of [
    () => auth.apply('authUserDelete', { name: 'root' }, admin),
    () => auth.apply('authUserRevokeRole', { name: 'root', role: 'root' }, admin),
    () => auth.apply('authRoleDelete', { role: 'root' }, admin),
  ]) {
    expect(outcome(attempt)).toBe('invalid-management');
  }
});

it('lets users see only themselves and their roles', () => {
  const auth = new TestAuth();
  auth.addRole('mine', [0, 'k']);
  auth.addRole('yours');
  auth.addUser('me', 'mine');
  auth.addUser('you', 'yours');
  auth.enable();
  const me = auth.as('me');
  expect(auth.apply('authUserGet', { name: 'me' }, me).roles).toEqual(['mine']);
  expect(auth.apply('authRoleGet', { role: 'mine' }, me).perm).toHaveLength(1);
  for (const attempt of [
    () => auth.apply('authUserGet', { name: 'you' }, me),
    () => auth.apply('authUserGet', { name: 'nobody at all' }, me),
    () => auth.apply('authRoleGet', { role: 'yours' }, me),
    () => auth.apply('authUserList', {}, me),
  ]) {
    expect(outcome(attempt)).toBe('permission-denied');
  }
});

it('increments the revision only for real changes', () => {
  const auth = new TestAuth();
  auth.addRole('r', [0, 'k']);
  auth.addUser('u', 'r');
  const steps = (action: () => void) => {
    const before = auth.store.revision;
    action();
    return auth.store.revision - before;
  };
  expect(steps(() => auth.grant('r', 0, 'k'))).toBe(1);
  expect(steps(() => auth.apply('authUserGrantRole', { user: 'u', role: 'r' }))).toBe(0);
  expect(steps(() => auth.apply('authDisable', {}))).toBe(0);
  expect(steps(() => outcome(() => auth.addRole('r')))).toBe(0);
  expect(steps(() => auth.addUser('root', 'root'))).toBe(2);
  expect(steps(() => auth.apply('authEnable', {}))).toBe(0);
  expect(steps(() => auth.apply('authDisable', {}, auth.as('root')))).toBe(1);
});

it('gives each login a token that is valid while it is used and its user is unchanged', async () => {
  const auth = new TestAuth();
  auth.addUser('u');
  auth.enable();
  const letters = auth.tokens.drawLetters();
  const login = (name: string, simpleToken = letters) =>
    auth.apply('authenticate', { name, password: '', simpleToken }).token;
  const token = login('u');
  expect(token).toMatch(/^[a-zA-Z]{16}\.\d+$/);
  for (let minute = 0; minute < 10; minute++) {
    await auth.clock.advance(240_000);
    expect(auth.tokens.callerOf(token, 7)).toEqual({ name: 'u', revision: 7 });
  }
  await auth.clock.advance(300_000);
  expect(auth.tokens.callerOf(token, 7)).toBeUndefined();
  const another = login('u');
  const others = login('root');
  auth.apply('authUserDelete', { name: 'u' }, auth.as('root'));
  expect(auth.tokens.callerOf(another, 7)).toBeUndefined();
  expect(auth.tokens.callerOf(others, 7)?.name).toBe('root');
  expect(outcome(() => login('u'))).toBe('auth-failed');
  auth.apply('authDisable', {}, auth.as('root'));
  expect(auth.tokens.size).toBe(0);
});

it('drops all tokens if users changed during a restart', () => {
  const auth = new TestAuth();
  auth.enable();
  const login = () =>
    auth.apply('authenticate', { name: 'root', password: '', simpleToken: auth.tokens.drawLetters() });
  const { token } = login();
  auth.store.restore(auth.backend);
  expect(auth.tokens.callerOf(token, 1)?.name).toBe('root');
  const changed = new TestAuth();
  changed.enable();
  changed.addUser('another');
  auth.store.restore(changed.backend);
  expect(auth.tokens.size).toBe(0);
});

it('gives no token for a login without random letters, which would be easy to guess', () => {
  const auth = new TestAuth();
  auth.enable();
  expect(auth.apply('authenticate', { name: 'root', password: '', simpleToken: '' }).token).toBe('');
  expect(auth.tokens.size).toBe(0);
});

it('hashes plain passwords from old logs', () => {
  const auth = new TestAuth();
  auth.apply('authUserAdd', { name: 'u', password: 'secret', options: undefined, hashedPassword: '' });
  expect(auth.store.passwordOf('u')).toBe('hash of secret');
});
