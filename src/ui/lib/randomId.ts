/**
 * Generates an ID that is long enough to be unique across devices. `crypto.randomUUID` is
 * unavailable over plain HTTP, which is how a class on a local network loads the page.
 */
export function generateRandomId(): string {
  return [...crypto.getRandomValues(new Uint8Array(8))]
    .map((byte) => byte.toString(36).padStart(2, '0'))
    .join('');
}

export const isRandomId = (text: string): boolean => /^([0-7][0-9a-z]){8}$/.test(text);
