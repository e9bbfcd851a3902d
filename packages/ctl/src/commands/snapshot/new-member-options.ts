import { realpath } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { respellUrls } from '@quorate/go-net';
import { splitList, splitNamedList } from '@quorate/go-text';
import { NodeDisk } from '@quorate/node-ports';
import type { NewMemberOptions, RestoreOptions } from '@quorate/snapshot';
import type { Flags } from '../../arguments/flags.ts';

/** The new member that the flags of `snapshot restore` describe. What is not given may come from the snapshot. */
export function newMemberOptions(flags: Flags): Omit<RestoreOptions, 'snapshotPath'> {
  const given = (option: keyof NewMemberOptions, flag: string) =>
    flags.has(flag) && flags.isGiven(flag) ? { [option]: flags.string(flag) } : {};
  const [dataDirectory, walDirectory] = [flags.string('data-dir'), flags.string('wal-dir')];
  return {
    disk: new NodeDisk(),
    nowMs: Date.now(),
    ...given('member', 'member'),
    ...given('name', 'name'),
    ...(dataDirectory === '' ? {} : { dataDirectory }),
    ...(walDirectory === '' ? {} : { walDirectory }),
    ...given('initialCluster', 'initial-cluster'),
    ...given('initialClusterToken', 'initial-cluster-token'),
    ...given('initialAdvertisePeerUrls', 'initial-advertise-peer-urls'),
    ...(flags.has('bump-revision') &&
      flags.isGiven('bump-revision') && { bumpRevision: Number(flags.bigint('bump-revision')) }),
  };
}

/** Like `newMemberOptions`, but one flag may have a name where the other has its address. */
export async function resolvedMemberOptions(flags: Flags): Promise<Omit<RestoreOptions, 'snapshotPath'>> {
  const options = newMemberOptions(flags);
  const { member, dataDirectory, walDirectory, initialAdvertisePeerUrls } = options;
  const own = splitNamedList(flags.string('initial-cluster')).get(member ?? flags.string('name')) ?? [];
  const advertised = await respellUrls(splitList(flags.string('initial-advertise-peer-urls')), own);
  const isDerived = member !== undefined || own.length === 0;
  return {
    ...options,
    ...((initialAdvertisePeerUrls !== undefined || !isDerived) && { initialAdvertisePeerUrls: advertised.join(',') }),
    // The log's directory may be a link to another disk, or another spelling of the usual one.
    ...(member &&
      dataDirectory &&
      walDirectory && { dataDirectory: await real(dataDirectory), walDirectory: await real(walDirectory) }),
  };
}

function real(path: string): Promise<string> {
  return realpath(path).catch(async () => join(await real(dirname(resolve(path))), basename(path)));
}
