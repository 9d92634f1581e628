/**
 * Decompresses raw deflate data with an output limit. Input is fed in small chunks and
 * decompression stops as soon as the limit is exceeded, so a decompression bomb cannot exhaust
 * memory.
 */
import { Inflate } from 'fflate';

/** Deflate expands data at most 1,032-fold, so one input chunk yields at most 66 KB. */
const CHUNK_BYTES = 64;

/**
 * The decompressed bytes, or an error: `tooLarge` if the limit is exceeded, `broken` if the data is
 * corrupted or truncated.
 */
export type InflateResult =
  | { readonly ok: true; readonly bytes: Uint8Array }
  | { readonly ok: false; readonly why: 'tooLarge' | 'broken'; readonly bytesSeen: number };

/** Decompresses raw deflate data into at most `bytesMax` bytes. Never throws on invalid input. */
export function inflateWithLimit(packed: Uint8Array, bytesMax: number): InflateResult {
  const pieces: Uint8Array[] = [];
  let total = 0;
  const stream = new Inflate((piece) => {
    total += piece.length;
    if (total <= bytesMax) pieces.push(piece);
  });
  try {
    for (let at = 0; at < packed.length; at += CHUNK_BYTES) {
      const end = Math.min(at + CHUNK_BYTES, packed.length);
      stream.push(packed.slice(at, end), end === packed.length);
      if (total > bytesMax) return { ok: false, why: 'tooLarge', bytesSeen: total };
    }
  } catch {
    // The deflate library throws various errors on corrupted data.
    return { ok: false, why: 'broken', bytesSeen: total };
  }
  if (packed.length === 0) return { ok: false, why: 'broken', bytesSeen: 0 };
  const bytes = new Uint8Array(total);
  let at = 0;
  for (const piece of pieces) {
    bytes.set(piece, at);
    at += piece.length;
  }
  return { ok: true, bytes };
}
