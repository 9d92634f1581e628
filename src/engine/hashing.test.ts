/** Tests that message hashing follows the schema order and ignores absent optional fields. */
import { describe, expect, it } from 'vitest';
import { Sink } from '../lib/hash';
import { compileSchema, hashFields } from './hashing';
import type { Schema } from './protocol';

function hashOf(schema: Schema, message: object): string {
  const sink = new Sink();
  hashFields(sink, compileSchema(schema), message);
  return sink.digest();
}

it("hashes fields in schema order regardless of key order", () => {
  const schema: Schema = { term: 'int', round: { maybe: 'int' }, by: 'id', yes: 'bool' };
  const usual = hashOf(schema, { type: 'A', term: 3, by: 'n1', yes: true });
  expect(hashOf(schema, { yes: true, by: 'n1', term: 3, type: 'A' })).toBe(usual);
  expect(hashOf(schema, { term: 3, round: undefined, other: 1, by: 'n1', yes: true })).toBe(usual);
  expect(hashOf(schema, { yes: false, by: 'n1', term: 3 })).not.toBe(usual);
});

describe("an optional field", () => {
  const plain: Schema = { term: 'int' };
  const more: Schema = { term: 'int', round: { maybe: 'int' }, transfer: { maybe: 'bool' } };

  it("does not change the hash when absent", () => {
    expect(hashOf(more, { term: 3 })).toBe(hashOf(plain, { term: 3 }));
  });

  it("changes the hash when present, whatever its value", () => {
    const hashes = [{}, { round: 0 }, { round: 1 }, { round: null }, { transfer: true }].map(
      (rest) => hashOf(more, { term: 3, ...rest }),
    );
    expect(new Set(hashes).size).toBe(hashes.length);
  });
});
