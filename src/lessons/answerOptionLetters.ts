/** Options are labeled with letters, because many answers are themselves numbers or node IDs. */
export const getOptionLetter = (index: number): string => String.fromCharCode(65 + index);

/**
 * Returns the index of the option that a letter or digit key chooses, or -1 for any other key. F is
 * left to Present, because a first answer cannot be taken back.
 */
export function getOptionIndexForKey(key: string): number {
  if (/^[1-8]$/.test(key)) return Number(key) - 1;
  return /^[a-egh]$/i.test(key) ? key.toUpperCase().charCodeAt(0) - 65 : -1;
}
