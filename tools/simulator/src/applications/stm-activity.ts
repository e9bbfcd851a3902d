import { copyMirror, type StmTransaction } from '@quorate/client';
import type { Activity } from './application.ts';

const folder = 'app/accounts/';
const accounts = [`${folder}a`, `${folder}b`, `${folder}c`] as const;

const balanceOf = (value: string | undefined) => Number(value ?? 0);

/**
 * Reads accounts that add up to 0, one after another or all at once, and may move an amount. What a transaction has
 * read must be the store just before its commit, and at the serializable levels every attempt reads a real state.
 */
export const transfer: Activity = async (application) => {
  const { client, history, random } = application;
  const isolation = application.pick(['serializable-snapshot', 'serializable', 'repeatable-reads'] as const);
  const [isConcurrent, writes] = [random.oneIn(2), !random.oneIn(3)];
  const [from, to] = [random.below(3), random.below(3)];
  const work = async (transaction: StmTransaction) => {
    const reads: Promise<string | undefined>[] = [];
    for (const key of accounts) {
      reads.push(transaction.getText(key));
      if (!isConcurrent) await reads.at(-1);
    }
    const balances = (await Promise.all(reads)).map(balanceOf);
    if (isolation !== 'repeatable-reads' && balances.reduce((sum, balance) => sum + balance) !== 0) {
      application.broke('transactions are serializable', `an attempt at ${isolation} reads ${balances}`);
    }
    const amount = 1 + random.below(1_000);
    for (const [index, key] of accounts.entries()) {
      const change = amount * (Number(index === to) - Number(index === from));
      if (writes && (index === from || index === to)) transaction.put(key, `${(balances[index] ?? 0) + change}`);
    }
    return balances;
  };
  const earliest = history.lastRevision;
  const result = await application.call('stm', (options) => client.stm(work, { ...options, isolation }));
  if (!result) return;
  const revision = result.revision - Number(writes);
  const stored = accounts.map((key) => balanceOf(history.keyAt(key, revision)?.value));
  if (`${stored}` !== `${result.value}` || revision < earliest) {
    application.broke('transactions are serializable', `read ${result.value}, but ${revision} has ${stored}`);
  }
};

/** A copy of the accounts goes through states that they had, in the same order. */
export const copyAccounts: Activity = async (application) => {
  const { client, history, random } = application;
  const stop = new AbortController();
  void application.wait(15_000).then(() => stop.abort());
  const destinationPrefix = `app/copies/${application.name}/${random.word()}/`;
  const balances = (start: string, revision: number) =>
    accounts.map((key) => history.keyAt(key.replace(folder, start), revision)?.value).join();
  let reached = history.lastRevision;
  const onProgress = () => {
    const copy = balances(destinationPrefix, history.lastRevision);
    while (reached <= history.lastRevision && balances(folder, reached) !== copy) reached++;
    if (reached > history.lastRevision) application.broke('a copy has states of its source', copy);
  };
  const options = { prefix: folder, destinationPrefix, onProgress };
  await copyMirror(client, client.kv, { ...options, operationsMax: 3, signal: stop.signal }).catch((error) =>
    application.expect('the copy', error, ['compacted']),
  );
};
