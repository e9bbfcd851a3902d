// `compare-lookups.ts GO-PROGRAM < CASES`: plays the servers at 127.0.0.1 to 127.0.0.3, and prints what Go and we find.
// It needs a network namespace of its own, and a resolv.conf with these servers and the search domain `corp`.
import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { json } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { addressesOf, namesOf } from '../names/addresses-of.ts';
import { srvLookup } from '../srv-lookup.ts';
import type { Case } from './behaviours.ts';
import { questionName } from './dns-server.ts';

const cases = (await json(process.stdin)) as Case[];
const typeNumbers = { A: 1, AAAA: 28, SRV: 33, PTR: 12 };
const slowMs = 1_200;
const seen = new Set<string>();

const words = (...all: number[]) => all.flatMap((word) => [word >> 8, word & 0xff]);
const labels = (name: string) => name.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]);
const record = (owner: number[], type: number, data: number[]) => [...owner, ...words(type, 1, 0, 0, data.length), ...data];
const theQuestion = words(0xc00c);

/** The first number says who asks, so that each program has its own first and second time. */
function questionOf(asker: number, index: number): { type: string; name: string } {
  const { type } = cases[index] as Case;
  return { type, name: type === 'PTR' ? `10.0.${asker}.${index}` : `${index}.${asker}.test` };
}

function respond(server: number, query: Buffer, isTcp: boolean, send: (message: Buffer) => void): void {
  const name = questionName(query);
  const { type, plain, completed } = cases[Number.parseInt(name, 10)] as Case;
  const place = name.endsWith('.corp') ? 2 : 1;
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const reply = (bits: number, records: number[][] = [], id = query.readUInt16BE(0)) =>
    send(Buffer.from([...words(id, 0x8100 | bits, 1, records.length, 0, 0), ...question, ...records.flat()]));
  const data = {
    A: [10, 0, 0, place],
    AAAA: words(0xfd00, 0, 0, 0, 0, 0, 0, place),
    SRV: [...words(0, 0, place), ...labels('m1.test'), 0],
    PTR: [...labels('m1.test'), 0],
  }[type];
  const isWanted = question.readUInt16BE(question.length - 4) === typeNumbers[type];
  const records = (owner = theQuestion) => (isWanted ? [record(owner, typeNumbers[type], data)] : []);
  const knows = () => reply(0x80, records());
  const alias = [...labels('alias'), ...theQuestion];
  const key = `${server} ${question.toString('hex')}`;
  const isFirst = !seen.has(key);
  seen.add(key);
  const actions = {
    knows,
    'knows slowly': () => setTimeout(knows, slowMs),
    'knows by an alias': () => reply(0x80, [record(theQuestion, 5, alias), ...records(alias)]),
    'knows over TCP': () => (isTcp ? knows() : reply(0x280)),
    'knows after noise': () => [send(Buffer.of(1)), reply(0x83, [], query.readUInt16BE(0) ^ 1), knows()],
    'knows the second time': () => (isFirst ? reply(0x82) : knows()),
    'has no such name': () => reply(0x83),
    'has no such record': () => reply(0x80),
    fails: () => reply(0x82),
    'fails slowly': () => setTimeout(() => reply(0x82), slowMs),
    refuses: () => reply(0x85),
    'is lame': () => reply(0),
    'sends half a record': () => reply(0x80, [theQuestion]),
    'truncates and hangs up': () => (isTcp ? send(Buffer.alloc(0)) : reply(0x280)),
    'is silent': () => {},
  };
  actions[(place === 1 ? plain : completed)[server] ?? 'is silent']();
}

for (const server of [0, 1, 2]) {
  const address = `127.0.0.${server + 1}`;
  const udp = createSocket({ type: 'udp4', recvBufferSize: 1 << 20 }, (query, from) =>
    respond(server, query, false, (message) => udp.send(message, from.port, from.address)),
  );
  const tcp = createServer((socket) => {
    const send = (message: Buffer) => socket.end(Buffer.from([...words(message.length), ...message]));
    socket.on('error', () => {}).once('data', (query: Buffer) => respond(server, query.subarray(2), true, send));
  });
  await Promise.all([once(udp.bind(53, address), 'listening'), once(tcp.listen(53, address), 'listening')]);
}

async function ours({ type, name }: { type: string; name: string }): Promise<string> {
  try {
    if (type === 'SRV') return (await srvLookup()(name)).map((each) => `${each.port} ${each.name}`).join();
    return (await (type === 'PTR' ? namesOf : addressesOf)(name)).join();
  } catch (error) {
    const { code } = error as { code: string };
    return { ENOTFOUND: 'missing', 'not-found': 'missing', EAI_AGAIN: 'failed', 'lookup-failed': 'failed' }[code] ?? `${error}`;
  }
}

const running = promisify(execFile)(process.argv[2] ?? '');
running.child.stdin?.end(JSON.stringify(cases.map((_, index) => questionOf(0, index))));
const [{ stdout }, found] = await Promise.all([running, Promise.all(cases.map((_, index) => ours(questionOf(1, index))))]);
process.stdout.write(JSON.stringify({ go: JSON.parse(stdout), ours: found }), () => process.exit(0));
