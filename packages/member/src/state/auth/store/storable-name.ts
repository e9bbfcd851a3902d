import { AuthError } from '../auth-error.ts';

/** The longest key of etcd's database format, in bytes. Names of users and roles are keys. */
const nameBytesMax = 32_768;

/** @throws AuthError `name-too-long` if the database cannot store a user or role of this name */
export function requireStorableName(name: string): void {
  if (Buffer.byteLength(name) > nameBytesMax) throw new AuthError('name-too-long');
}
