/** Reads program files in the encodings that editors save. */
import { strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { decodeProgramFile } from './decodeProgramFile';

it('reads a program in Windows-1252, but refuses a binary file', () => {
  expect(decodeProgramFile(Uint8Array.of(0x2f, 0x2f, 0x93, 0xeb, 0x94))).toEqual({
    ok: true,
    value: '//“ë”',
  });
  expect(decodeProgramFile(Uint8Array.of(0x50, 0x4b, 3, 4, 0, 0, 0xff)).ok).toBe(false);
});

it.each([
  ['#!/usr/bin/python\r\n# coding: cp1250\r\n', [0x9d], 'ť'],
  ['# vim: fileencoding=iso8859_2\n', [0xbb], 'ť'],
  ['// coding=cp932\n', [0x95, 0x5c], '表'],
  ['# coding: unknown\n', [0xe9, 0x1a], 'é'],
])('follows the declaration in %j', (start, bytes, end) => {
  expect(decodeProgramFile(Uint8Array.of(...strToU8(start), ...bytes))).toEqual({
    ok: true,
    value: start + end,
  });
});
