/** A line of text that is partly bold, such as a row with its nodes' names. */

export interface TextPart {
  readonly text: string;
  readonly isBold: boolean;
}

export type TextLine = readonly TextPart[];

export const toPlainLine = (text: string): TextLine =>
  text === '' ? [] : [{ text, isBold: false }];

/** Makes the names in a row's subject bold, but not the words between them. */
export const toSubjectLine = (subject: string): TextLine =>
  subject
    .split(/(^(?:node|server|client)s? |, | and )/i)
    .flatMap((text, at) => (subject === '' ? [] : { text, isBold: at % 2 === 0 }));

export const joinLine = (line: TextLine): string => line.map(({ text }) => text).join('');
