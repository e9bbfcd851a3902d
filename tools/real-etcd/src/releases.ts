/** The releases of etcd that tests compare with, and two older ones for the files that their bugs leave behind. */
export type EtcdRelease = '3.4' | '3.5.1' | '3.5.16' | '3.5' | '3.6' | '3.7';

/** etcd's programs. Release 3.4 has no etcdutl, and of 3.5.1 and 3.6 only the server is built. */
export type EtcdProgram = 'etcd' | 'etcdctl' | 'etcdutl';

/** A program's path, or the reason why it is not available. */
export type FoundProgram = { readonly path: string } | { readonly missing: string };

/** Where a release comes from. */
export interface ReleaseSources {
  /** The version to use: exactly this one, or any patch release of it. */
  readonly version: string;
  /** The Debian suite with a package of it. */
  readonly debianSuite?: string;
  /** The programs that Go can build from etcd's modules. */
  readonly fromModules: readonly EtcdProgram[];
}

export const releases: Readonly<Record<EtcdRelease, ReleaseSources>> = {
  '3.4': { version: '3.4', debianSuite: 'bookworm', fromModules: [] },
  '3.5.1': { version: '3.5.1', fromModules: ['etcd'] },
  '3.5.16': { version: '3.5.16', debianSuite: 'trixie', fromModules: ['etcd', 'etcdctl', 'etcdutl'] },
  '3.5': { version: '3.5', debianSuite: 'sid', fromModules: ['etcd', 'etcdctl', 'etcdutl'] },
  '3.6': { version: '3.6.17', fromModules: ['etcd'] },
  '3.7': { version: '3.7.4', fromModules: ['etcd', 'etcdctl', 'etcdutl'] },
};
