import { findRealEtcd } from '@quorate/real-etcd';
// `npm run documents -- docs/access.md …` runs the commands in these documents. Without arguments, it runs those in all
// documents.

import { Installed } from './commands/installed.ts';
import { runOnOwnMachine, whyNoMachine } from './commands/machine.ts';
import { isAlsoForNewEtcd, listDocuments, missingPrograms } from './markdown/documents.ts';

const reason = whyNoMachine();
if (reason !== undefined) throw new Error(`The documents cannot be run here: ${reason}`);
const named = process.argv.slice(2);
const documents = named.length > 0 ? named : listDocuments();
using installed = await Installed.for(documents);
// Two at a time: each has a machine of its own, and waits for its servers much of the time.
const waiting = documents.values();
await Promise.all([runWaiting(), runWaiting()]);

async function runWaiting(): Promise<void> {
  for (const path of waiting) await runWithEachEtcd(path);
}

async function runWithEachEtcd(path: string): Promise<void> {
  const missing = missingPrograms(path);
  if (missing.length > 0) return console.log(`${path}: not run: there is no ${missing.join(', ')}`);
  await run(path);
  const newEtcd = isAlsoForNewEtcd(path) ? findRealEtcd('etcd', '3.7') : undefined;
  if (newEtcd !== undefined && 'path' in newEtcd) await run(path, newEtcd.path);
}

async function run(path: string, etcd?: string): Promise<void> {
  const started = performance.now();
  const failure = await runOnOwnMachine(path, installed, etcd);
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  const what = etcd === undefined ? path : `${path} with etcd 3.7`;
  console.log(failure === '' ? `${what}: as written, in ${seconds} s` : `FAILED: ${what}: ${failure}`);
  if (failure !== '') process.exitCode = 1;
}
