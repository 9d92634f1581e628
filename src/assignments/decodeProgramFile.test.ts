/** Reads program files in the encodings that editors save. */
import { expect, it } from 'vitest';
import { decodeProgramFile } from './decodeProgramFile';

it('reads a program in Windows-1252, but refuses a binary file', () => {
  expect(decodeProgramFile(Uint8Array.of(0x2f, 0x2f, 0x93, 0xeb, 0x94))).toEqual({
    ok: true,
    value: '//“ë”',
  });
  expect(decodeProgramFile(Uint8Array.of(0x50, 0x4b, 3, 4, 0, 0, 0xff)).ok).toBe(false);
});
