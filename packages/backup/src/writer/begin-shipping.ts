import { type Catalog, newestKnown } from '../catalog/catalog.ts';
import { type History, isFormat1, newTimeline, numberOf } from '../catalog/names.ts';
import { reportDamage } from '../verify/checks.ts';
import { findOwnTimeline } from './own-timeline.ts';
import { tailOf } from './read-batch.ts';
import { Shipping, type WriterContext } from './shipping.ts';

/**
 * Continues the cluster's timeline, or else begins one. `isUnrelated` says that the newest timeline in the target has
 * keys and does not lead to the source's data.
 */
export async function beginShipping(
  context: WriterContext,
  catalogs: readonly Catalog[],
): Promise<{ readonly shipping: Shipping; readonly isUnrelated: boolean }> {
  const { source, target, format, clock } = context;
  const runMs = catalogs.reduce(
    (ms, each) => (isFormat1(each.history) ? ms : Math.max(ms, newestKnown(each).runMs)),
    0,
  );
  const end = await findOwnTimeline(catalogs, context);
  if (end?.summary !== undefined) {
    const { catalog, segment, summary, lastRecord, damaged } = end;
    const { history } = catalog;
    await reportDamage(target, history, damaged).catch(() => {});
    const tail = tailOf(summary, lastRecord, segment.authRevision);
    return { shipping: new Shipping(context, { history, tail, runMs, lastName: segment.name }), isUnrelated: false };
  }
  const [newest] = catalogs;
  const number = (newest === undefined ? 0 : numberOf(newest.history)) + 1;
  const random = Buffer.from(format.random.bytes(4)).toString('hex');
  const shipping = await shippingFromNow(context, newTimeline(source.clusterId, number, clock.wallMs(), random), runMs);
  return { shipping, isUnrelated: end === undefined && newest !== undefined && newestKnown(newest).end.revision > 1 };
}

/** Ships what follows the source's newest position. None of it can be restored until there is a base backup. */
export async function shippingFromNow(context: WriterContext, history: History, runMs: number): Promise<Shipping> {
  const { source } = context;
  const view = await source.open();
  const { revision, step = 0, compactRevision = source.compactRevision } = view;
  view.close();
  const tail = { end: { revision, step }, compactRevision, hasState: true, authRevision: source.authRevision ?? 0 };
  const start = { history, runMs, tail: { ...tail, mark: undefined, lastRecord: undefined }, lastName: undefined };
  return new Shipping(context, start);
}
