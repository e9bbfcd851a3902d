// One node: `node node.ts FOLDER PORT ID [FOUNDER...]`. A node's id is the port at which the other nodes reach it.
// Clients use HTTP at PORT:
//
//   POST /any-id       counts, once for each id
//   GET /              shows the count
//   PUT /nodes/ID      adds a node; then start it without founders
//   DELETE /nodes/ID   removes one; stop it once the others have counted again

import { createServer } from 'node:http';
import { Replica } from './replica.ts';
import { Storage } from './storage.ts';

const [folder = '.', port = '', id = '', ...founders] = process.argv.slice(2);
if (![port, id, ...founders].every((word) => /^[1-9]\d{0,4}$/.test(word))) {
  console.error('usage: node node.ts FOLDER PORT ID [FOUNDER...]');
  process.exit(2);
}
const replica = new Replica(BigInt(id), await Storage.open(folder), founders.map(BigInt));

createServer(async ({ method, url = '' }, response) => {
  const [, node] = /^\/nodes\/([1-9]\d{0,4})$/.exec(url) ?? [];
  try {
    if (node !== undefined && Number(node) < 2 ** 16 && (method === 'PUT' || method === 'DELETE')) {
      await replica.setVoter(BigInt(node), method === 'PUT');
    } else if (method === 'POST') await replica.count(url);
    else if (method !== 'GET') return void response.writeHead(404).end('no such route\n');
    response.end(`${JSON.stringify(await replica.read())}\n`);
  } catch (error) {
    response.writeHead(503).end(`${error}\n`);
  }
}).listen(Number(port), '127.0.0.1');
