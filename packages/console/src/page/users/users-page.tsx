import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { nameText } from '../gateway/visible-text.ts';
import { CardTable, Empty, Loading, Problem } from '../parts/parts.tsx';
import { mayEdit } from '../shell/access.ts';
import { useInterval } from '../shell/use-interval.ts';
import { useResponse } from '../shell/use-response.ts';
import { AccessCheck } from './access-check.tsx';
import { describeRange, kindWords, rootRole } from './permissions.ts';
import { type Question, QuestionDialog } from './question-dialog.tsx';
import { type Access, readAccess, readAuthStatus } from './users.ts';

/** How often to ask whether users or roles have changed, in milliseconds. */
const refreshMs = 3_000;

export function UsersPage() {
  const { value: access, error, reload } = useResponse(readAccess, []);
  const [question, ask] = useState<Question>();
  // The next dialog waits for the state after the user's own change, which it would otherwise take for a conflict.
  const [superseded, setSuperseded] = useState<Access>();
  const done = () => {
    ask(undefined);
    setSuperseded(access);
    reload();
  };
  useInterval(async (signal) => {
    if (access === undefined) return;
    const { isEnabled, revision } = await readAuthStatus(signal);
    if (isEnabled !== undefined && (isEnabled !== access.isEnabled || revision !== access.revision)) reload();
  }, refreshMs);
  if (error) return <Problem error={error} onRetry={reload} />;
  if (access === undefined) return <Loading what="users" />;
  return (
    <>
      <h1>Users and roles</h1>
      <Status access={access} ask={ask} />
      {access.users.length > 0 && <AccessCheck access={access} />}
      <Users access={access} ask={ask} />
      <Roles access={access} ask={ask} />
      {question && access !== superseded && (
        <QuestionDialog question={question} access={access} onClose={() => ask(undefined)} onDone={done} />
      )}
    </>
  );
}

interface PartProps {
  readonly access: Access;
  readonly ask: (question: Question) => void;
}

function Status({ access, ask }: PartProps) {
  const { isEnabled, isComplete, users } = access;
  const hasRoot = users.some((user) => user.name === 'root' && user.roles.includes(rootRole));
  if (!isComplete) return <p class="finding">Only root sees all users and roles. These are your own.</p>;
  if (isEnabled === undefined) return null;
  return (
    <p class={`finding ${isEnabled ? 'well' : 'warning'}`}>
      <span>
        {isEnabled
          ? 'Authentication is enabled: users must log in, and their roles determine what they can do.'
          : `Authentication is disabled: anyone who can reach the cluster can read and change everything. ${hasRoot ? '' : 'To enable it, first add the user root with the role root.'}`}
      </span>
      {mayEdit && (isEnabled || hasRoot) && (
        <button type="button" onClick={() => ask({ kind: isEnabled ? 'disable' : 'enable' })}>
          {isEnabled ? 'Disable' : 'Enable'}
        </button>
      )}
    </p>
  );
}

interface ListingProps {
  readonly title: string;
  readonly addLabel: string;
  /** Undefined if the page offers no changes. */
  readonly onAdd: (() => void) | undefined;
  readonly columns: readonly string[];
  /** Shown if there are no rows. */
  readonly empty: string;
  readonly rows: readonly ComponentChildren[];
}

/** A table of users or roles under a heading, with a button to add one. */
function Listing({ title, addLabel, onAdd, columns, empty, rows }: ListingProps) {
  return (
    <section>
      <div class="heading">
        <h2>{title}</h2>
        {onAdd && (
          <button type="button" class="quiet" onClick={onAdd}>
            {addLabel}
          </button>
        )}
      </div>
      {rows.length === 0 ? (
        <Empty>{empty}</Empty>
      ) : (
        <CardTable headings={columns.map((name) => <th key={name}>{name}</th>)}>{rows}</CardTable>
      )}
    </section>
  );
}

function Users({ access, ask }: PartProps) {
  const canEdit = mayEdit && access.isComplete;
  return (
    <Listing
      title="Users"
      addLabel="Add user"
      onAdd={canEdit ? () => ask({ kind: 'add-user' }) : undefined}
      columns={['User', 'Roles']}
      empty="There are no users."
      rows={access.users.map((user) => (
        <tr key={user.name}>
          <th scope="row">
            <b>{nameText(user.name)}</b>
          </th>
          <td data-label="Roles">
            <span>
              {user.roles.length === 0 && <span class="muted">none</span>}
              {user.roles.map((role) => (
                <span key={role} class="badge removable">
                  {nameText(role)}
                  {canEdit && (
                    <button
                      type="button"
                      class="quiet"
                      aria-label={`Remove the role ${nameText(role)} from ${nameText(user.name)}`}
                      onClick={() => ask({ kind: 'revoke-role', user, role })}
                    >
                      ✕
                    </button>
                  )}
                </span>
              ))}
            </span>
          </td>
          <td class="last">
            {canEdit && (
              <div class="row-actions">
                <button type="button" class="quiet" onClick={() => ask({ kind: 'grant-role', user })}>
                  Grant role
                </button>
                <button type="button" class="quiet" onClick={() => ask({ kind: 'password', user })}>
                  Password
                </button>
                <button type="button" class="quiet danger" onClick={() => ask({ kind: 'delete-user', user })}>
                  Delete
                </button>
              </div>
            )}
          </td>
        </tr>
      ))}
    />
  );
}

function Roles({ access, ask }: PartProps) {
  const canEdit = mayEdit && access.isComplete;
  return (
    <Listing
      title="Roles"
      addLabel="Add role"
      onAdd={canEdit ? () => ask({ kind: 'add-role' }) : undefined}
      columns={['Role', 'May']}
      empty="There are no roles."
      rows={access.roles.map((role) => (
        <tr key={role.name}>
          <th scope="row">
            <b>{nameText(role.name)}</b>
          </th>
          <td data-label="May">
            <ul>
              {role.name === rootRole && <li>everything</li>}
              {role.name !== rootRole && role.permissions.length === 0 && <li class="muted">nothing yet</li>}
              {role.name !== rootRole &&
                role.permissions.map((permission) => (
                  <li key={describeRange(permission)}>
                    {kindWords[permission.kind]} <span class="mono">{describeRange(permission)}</span>
                    {canEdit && (
                      <button
                        type="button"
                        class="quiet"
                        aria-label={`Remove this permission from ${nameText(role.name)}`}
                        onClick={() => ask({ kind: 'revoke-permission', role, permission })}
                      >
                        ✕
                      </button>
                    )}
                  </li>
                ))}
            </ul>
          </td>
          <td class="last">
            {canEdit && role.name !== rootRole && (
              <div class="row-actions">
                <button type="button" class="quiet" onClick={() => ask({ kind: 'grant-permission', role })}>
                  Grant permission
                </button>
                <button type="button" class="quiet danger" onClick={() => ask({ kind: 'delete-role', role })}>
                  Delete
                </button>
              </div>
            )}
          </td>
        </tr>
      ))}
    />
  );
}
