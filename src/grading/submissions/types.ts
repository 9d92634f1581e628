/** One link submitted by a student, or a student who submitted no link. */
export interface StudentSubmission {
  /** The student name found in the input. Empty if there is none. */
  readonly note: string;
  /** The `#s=...` or `#h=...` URL fragment, possibly corrupted. Empty if there is no link. */
  readonly fragment: string;
  /** The other cells of the table row by column name, or the address and subject of the email. */
  readonly columns?: { readonly [name: string]: string };
  /** The table column in which the link is missing. */
  readonly missingIn?: string;
}

export interface ParsedSubmissions {
  readonly submissions: StudentSubmission[];
  /** Lines of text that could not be attributed to any submission. */
  readonly skippedLines: string[];
}

/**
 * A generator that pauses after each link and yields its fragment, so that the UI stays responsive.
 */
export type LinkScanGenerator<T> = Generator<string, T>;

export type TableRows = readonly (readonly string[])[];
