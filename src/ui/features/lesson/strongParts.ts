/** Splits a text at `**bold**` markers. Unmatched markers stay as literal text. */
export interface Part {
  readonly text: string;
  readonly strong: boolean;
}

export function strongParts(text: string): readonly Part[] {
  return text
    .split(/\*\*(?=\S)(.+?)(?<=\S)\*\*/s)
    .map((part, index) => ({ text: part, strong: index % 2 === 1 }))
    .filter((part) => part.text !== '');
}
