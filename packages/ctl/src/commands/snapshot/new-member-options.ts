import { respellUrls } from '@quorate/discovery/internal';
import { NodeDisk } from '@quorate/node-ports';
import { splitList, splitNamedList } from '@quorate/ports';
import type { RestoreOptions } from '@quorate/snapshot';
import type { Flags } from '../../arguments/flags.ts';

/** The new member that the flags of `snapshot restore` describe. */
export function newMemberOptions(flags: Flags): Omit<RestoreOptions, 'snapshotPath'> {
  const [dataDirectory, walDirectory] = [flags.string('data-dir'), flags.string('wal-dir')];
  return {
    disk: new NodeDisk(),
    name: flags.string('name'),
    ...(dataDirectory === '' ? {} : { dataDirectory }),
    ...(walDirectory === '' ? {} : { walDirectory }),
    initialCluster: flags.string('initial-cluster'),
    initialClusterToken: flags.string('initial-cluster-token'),
    initialAdvertisePeerUrls: flags.string('initial-advertise-peer-urls'),
  };
}

/** Like `newMemberOptions`, but one flag may have a name where the other has its address. */
export async function resolvedMemberOptions(flags: Flags): Promise<Omit<RestoreOptions, 'snapshotPath'>> {
  const own = splitNamedList(flags.string('initial-cluster')).get(flags.string('name')) ?? [];
  const advertised = await respellUrls(splitList(flags.string('initial-advertise-peer-urls')), own);
  return { ...newMemberOptions(flags), initialAdvertisePeerUrls: advertised.join(',') };
}
