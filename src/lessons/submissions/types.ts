/** One link that a student handed in, or a student who handed in none. */
export interface Submission {
  /** Who the input says it is from; empty if the input does not say. */
  readonly note: string;
  /** `#s=...`, possibly damaged; empty if there is no link. */
  readonly fragment: string;
  /** The other cells of the table row by column name, or the address and subject of the email. */
  readonly columns?: { readonly [name: string]: string };
  /** The table column in which the link is missing. */
  readonly missingIn?: string;
}

export interface Submissions {
  readonly submissions: Submission[];
  /** Lines of text that could not be attributed to any submission. */
  readonly skippedLines: string[];
}

/** Work that pauses after each link and yields its fragment, so that the page stays responsive. */
export type Scan<T> = Generator<string, T>;

export type Rows = readonly (readonly string[])[];
