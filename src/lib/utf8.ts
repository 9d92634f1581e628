/** UTF-8 encoding, and strict decoding that reports the offset of the first invalid byte. */

// Available in browsers and in Node, but this module is compiled without the types of either.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  label: 'utf-8',
  options: { ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD. */
export function toUtf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** The decoded text, or the offset of the first invalid sequence. */
export type Utf8DecodeResult =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly at: number };

/** Decodes UTF-8 strictly, keeping a byte order mark as part of the text. */
export function fromUtf8(bytes: Uint8Array): Utf8DecodeResult {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  if (!text.includes('\ufffd')) return { ok: true, text };
  // A fatal decoder would not report where it failed. The lenient decoder writes U+FFFD there, so
  // re-encoding the text reveals the first invalid byte.
  const encoded = toUtf8(text);
  const mismatch = encoded.findIndex((byte, index) => byte !== bytes[index]);
  if (mismatch < 0) return { ok: true, text };
  return { ok: false, at: encoded.lastIndexOf(0xef, mismatch) };
}
