import { expect, it } from 'vitest';
import { recordedObject } from '../testdata/recorded-objects.ts';
import { bytesField, joinBytes } from '../wire/write-field.ts';
import { lastWriterOf } from './last-writer.ts';
import { withMark } from './stored-form.ts';

const widget = (managedFields: unknown) =>
  Buffer.from(JSON.stringify({ apiVersion: 'a.io/v1', kind: 'Widget', metadata: { uid: '1', managedFields } }));

it('names the writer of objects that an API server stored', () => {
  expect(lastWriterOf(recordedObject('ClusterRoleBinding'))).toBe('kubectl-create');
  expect(lastWriterOf(recordedObject('APIService'))).toBe('kube-apiserver, kubectl-create');
});

it('compares the times in protobuf', () => {
  const message = (number: number, ...fields: Uint8Array[]) => bytesField(number, joinBytes(fields));
  const at = (manager: string, second: number) =>
    message(17, message(1, Buffer.from(manager)), message(4, Uint8Array.of(0x08, second)));
  const pod = withMark(message(2, message(1, at('helm', 1), at('kubelet', 3), at('kubectl', 2))));
  expect(lastWriterOf(pod)).toBe('kubelet');
});

it('names the latest of several managers, and all of the same second', () => {
  const at = (manager: string, second: number) => ({ manager, time: `2026-01-01T00:00:0${second}Z` });
  expect(lastWriterOf(widget([at('helm', 1), at('operator', 3), at('kubectl', 2)]))).toBe('operator');
  expect(lastWriterOf(widget([at('helm', 1), at('operator', 1), at('helm', 1)]))).toBe('helm, operator');
});

it('names nobody for other values', () => {
  const texts = ['', '{"', 'k8s\0\xff', 'k8s:enc:aescbc:v1:key1:x'].map((text) => Buffer.from(text, 'latin1'));
  for (const value of [...texts, widget(7), widget([null, { manager: 1 }])])
    expect(lastWriterOf(value)).toBeUndefined();
});
