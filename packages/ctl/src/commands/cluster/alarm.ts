import { AlarmAction, AlarmRequest, AlarmResponse, AlarmTypeTable, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments } from '../../ctl-error.ts';
import { field, headerFields, idField, messagePrintout } from '../../printing/message-printout.ts';
import { type Printout, print } from '../../printing/print.ts';

const { Alarm } = services['etcdserverpb.Maintenance'];

/** `alarm list` */
export async function alarmList(context: CommandContext): Promise<void> {
  if (context.args.length > 0) throw badArguments('alarm list command accepts no arguments');
  using cluster = await Cluster.connect(context);
  await print(context, alarmPrintout(await cluster.read(Alarm, AlarmRequest.create({ action: AlarmAction.Get }))));
}

/** `alarm disarm`: clears alarms one at a time, and prints those that were cleared. */
export async function alarmDisarm(context: CommandContext): Promise<void> {
  if (context.args.length > 0) throw badArguments('alarm disarm command accepts no arguments');
  using cluster = await Cluster.connect(context);
  const { alarms } = await cluster.read(Alarm, AlarmRequest.create({ action: AlarmAction.Get }));
  const disarmed = AlarmResponse.create();
  for (const { memberId, alarm } of alarms) {
    const request = AlarmRequest.create({ action: AlarmAction.Deactivate, memberId, alarm });
    disarmed.alarms.push(...(await cluster.write(Alarm, request)).alarms);
  }
  await print(context, alarmPrintout(disarmed));
}

function alarmPrintout(response: AlarmResponse): Printout {
  const alarms = response.alarms.map(({ memberId, alarm }) => ({
    memberId,
    name: AlarmTypeTable.names.get(alarm) ?? String(alarm),
  }));
  return messagePrintout(AlarmResponse, response, {
    simple: (out) => {
      for (const { memberId, name } of alarms) out.line(`memberID:${memberId} alarm:${name}`);
    },
    fields: (out) => {
      headerFields(out, response.header);
      for (const { memberId, name } of alarms) {
        idField(out, 'MemberID', memberId);
        field(out, 'AlarmType', name);
        out.line();
      }
    },
  });
}
