import { useState } from 'preact/hooks';
import { nameText, parseKeyText } from '../gateway/visible-text.ts';
import { describeRange, grantFor } from './permissions.ts';
import type { Access } from './users.ts';

/** Answers the question "may this user read that key?" and explains the response. */
export function AccessCheck({ access }: { readonly access: Access }) {
  const [name, setName] = useState(access.users[0]?.name ?? '');
  const [wanted, setWanted] = useState<'READ' | 'WRITE'>('READ');
  const [key, setKey] = useState('');
  const user = access.users.find((each) => each.name === name);
  const roles = access.roles.filter((role) => user?.roles.includes(role.name));
  const grant = user?.roles.includes('root')
    ? { role: { name: 'root' }, permission: undefined }
    : grantFor(roles, wanted, parseKeyText(key));
  const verb = wanted === 'READ' ? 'reading' : 'writing';
  return (
    <section>
      <h2>Check access</h2>
      <div class="toolbar">
        <span>May</span>
        <select aria-label="User" value={name} onChange={(event) => setName(event.currentTarget.value)}>
          {access.users.map((each) => (
            <option key={each.name} value={each.name}>
              {nameText(each.name)}
            </option>
          ))}
        </select>
        <select
          aria-label="Read or write"
          value={wanted}
          onChange={(event) => setWanted(event.currentTarget.value as 'READ' | 'WRITE')}
        >
          <option value="READ">read</option>
          <option value="WRITE">write</option>
        </select>
        <input
          type="search"
          aria-label="Key"
          placeholder="Key"
          value={key}
          onInput={(event) => setKey(event.currentTarget.value)}
          spellcheck={false}
          autocapitalize="none"
        />
      </div>
      {key !== '' && user && (
        <p class={`finding ${grant ? 'well' : 'warning'}`} role="status">
          {grant === undefined
            ? `No. ${nameText(name)} has no role that allows ${verb} this key.`
            : grant.permission === undefined
              ? `Yes. ${nameText(name)} has the role root, which allows everything.`
              : `Yes. The role ${nameText(grant.role.name)} allows ${verb} ${describeRange(grant.permission)}.`}
        </p>
      )}
    </section>
  );
}
