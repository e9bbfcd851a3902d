import { SeededRandom } from '@quorate/ports/simulated';
import { expect, it } from 'vitest';
import { decodeObject, encodeObject, type ObjectFormat } from './encoding.ts';
import { EncryptionKey } from './encryption-key.ts';

const compression = { compress: async (block: Uint8Array) => block, decompress: async (block: Uint8Array) => block };
const blocks = [Buffer.from('first'), Buffer.from('last')];

async function decoded(object: Uint8Array, format: ObjectFormat): Promise<Uint8Array[]> {
  const found: Uint8Array[] = [];
  for await (const block of decodeObject(object, format, 'object')) found.push(block);
  return found;
}

it.for([undefined, EncryptionKey.parse(Buffer.alloc(32, 7))])(
  'every changed bit is damage, and neither a wrong key nor a newer format (%#)',
  async (key) => {
    const format = { compression, key, random: new SeededRandom(1) };
    const object = await encodeObject(blocks, format);
    expect(await decoded(object, format)).toEqual(blocks);
    const codes = new Set<string>();
    for (let bit = 0; bit < 8 * object.length; bit++) {
      const changed = Uint8Array.from(object, (byte, at) => (at === bit >> 3 ? byte ^ (1 << (bit & 7)) : byte));
      const decoding = decoded(changed, format);
      codes.add(await decoding.then(() => `bit ${bit} is ignored`).catch(({ code }) => code));
    }
    expect([...codes]).toEqual(['damaged']);
  },
);
