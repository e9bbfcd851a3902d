import { compareBytes, toBase64 } from '../gateway/bytes.ts';
import { call } from '../gateway/call.ts';
import { KeyPreview } from '../keys/many/key-preview.tsx';
import { Confirm } from '../parts/confirm.tsx';
import { hexId, plural } from '../parts/format.ts';
import { useSeen } from '../parts/use-seen.ts';
import { type Lease, leaseOf } from './leases.ts';

/** Number of keys whose names are shown. */
const shownMax = 100;

/** The server lists them in any order. */
const keysOf = ({ keys }: Lease) => keys.toSorted(compareBytes);

/** Names the keys that end with a lease, and revokes it. */
export function RevokeDialog({ lease: first, onClose }: { readonly lease: Lease; readonly onClose: () => void }) {
  const { id } = first;
  const seen = useSeen(
    first,
    () => leaseOf(id),
    (lease) => [lease.leftSeconds < 0, keysOf(lease).map(toBase64)],
  );
  const keys = keysOf(seen.state);
  return (
    <Confirm
      title={`Revoke the lease ${hexId(id)}?`}
      action="Revoke"
      isDangerous
      seen={seen}
      refusal={seen.state.leftSeconds < 0 ? 'The lease has ended.' : undefined}
      onClose={onClose}
      onConfirm={() => call('lease/revoke', { ID: id })}
    >
      <p>
        This deletes {keys.length === 0 ? 'no keys' : `its ${plural(keys.length, 'key')} at once`}. Any lock or
        leadership held with this lease is lost.
      </p>
      {keys.length > 0 && <KeyPreview overview={{ count: keys.length, keys: keys.slice(0, shownMax) }} />}
    </Confirm>
  );
}
