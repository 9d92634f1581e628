/**
 * `picture` and `events`: what is taken along from a run, for slides, papers and other programs. The same run gives the same
 * bytes.
 */
import type { Format, Range } from '../export/events';
import { FORMATS, eventLines, usualRange } from '../export/events';
import { SUBJECTS, pictureOf } from '../export/picture';
import { MERMAID_MAX } from '../export/sequence';
import { tellPoints } from '../narration/point';
import { loadProperties } from '../properties/registry';
import { TIME_MS_MAX } from '../scenario/limits';
import type { Loaded } from '../scenario/load';
import { pointEvent } from '../session/point';
import { runToEnd } from '../session/runToEnd';
import type { Session } from '../session/types';
import type { Args } from './args';
import { numberOption } from './args';
import type { ExitCode } from './exit';
import { EXIT, Ended, usage } from './exit';
import type { Io } from './io';
import { compareWithLink } from './reproduced';
import { withOptions } from './run';
import { openSource } from './source';
import { writeLines } from './written';

type Options = Args['options'];

/** An instant given as an option, us; absent: null. It must lie in the run. */
function instantOption(name: string, options: Options, { frontier }: Session): number | null {
  const text = options[name];
  if (text === undefined) return null;
  const us = Math.round(numberOption(name, text, 0, TIME_MS_MAX) * 1000);
  if (us <= frontier.us) return us;
  throw usage(
    `--${name} ${text} is after the end of the run, which is at ${frontier.us / 1000} ms. --until makes the run longer.`,
  );
}

/** One of several words given as an option. */
function wordOption<T extends string>(
  name: string,
  options: Options,
  words: readonly T[],
  usual: T,
): T {
  const given = options[name] ?? usual;
  const found = words.find((word) => word === given);
  if (found !== undefined) return found;
  const others = words.slice(0, -1).join(', ');
  throw usage(`--${name} must be ${others} or ${words.at(-1)}, not ${given}.`);
}

/** Where the run is looked at if nobody says: where its link was copied, its scenario's point, its end. */
function lookAt(session: Session, { at, scenario }: Loaded, options: Options): void {
  const us = instantOption('at', options, session);
  if (us !== null) return session.seekUs(us);
  const point = pointEvent(session);
  const event = at?.event ?? scenario.view?.at ?? (point < 0 ? undefined : point + 1);
  if (event !== undefined) session.seekEvent(Math.min(event, session.trace.length));
}

interface Opened {
  readonly session: Session;
  /** Its link's run is the same here. */
  readonly code: ExitCode;
}

/** The whole run, its playhead where it is looked at. */
async function openRun({ given, options }: Args, io: Io): Promise<Opened> {
  const [source = ''] = given;
  const loaded = await openSource(source, io);
  const scenario = withOptions(loaded, options);
  await loadProperties(loaded.algorithm.id, loaded.algorithm.workload?.id);
  tellPoints(pointEvent);
  const session = runToEnd(scenario, loaded.algorithm);
  lookAt(session, loaded, options);
  if (session.ended?.reason === 'error') {
    const { us, detail } = session.ended;
    throw new Ended(EXIT.crash, [`The simulator failed at ${us / 1000} ms: ${detail}`]);
  }
  const isSame = options['seed'] !== undefined || compareWithLink(loaded, io);
  return { session, code: isSame ? EXIT.fine : EXIT.nondeterminism };
}

/** From `--from` to `--to`; what is not given is as the election at the playhead needs it. */
function rangeOf(session: Session, options: Options): Range {
  const { fromUs: usualFrom, toUs: usualTo } = usualRange(session);
  const usual = { fromUs: usualFrom, toUs: Math.min(usualTo, session.frontier.us) };
  const from = instantOption('from', options, session);
  const to = instantOption('to', options, session);
  const fromUs = from ?? Math.min(usual.fromUs, to ?? Infinity);
  const toUs = to ?? (from === null || from < usual.toUs ? usual.toUs : session.frontier.us);
  if (fromUs < toUs) return { fromUs, toUs };
  throw usage(`--from must be before --to: ${fromUs / 1000} ms is not before ${toUs / 1000} ms.`);
}

/** Pictures that are made of px, and what to do for one. */
function refusePixels(out: string): void {
  if (!/\.(png|jpe?g|gif|webp|webm|mp4|pdf)$/i.test(out)) return;
  const svg = out.replace(/\.\w+$/, '.svg');
  throw usage(
    `The command writes SVG, not ${out}. Write --out ${svg} and convert it, for example by rsvg-convert ${svg} -o ${out}, or save it from the page: Share, then "For slides and papers".`,
  );
}

/** `picture FILE-or-LINK`: an SVG that stands alone, to `--out` or stdout. */
export async function picture(args: Args, io: Io): Promise<ExitCode> {
  const { options, flags } = args;
  const { out } = options;
  const subject = wordOption('what', options, SUBJECTS, 'stage');
  const look = wordOption('theme', options, ['paper', 'night'], 'paper');
  if (out !== undefined) refusePixels(out);
  const { session, code } = await openRun(args, io);
  const { fromUs, toUs } = rangeOf(session, options);
  const { view } = session.scenario;
  const svg = pictureOf(session, {
    ...{ subject, look, transparent: flags.has('transparent'), wide: flags.has('wide') },
    stage: { messages: view?.messages ?? 'focus', positions: view?.seats ?? {} },
    window: { fromUs, spanUs: toUs - fromUs },
  });
  if (out === undefined) io.out(svg);
  else await writeLines(out, [svg.trimEnd()], io, { replacesStdout: true });
  return code;
}

/** The format that is asked for, or that the name of the file says. */
function formatOf(options: Options): Format {
  const all = Object.keys(FORMATS) as readonly Format[];
  const named = all.find((format) => options['out']?.endsWith(`.${FORMATS[format]}`));
  return wordOption('format', options, all, named ?? 'mermaid');
}

/** `events FILE-or-LINK`: the events of a stretch of the run as text, to `--out` or stdout. */
export async function events(args: Args, io: Io): Promise<ExitCode> {
  const { options, flags } = args;
  const format = formatOf(options);
  const { session, code } = await openRun(args, io);
  const range = rangeOf(session, options);
  const lines = eventLines(session, { format, range, all: flags.has('all') });
  const text = `${lines.join('\n')}\n`;
  if (format === 'mermaid' && text.length > MERMAID_MAX) {
    io.say(
      `Note: Mermaid draws up to ${MERMAID_MAX} characters, and this diagram has ${text.length}. Choose a shorter part by --from and --to.`,
    );
  }
  if (options['out'] === undefined) io.out(text);
  else await writeLines(options['out'], lines, io, { replacesStdout: true });
  return code;
}
