/** Splits a text at `**strong**`. A pair that is not closed stays as it is written. */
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
