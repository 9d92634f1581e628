/** Options are labeled with letters, because many answers are themselves numbers or node IDs. */
export const getOptionLetter = (index: number): string => String.fromCharCode(65 + index);

/**
 * Returns the keys that choose an option: its letter and its position. If options are numbers, a digit
 * means that number instead. F is left to Present, because a first answer cannot be taken back.
 */
export function listOptionKeys(texts: readonly string[], index: number): readonly string[] {
  const digit = texts.some((text) => /^\d+$/.test(text)) ? texts[index] : String(index + 1);
  return [getOptionLetter(index), digit ?? ''].filter((key, at) =>
    at === 0 ? key !== 'F' : /^\d$/.test(key),
  );
}
