/**
 * `link` and `open`: a scenario to a link and back. What comes back is the scenario that went in.
 */
import { encodeLink } from '../scenario/link';
import { versionsNow, withVersions } from '../scenario/versions';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { EXIT, problemLine, refused, usage } from './exit';
import { compareWithLink } from './reproduced';
import { openSource } from './source';

/** An address without the fragment it may have. */
export function baseOf(text: string): string {
  if (!URL.canParse(text)) throw usage(`--base must be a whole address, not ${text}.`);
  const url = new URL(text);
  url.hash = '';
  return url.href;
}

/** `link FILE [--base URL]`: prints `{"link": "#s=..."}`, with the address before it if one is given. */
export async function link({ given, options }: Args, io: Io): Promise<ExitCode> {
  const [source = ''] = given;
  const base = options['base'] === undefined ? '' : baseOf(options['base']);
  const { scenario, algorithm } = await openSource(source, io);
  const encoded = encodeLink({ scenario, made: versionsNow(algorithm) });
  if (!encoded.ok) throw refused('The scenario', encoded.problems, 'made a link');
  for (const note of encoded.notes ?? []) io.say(`Note: ${problemLine(note)}`);
  io.out(`${JSON.stringify({ link: base + encoded.value }, null, 2)}\n`);
  return EXIT.fine;
}

/** `open LINK`: prints its scenario as a file, with the link's versions; says whether its run comes out the same here. */
export async function open({ given }: Args, io: Io): Promise<ExitCode> {
  const [source = ''] = given;
  const loaded = await openSource(source, io);
  const file = withVersions(loaded.scenario, loaded.made ?? versionsNow(loaded.algorithm));
  io.out(`${JSON.stringify(file, null, 2)}\n`);
  return compareWithLink(loaded, io) ? EXIT.fine : EXIT.nondeterminism;
}
