import { KeyValue, type RangeRequest, RangeResponse, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import type { GoJson } from '../../format/go-json.ts';
import { messageJson } from '../../format/message-json.ts';
import { untyped } from '../../printing/message-printout.ts';
import { print } from '../../printing/print.ts';
import { TextWriter } from '../../printing/text-writer.ts';
import { explainNothing } from './explain-nothing.ts';
import { rangePrintout } from './kv-printouts.ts';
import { rangeRequest } from './range-request.ts';

/** The formats in which the console exports keys, by their names for `--write-out`. */
const exportFormats = new Map<string, 'csv' | 'json'>([
  ['csv', 'csv'],
  ['jsonl', 'json'],
]);

/** `get <key> [range_end]` */
export async function get(context: CommandContext): Promise<void> {
  const { args, flags } = context;
  const request = rangeRequest(args, flags);
  using cluster = await Cluster.connect(context);
  const format = flags.string('write-out');
  if (flags.bool('count-only') && format !== 'fields') {
    throw badArguments('--count-only is only for `--write-out=fields`');
  }
  const valueOnly = flags.bool('print-value-only');
  if (valueOnly && !['simple', 'yaml', 'raw'].includes(format)) {
    throw badArguments('print-value-only is only for `--write-out=simple`');
  }
  if (request.keysOnly && exportFormats.has(format))
    throw badArguments(`--keys-only is not for \`--write-out=${format}\``);
  if (flags.bool('stream')) return await stream(context, cluster, request, valueOnly);
  const response = await cluster.read(services['etcdserverpb.KV'].Range, request);
  await requireRaw(context, cluster, response);
  await printRange(context, response, valueOnly);
  if (response.count === 0 && request.revision === 0) await explainNothing(context, cluster);
}

async function printRange(context: CommandContext, response: RangeResponse, valueOnly: boolean): Promise<void> {
  const { flags, io } = context;
  const format = flags.string('write-out');
  const exported = exportFormats.get(format);
  const values = () => response.kvs.map(({ value }) => value);
  const out = new TextWriter();
  if (exported !== undefined) {
    const { fileStart, linesOf } = await import('@quorate/browsing/files');
    out.put(fileStart(exported));
    for (const pair of response.kvs) out.put(() => linesOf([pair], exported));
  } else if (valueOnly && format === 'yaml') {
    const { valueDocuments } = await import('../../format/value-documents.ts');
    out.put(() => valueDocuments(values()));
  } else {
    const decoded = () => decodedJson(response, flags.bool('keys-only'));
    return print(context, { ...rangePrintout(response, valueOnly), raw: values, decoded });
  }
  await out.printTo(io.stdout);
}

/** For `import`, it names its encoding, and has empty values too. Then only --keys-only leaves values out. */
function decodedJson(response: RangeResponse, keysOnly: boolean): GoJson {
  const { header, ...rest } = messageJson(untyped(RangeResponse), { ...response, kvs: [] });
  const kvs = response.kvs.map((pair) => ({
    ...messageJson(untyped(KeyValue), pair),
    ...(!keysOnly && { value: pair.value }),
  }));
  return { ...(header && { header }), encoding: 'text', ...(kvs.length > 0 && { kvs }), ...rest };
}

/** The simple format prints pairs as they arrive. The other formats need the complete response. */
async function stream(
  context: CommandContext,
  cluster: Cluster,
  request: RangeRequest,
  valueOnly: boolean,
): Promise<void> {
  const whole = RangeResponse.create();
  const isShownAtOnce = context.flags.string('write-out') === 'simple';
  for await (const { rangeResponse } of cluster.messages(services['etcdserverpb.KV'].RangeStream, request)) {
    if (rangeResponse === undefined) continue;
    if (isShownAtOnce) {
      await printRange(context, rangeResponse, valueOnly);
      continue;
    }
    whole.header ??= rangeResponse.header;
    whole.kvs.push(...rangeResponse.kvs);
    whole.more = rangeResponse.more;
    whole.count = Math.max(whole.count, rangeResponse.count);
  }
  if (isShownAtOnce) return;
  await requireRaw(context, cluster, whole);
  await printRange(context, whole, valueOnly);
}

/** In the raw format, a missing key would look like an empty value. */
async function requireRaw(context: CommandContext, cluster: Cluster, { kvs, count }: RangeResponse): Promise<void> {
  const { args, flags } = context;
  if (kvs.length > 0 || flags.string('write-out') !== 'raw') return;
  const [key = '', end] = args;
  const isNamed = count === 0 && end === undefined && !flags.bool('from-key') && flags.number('rev') === 0;
  if (!isNamed) throw new CtlError(exitCode.error, 'there is no such key');
  const { missingKey } = await import('../keys/missing-key.ts');
  throw new CtlError(exitCode.error, await missingKey(context, cluster, key, flags.bool('prefix')));
}
