/** The `link` and `open` subcommands: convert a scenario to a share link and back, without loss. */
import { encodeLink } from '../scenario/link';
import { versionsNow, withVersions } from '../scenario/versions';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { summarizeScenario } from './summaries';
import { EXIT, problemLine, refused, usage } from './exit';
import { compareWithLink } from './reproduced';
import { openSource } from './source';

/** Validates the `--base` URL and removes its fragment. */
export function baseOf(text: string): string {
  if (!URL.canParse(text))
    throw usage(
      `--base must be an absolute URL, such as https://example.org/conclave/, not '${text}'.`,
    );
  const url = new URL(text);
  url.hash = '';
  return url.href;
}

/**
 * `link FILE [--base URL]`: prints `{"link": "#s=..."}`. The base URL, if given, precedes the
 * fragment.
 */
export async function link(args: Args, io: Io): Promise<ExitCode> {
  const { given, options } = args;
  const [source = ''] = given;
  const base = options['base'] === undefined ? '' : baseOf(options['base']);
  const { scenario, algorithm } = await openSource(source, io);
  const encoded = encodeLink({ scenario, made: versionsNow(algorithm) });
  if (!encoded.ok) throw refused('The scenario', encoded.problems, 'converted to a share link');
  for (const note of encoded.notes ?? []) io.say(`Note: ${problemLine(note)}`);
  const url = base + encoded.value;
  printOutput(args, io, { json: { link: url }, summarize: () => [url] });
  return EXIT.fine;
}

/**
 * `open LINK`: prints the link's scenario and versions as a file, and reports whether its run is
 * reproduced.
 */
export async function open(args: Args, io: Io): Promise<ExitCode> {
  const [source = ''] = args.given;
  const loaded = await openSource(source, io);
  const { scenario } = loaded.saved ?? loaded;
  const file = withVersions(scenario, loaded.made ?? versionsNow(loaded.algorithm));
  printOutput(args, io, {
    json: file,
    summarize: (width) => summarizeScenario(scenario, width),
  });
  return compareWithLink(loaded, io) ? EXIT.fine : EXIT.nondeterminism;
}
