import { type RequestOp, services, TxnRequest } from '@quorate/protocol';
import { FlagError, parseFlags } from '../../arguments/parse-flags.ts';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';
import { readLine, trimmed } from '../../prompt/read-line.ts';
import { argify } from './argify.ts';
import { deleteRequest } from './del.ts';
import { delFlags, getFlags, putFlags } from './kv-flags.ts';
import { parseCompare } from './parse-compare.ts';
import { putRequest } from './put.ts';
import { rangeRequest } from './range-request.ts';
import { txnPrintout } from './txn-printout.ts';

const operations = { get: getFlags, put: putFlags, del: delFlags };

/** `txn`: reads comparisons, the operations to run if they hold, and those to run otherwise. */
export async function txn(context: CommandContext): Promise<void> {
  if (context.args.length > 0) throw badArguments('txn command does not accept argument');
  // A password comes before the transaction.
  using cluster = await Cluster.connect(context);
  const compare = await readPart(context, 'compares:', parseCompare);
  const success = await readPart(context, 'success requests (get, put, del):', parseOperation);
  const failure = await readPart(context, 'failure requests (get, put, del):', parseOperation);
  const request = TxnRequest.create({ compare, success, failure });
  await print(context, txnPrintout(await cluster.write(services['etcdserverpb.KV'].Txn, request)));
}

/** Reads up to a blank line. */
async function readPart<T>({ flags, io }: CommandContext, prompt: string, parse: (line: string) => T): Promise<T[]> {
  if (flags.bool('interactive')) io.stdout.write(`${prompt}\n`);
  const items: T[] = [];
  for (let typed = await readLine(io); typed.endsWith('\n'); typed = await readLine(io)) {
    // A script that was saved on Windows may begin with a byte order mark.
    const line = trimmed(typed.replace(/^\ufeff/, ''));
    if (line === '') return items;
    items.push(parse(line));
  }
  throw new CtlError(exitCode.invalidInput, 'EOF', 'End each of the three parts with an empty line.');
}

function parseOperation(line: string): RequestOp {
  const [name = '', ...words] = argify(line);
  if (words.length === 0) throw new CtlError(exitCode.invalidInput, `invalid txn compare request: ${line}`);
  // Like any command, an operation may be abbreviated.
  const [kind, specs] = Object.entries(operations).find(([whole]) => name && whole.startsWith(name)) ?? [];
  try {
    const { args, flags, wantsHelp } = parseFlags(specs ?? [], words);
    if (kind === undefined || wantsHelp) throw new FlagError('Operations are get, put and del, with their flags.');
    if (kind === 'get') return { request: { case: 'requestRange', value: rangeRequest(args, flags) } };
    if (kind === 'put') return { request: { case: 'requestPut', value: putRequest(args, flags) } };
    return { request: { case: 'requestDeleteRange', value: deleteRequest(args, flags) } };
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    throw new CtlError(exitCode.invalidInput, `invalid txn request: ${line}`, error.message);
  }
}
