/**
 * A name so long that two devices never draw the same. Not `randomUUID`: a page at a plain network address, as a class
 * opens it, has none.
 */
export function newKey(): string {
  return [...crypto.getRandomValues(new Uint8Array(8))]
    .map((byte) => byte.toString(36).padStart(2, '0'))
    .join('');
}
