import type { ComponentChildren } from 'preact';
import { compareBytes, toBase64 } from '../gateway/bytes.ts';
import { call } from '../gateway/call.ts';
import { nameText, parseKeyText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { useSeen } from '../parts/use-seen.ts';
import { describeRange, endFor, kindWords, type Permission, type Role, rootRole } from './permissions.ts';
import { type Access, readAccess, type User } from './users.ts';

/** A change that the user is asked to confirm. */
export type Question =
  | { readonly kind: 'enable' | 'disable' | 'add-user' | 'add-role' }
  | { readonly kind: 'password' | 'delete-user' | 'grant-role'; readonly user: User }
  | { readonly kind: 'revoke-role'; readonly user: User; readonly role: string }
  | { readonly kind: 'delete-role' | 'grant-permission'; readonly role: Role }
  | { readonly kind: 'revoke-permission'; readonly role: Role; readonly permission: Permission };

interface QuestionDialogProps {
  readonly question: Question;
  readonly access: Access;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Asks for confirmation before a change to users or roles, and for the details it needs. */
export function QuestionDialog({ question: asked, access, onClose, onDone }: QuestionDialogProps) {
  const seen = useSeen(access, readAccess, ({ isEnabled, users, roles }) => [isEnabled, users, roles]);
  const question = questionIn(seen.state, asked);
  const {
    title,
    action,
    isDangerous = false,
    content,
    path,
    request,
  } = describeQuestion(question ?? asked, seen.state);
  return (
    <Confirm
      title={title}
      action={action}
      isDangerous={isDangerous}
      seen={seen}
      refusal={question === undefined ? 'This no longer exists.' : undefined}
      onClose={onClose}
      onConfirm={async (fields) => {
        await call(
          path,
          request((name) => String(fields.get(name) ?? '')),
        );
        onDone();
      }}
    >
      {content}
    </Confirm>
  );
}

/** A question about the same user, role or permission in another state; `undefined` if that is gone. */
function questionIn({ users, roles }: Access, question: Question): Question | undefined {
  if ('user' in question) {
    const user = users.find(({ name }) => name === question.user.name);
    return user && { ...question, user };
  }
  if (!('role' in question)) return question;
  const role = roles.find(({ name }) => name === question.role.name);
  if (role === undefined || question.kind !== 'revoke-permission') return role && { ...question, role };
  const permission = permissionFor(role, question.permission);
  return permission && { ...question, role, permission };
}

function permissionFor({ permissions }: Role, { key, end }: Pick<Permission, 'key' | 'end'>): Permission | undefined {
  return permissions.find((each) => compareBytes(each.key, key) === 0 && compareBytes(each.end, end) === 0);
}

function namesOf(names: readonly string[]): string {
  return names.map(nameText).join(', ') || 'none';
}

interface QuestionDescription {
  readonly title: string;
  readonly action: string;
  readonly isDangerous?: boolean;
  readonly content: ComponentChildren;
  /** The gateway method, and a function that builds its request from the form fields. */
  readonly path: string;
  readonly request: (field: (name: string) => string) => object;
}

function describeQuestion(question: Question, access: Access): QuestionDescription {
  switch (question.kind) {
    case 'enable':
      return {
        title: 'Enable authentication?',
        action: 'Enable',
        content: <p>Every client must then log in, including this page. Log in here as root.</p>,
        path: 'auth/enable',
        request: () => ({}),
      };
    case 'disable':
      return {
        title: 'Disable authentication?',
        action: 'Disable',
        isDangerous: true,
        content: <p>Anyone who can reach the cluster can then read and change everything. Users and roles are kept.</p>,
        path: 'auth/disable',
        request: () => ({}),
      };
    case 'add-user':
      return {
        title: 'Add a user',
        action: 'Add',
        content: (
          <>
            <Field label="Name" name="name" />
            <PasswordField />
          </>
        ),
        path: 'auth/user/add',
        request: (field) => ({ name: field('name'), password: field('password') }),
      };
    case 'add-role':
      return {
        title: 'Add a role',
        action: 'Add',
        content: <Field label="Name" name="name" />,
        path: 'auth/role/add',
        request: (field) => ({ name: field('name') }),
      };
    case 'password':
      return {
        title: `New password for ${nameText(question.user.name)}`,
        action: 'Change password',
        content: <PasswordField />,
        path: 'auth/user/changepw',
        request: (field) => ({ name: question.user.name, password: field('password') }),
      };
    case 'delete-user':
      return {
        title: `Delete the user ${nameText(question.user.name)}?`,
        action: 'Delete',
        isDangerous: true,
        content: <p>The user is logged out everywhere immediately. Roles: {namesOf(question.user.roles)}.</p>,
        path: 'auth/user/delete',
        request: () => ({ name: question.user.name }),
      };
    case 'grant-role':
      return {
        title: `Grant a role to ${nameText(question.user.name)}`,
        action: 'Grant',
        content: <RoleField access={access} user={question.user} />,
        path: 'auth/user/grant',
        request: (field) => ({ user: question.user.name, role: field('role') }),
      };
    case 'revoke-role':
      return {
        title: `Remove the role ${nameText(question.role)} from ${nameText(question.user.name)}?`,
        action: 'Remove',
        isDangerous: true,
        content: <p>The user loses every permission that only this role grants.</p>,
        path: 'auth/user/revoke',
        request: () => ({ name: question.user.name, role: question.role }),
      };
    case 'delete-role':
      return {
        title: `Delete the role ${nameText(question.role.name)}?`,
        action: 'Delete',
        isDangerous: true,
        content: (
          <p>
            Users who lose it:{' '}
            {namesOf(access.users.filter(({ roles }) => roles.includes(question.role.name)).map(({ name }) => name))}.
          </p>
        ),
        path: 'auth/role/delete',
        request: () => ({ role: question.role.name }),
      };
    case 'grant-permission':
      return {
        title: `Grant a permission to ${nameText(question.role.name)}`,
        action: 'Grant',
        content: <PermissionFields />,
        path: 'auth/role/grant',
        request: (field) => permissionRequest(question.role, field),
      };
    case 'revoke-permission':
      return {
        title: `Remove a permission from ${nameText(question.role.name)}?`,
        action: 'Remove',
        isDangerous: true,
        content: (
          <p>
            {kindWords[question.permission.kind]} <span class="mono">{describeRange(question.permission)}</span>
          </p>
        ),
        path: 'auth/role/revoke',
        request: () => ({
          role: question.role.name,
          key: toBase64(question.permission.key),
          range_end: toBase64(question.permission.end),
        }),
      };
  }
}

function permissionRequest(role: Role, field: (name: string) => string): object {
  const typed = parseKeyText(field('key'));
  const key = typed.length === 0 ? Uint8Array.of(0) : typed;
  const end = endFor(field('scope'), typed);
  // The server replaces a permission for the same keys, but a grant must take nothing away.
  const held = permissionFor(role, { key, end })?.kind ?? field('kind');
  const permType = held === field('kind') ? held : 'READWRITE';
  return { name: role.name, perm: { permType, key: toBase64(key), range_end: toBase64(end) } };
}

function PermissionFields() {
  return (
    <>
      <label>
        To
        <select name="kind">
          <option value="READ">read</option>
          <option value="WRITE">write</option>
          <option value="READWRITE">read and write</option>
        </select>
      </label>
      <label>
        What
        <select name="scope">
          <option value="prefix">all keys that begin with</option>
          <option value="key">the one key</option>
        </select>
      </label>
      <Field label="Key; empty for all keys" name="key" isOptional />
    </>
  );
}

function RoleField({ access, user }: { readonly access: Access; readonly user: User }) {
  // The role root can be granted even if it was never created.
  const names = new Set([...access.roles.map((role) => role.name), rootRole]);
  for (const role of user.roles) names.delete(role);
  return (
    <label>
      Role
      <select name="role">
        {[...names].map((role) => (
          <option key={role} value={role}>
            {nameText(role)}
          </option>
        ))}
      </select>
    </label>
  );
}

interface FieldProps {
  readonly label: string;
  readonly name: string;
  readonly isOptional?: boolean;
}

function Field({ label, name, isOptional = false }: FieldProps) {
  return (
    <label>
      {label}
      <input name={name} required={!isOptional} autocomplete="off" autocapitalize="none" spellcheck={false} />
    </label>
  );
}

function PasswordField() {
  return (
    <label>
      Password
      <input name="password" type="password" required autocomplete="new-password" />
    </label>
  );
}
