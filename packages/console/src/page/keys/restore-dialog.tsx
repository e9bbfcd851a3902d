import { leaseToAttach, livingLeases } from '@quorate/protocol/writing';
import { useState } from 'preact/hooks';
import { noBytes } from '../gateway/bytes.ts';
import { change, type KeyValue, modRevisionOf, type ReadKey, readKey } from '../gateway/key-value.ts';
import { keyText } from '../gateway/visible-text.ts';
import { Confirm } from '../parts/confirm.tsx';
import { formatCount, hexId } from '../parts/format.ts';
import { Dialog, Problem } from '../parts/parts.tsx';
import { useSeen } from '../parts/use-seen.ts';
import { useResponse } from '../shell/use-response.ts';
import { Difference } from '../values/difference.tsx';
import type { KeyDialogProps } from './delete-key-dialog.tsx';
import { gatewayStore } from './many/gateway-store.ts';

interface RestoreDialogProps extends KeyDialogProps {
  readonly version: KeyValue;
}

/** The key, and whether the lease of the version to restore is alive. */
interface State {
  readonly current: ReadKey;
  readonly isAlive: boolean;
}

const isLeaseAlive = ({ lease }: KeyValue) => livingLeases(gatewayStore())(BigInt(lease ?? 0));

/** Writes an earlier version of a key again, with the lease that it had. */
export function RestoreDialog(props: RestoreDialogProps) {
  const { value: isAlive, error, reload } = useResponse(() => isLeaseAlive(props.version), []);
  if (isAlive !== undefined) return <Review {...props} first={{ current: props.current, isAlive }} />;
  if (error === undefined) return null;
  return (
    <Dialog title="Restore" onClose={props.onClose}>
      <Problem error={error} onRetry={reload} />
    </Dialog>
  );
}

function Review({ name, version, first, onClose, onWritten }: RestoreDialogProps & { readonly first: State }) {
  const read = async () => ({ current: await readKey(name), isAlive: await isLeaseAlive(version) });
  const seen = useSeen(first, read, ({ current, isAlive }) => [modRevisionOf(current), isAlive]);
  const [isPermanent, setPermanent] = useState(false);
  const { current, isAlive } = seen.state;
  const had = BigInt(version.lease ?? 0);
  const lease = leaseToAttach(had, isAlive, isPermanent);
  const restore = async () => {
    await change({ key: name, modRevision: modRevisionOf(current) }, version.value, String(lease));
    onWritten();
  };
  return (
    <Confirm
      title={`Restore revision ${formatCount(version.modRevision)} of ${keyText(name)}?`}
      action="Restore"
      wide
      seen={seen}
      refusal={
        lease === 'ended' ? 'The lease of this version has ended. Without it, the key would never expire.' : undefined
      }
      onClose={onClose}
      onConfirm={restore}
    >
      <p>
        {current.keyValue === undefined
          ? 'This creates the key again.'
          : `This replaces the value of revision ${formatCount(current.keyValue.modRevision)}.`}
        {isAlive && ` The key gets the lease ${hexId(String(had))} back, and expires with it.`}
        {lease === 0n &&
          current.keyValue?.lease !== undefined &&
          ' The key loses its present lease, and will not expire.'}
      </p>
      <Difference before={current.keyValue?.value ?? noBytes} after={version.value} />
      {had !== 0n && !isAlive && (
        <label class="inline">
          <input type="checkbox" checked={isPermanent} onChange={() => setPermanent(!isPermanent)} />
          Restore it as a permanent key
        </label>
      )}
    </Confirm>
  );
}
