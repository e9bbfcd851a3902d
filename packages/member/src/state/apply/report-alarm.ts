import { adviceOf, corruptionAdvice, spaceAdvice } from '@quorate/diagnosis/conditions';
import { keyText } from '@quorate/go-text';
import type { CountedUsage } from '@quorate/mvcc-store/structures';
import type { Logger } from '@quorate/ports';
import { type AlarmMember, AlarmType, AlarmTypeTable } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { MemberState } from '../member-state.ts';

/**
 * Logs that an alarm was raised, together with the commands that resolve it, or that it was disarmed. The messages are
 * etcd's.
 */
export function reportAlarm(
  { memberId, alarm }: AlarmMember,
  change: 'raised' | 'disarmed',
  { state, logger }: { readonly state: MemberState; readonly logger: Logger },
): void {
  const fields = { alarm: AlarmTypeTable.names.get(alarm) ?? alarm, from: hexId(memberId) };
  if (change === 'disarmed') logger.info('alarm disarmed', fields);
  else if (alarm === AlarmType.Nospace)
    reportNoSpace(state, (more) => logger.warn('alarm raised', { ...fields, ...more }));
  else logger.warn('alarm raised', { ...fields, 'what-to-do': corruptionSteps(memberId, state) });
}

function corruptionSteps(memberId: bigint, { alarms, membership }: MemberState): string {
  const namedIds = [memberId, ...alarms.list(AlarmType.Corrupt).map((alarm) => alarm.memberId)].map(hexId);
  const members = membership.list().map((member) => ({ ...member, id: hexId(member.id) }));
  return adviceOf(corruptionAdvice(hexId(memberId), namedIds, members));
}

/**
 * Passes `log` the fields that explain a NOSPACE alarm: what fills the database, and the commands that help. Many keys
 * are counted in slices, so that can take a moment.
 */
function reportNoSpace(state: MemberState, log: (fields: Record<string, string>) => void): void {
  const sizes = { dbSize: state.sizeBytes, dbSizeInUse: state.sizeInUseBytes };
  const explain = (usage: CountedUsage) => {
    const { cause, advice, steps } = spaceAdvice({ ...usage, ...sizes }, { key: keyText, bytes: sizeText });
    const [first = 'compact'] = steps;
    const commands = adviceOf(
      first === 'compact'
        ? { key: 'database-full/run-compact', revision: `${usage.revision}` }
        : `database-full/run-${first}`,
    );
    log({ cause, 'what-to-do': `${commands} (${adviceOf(...advice)})` });
  };
  const counted = state.store.usage();
  // Counting fails only when the member stops.
  if (counted instanceof Promise)
    counted.then(explain, () => log({ 'what-to-do': adviceOf('database-full/run-usage') }));
  else explain(counted);
}

function sizeText(bytes: number): string {
  return bytes < 2 ** 20 ? `${Math.ceil(bytes / 2 ** 10)} KiB` : `${(bytes / 2 ** 20).toFixed(1)} MiB`;
}
