/** Tests that message hashing follows the schema order and ignores absent optional fields. */
import { describe, expect, it } from 'vitest';
import { RollingHash } from '../../lib/rollingHash';
import { compileMessageSchema, hashMessageFields } from './messageHashing';
import type { MessageSchema } from '../protocol';

function hashMessage(schema: MessageSchema, message: object): string {
  const hasher = new RollingHash();
  hashMessageFields(hasher, compileMessageSchema(schema), message);
  return hasher.digest();
}

it('hashes fields in schema order regardless of key order', () => {
  const schema: MessageSchema = { term: 'int', round: { maybe: 'int' }, by: 'id', yes: 'bool' };
  const expected = hashMessage(schema, { type: 'A', term: 3, by: 'n1', yes: true });
  expect(hashMessage(schema, { yes: true, by: 'n1', term: 3, type: 'A' })).toBe(expected);
  expect(hashMessage(schema, { term: 3, round: undefined, other: 1, by: 'n1', yes: true })).toBe(
    expected,
  );
  expect(hashMessage(schema, { yes: false, by: 'n1', term: 3 })).not.toBe(expected);
});

describe('an optional field', () => {
  const plain: MessageSchema = { term: 'int' };
  const withOptional: MessageSchema = {
    term: 'int',
    round: { maybe: 'int' },
    transfer: { maybe: 'bool' },
  };

  it('does not change the hash when absent', () => {
    expect(hashMessage(withOptional, { term: 3 })).toBe(hashMessage(plain, { term: 3 }));
  });

  it('changes the hash when present, whatever its value', () => {
    const hashes = [{}, { round: 0 }, { round: 1 }, { round: null }, { transfer: true }].map(
      (rest) => hashMessage(withOptional, { term: 3, ...rest }),
    );
    expect(new Set(hashes).size).toBe(hashes.length);
  });
});
