/**
 * Tests that every supported encoding decodes to the same text, and that other files are rejected
 * with a reason.
 */
import { describe, expect, it } from 'vitest';
import { decodeTextFile } from './decodeTextFile';

const TEXT = '{"name": "É 🗳"}\n';
const toCodeUnits = (text: string): readonly number[] =>
  text.split('').map((one) => one.charCodeAt(0));
const toLittleEndian = (text: string): number[] =>
  toCodeUnits(text).flatMap((unit) => [unit & 255, unit >> 8]);
const toBigEndian = (text: string): number[] =>
  toCodeUnits(text).flatMap((unit) => [unit >> 8, unit & 255]);

describe('decodeTextFile', () => {
  it.each([
    ['UTF-8', [...new TextEncoder().encode(TEXT)]],
    ['UTF-8 with a mark', [...new TextEncoder().encode(`\ufeff${TEXT}`)]],
    ['UTF-16 of Windows', toLittleEndian(`\ufeff${TEXT}`)],
    ['UTF-16 the other way round', toBigEndian(`\ufeff${TEXT}`)],
    ['UTF-16 without a mark', toLittleEndian(TEXT)],
  ])('decodes %s', (_, bytes) => {
    expect(decodeTextFile(Uint8Array.from(bytes))).toEqual({ ok: true, value: TEXT });
  });

  it('decodes long and empty files', () => {
    const long = TEXT.repeat(3000);
    expect(decodeTextFile(Uint8Array.from(toLittleEndian(`\ufeff${long}`)))).toEqual({
      ok: true,
      value: long,
    });
    expect(decodeTextFile(new Uint8Array())).toEqual({ ok: true, value: '' });
  });

  it('rejects a legacy code page and reports the line of the invalid byte', () => {
    const latin = Uint8Array.from(toCodeUnits('{\n"name": "É"}'));
    expect(decodeTextFile(latin)).toEqual({
      ok: false,
      problems: [
        {
          path: 'line 2',
          problem: 'The file is not valid UTF-8 (byte 0xC9). It may use a legacy encoding.',
          hint: 'Save the file as UTF-8 plain text.',
        },
      ],
    });
  });

  it('rejects a binary file', () => {
    const picture = Uint8Array.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0, 0, 0x0d]);
    expect(decodeTextFile(picture)).toMatchObject({
      problems: [{ problem: 'This is not a text file.' }],
    });
  });
});
