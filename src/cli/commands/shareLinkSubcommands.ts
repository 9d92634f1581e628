/** The `link` and `open` subcommands: convert a scenario to a share link and back, without loss. */
import { encodeShareLink } from '../../scenario/links/shareLink';
import {
  getCurrentVersions,
  addVersionsToScenario,
} from '../../scenario/versions/simulatorVersions';
import { createShortLink } from '../createShortLink';
import type { CliArgs } from '../options/optionParsing';
import type { ExitCode } from '../exitCodesAndErrors';
import type { CliIo } from '../stdioAndFileAccess';
import { printSubcommandOutput } from '../output/printOutput';
import { formatScenarioSummary } from '../output/formatRunSummaries';
import {
  EXIT_CODES,
  formatValidationProblem,
  createInvalidInputError,
  createUsageError,
} from '../exitCodesAndErrors';
import { verifyLinkReproducesRun } from '../verifyLinkReproducesRun';
import { loadScenarioInput } from '../input/loadInput';
import { LINK_REACH_TEXTS, getLinkReach } from '../../scenario/links/linkReach';

/** Validates the `--base` URL and removes its fragment. Prints a note if students cannot open it. */
export function parseBaseUrl(text: string | undefined, io: CliIo): string {
  if (text === undefined) return '';
  if (!URL.canParse(text))
    throw createUsageError(
      `--base must be an absolute URL, such as https://example.org/conclave/, not '${text}'.`,
    );
  const url = new URL(text);
  const reach = getLinkReach(url);
  if (reach !== 'anyone')
    io.log(`Note: ${LINK_REACH_TEXTS[reach]} For students, set --base to your course site's URL.`);
  url.hash = '';
  return url.href;
}

async function createShareLink(source: string, args: CliArgs, io: CliIo): Promise<string> {
  const { scenario, algorithm } = await loadScenarioInput(source, io, args.options);
  const encoded = encodeShareLink({ scenario, made: getCurrentVersions(algorithm) });
  if (!encoded.ok)
    throw createInvalidInputError('The scenario', encoded.problems, 'converted to a share link');
  for (const note of encoded.notes ?? []) io.log(`Note: ${formatValidationProblem(note)}`);
  return encoded.value;
}

/**
 * `link FILE [--base URL]`: prints `{"link": "#s=..."}`. The base URL, if given, precedes the
 * fragment.
 */
export async function runCreateLinkCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const { given, options } = args;
  const [source = ''] = given;
  const base = parseBaseUrl(options['base'], io);
  const url = base + ((await createShortLink(source)) ?? (await createShareLink(source, args, io)));
  printSubcommandOutput(args, io, { json: { link: url }, summarize: () => [url] });
  return EXIT_CODES.fine;
}

/**
 * `open LINK`: prints the link's scenario and versions as a file, and reports whether its run is
 * reproduced.
 */
export async function runDecodeLinkCommand(args: CliArgs, io: CliIo): Promise<ExitCode> {
  const [source = ''] = args.given;
  const loaded = await loadScenarioInput(source, io, args.options);
  const { scenario } = loaded.saved ?? loaded;
  const file = addVersionsToScenario(scenario, loaded.made ?? getCurrentVersions(loaded.algorithm));
  printSubcommandOutput(args, io, {
    json: file,
    summarize: (width) => formatScenarioSummary(scenario, width),
  });
  return verifyLinkReproducesRun(loaded, io) ? EXIT_CODES.fine : EXIT_CODES.nondeterminism;
}
