/** Prints the result of a subcommand as JSON, as a readable summary, or both. */
import type { Args } from './args';
import type { Io } from './io';
import { getWidth, stripControls } from './text';

export interface Output {
  /** The value to print, or a function that prints it. */
  readonly json: object | (() => void);
  readonly summarize: (width: number) => readonly string[];
  /** Lines that must not be missed. They end the summary, and go to stderr when there is no summary. */
  readonly findings?: readonly string[];
}

export function isSummaryShown({ options }: Args, io: Io): boolean {
  return options['format'] === 'text' || io.terminal !== undefined;
}

export function printOutput(args: Args, io: Io, { json, summarize, findings = [] }: Output): void {
  const isText = args.options['format'] === 'text';
  if (!isText) {
    if (typeof json === 'function') json();
    else io.out(`${JSON.stringify(json, null, 2)}\n`);
  }
  const summary = isSummaryShown(args, io) ? summarize(getWidth(io)) : [];
  const gap = summary.length > 0 && findings.length > 0 ? [''] : [];
  const lines = [...summary, ...gap, ...findings].map(stripControls);
  if (isText) return io.out(`${lines.join('\n')}\n`);
  if (summary.length > 0) io.say('');
  for (const line of lines) io.say(line);
}
