/** Prints the result of a subcommand as JSON, as a readable summary, or both. */
import { shortenNumberedNodes } from '../../scenario/shortenNumberedNodes';
import type { CliArgs } from '../options/optionParsing';
import type { CliIo } from '../stdioAndFileAccess';
import { getTerminalOutputWidth, stripControlCharacters } from './terminalFormatting';

export interface SubcommandOutput {
  /** The value to print, or a function that prints it. */
  readonly json: object | (() => void);
  readonly summarize: (width: number) => readonly string[];
  /**
   * Important messages. They are printed at the end of the text summary, or on stderr if there is
   * no summary.
   */
  readonly findings?: readonly string[];
}

export function shouldPrintTextSummary({ options }: CliArgs, io: CliIo): boolean {
  return options['format'] === 'text' || io.terminal !== undefined;
}

export function printSubcommandOutput(
  args: CliArgs,
  io: CliIo,
  { json, summarize, findings = [] }: SubcommandOutput,
): void {
  const isText = args.options['format'] === 'text';
  if (!isText) {
    if (typeof json === 'function') json();
    else io.out(`${JSON.stringify(json, shortenNumberedNodes, 2)}\n`);
  }
  const summary = shouldPrintTextSummary(args, io) ? summarize(getTerminalOutputWidth(io)) : [];
  const gap = summary.length > 0 && findings.length > 0 ? [''] : [];
  const lines = [...summary, ...gap, ...findings].map(stripControlCharacters);
  if (isText) return io.out(`${lines.join('\n')}\n`);
  if (summary.length > 0) io.log('');
  for (const line of lines) io.log(line);
}
