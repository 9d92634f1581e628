/**
 * The `picture` and `events` subcommands: export a run for slides, papers and other programs. The
 * same run always gives identical bytes.
 */
import type { Format, Range } from '../export/events';
import { FORMATS, eventLines, usualRange } from '../export/events';
import { formatNarratedLog } from '../export/narratedLog';
import { stripControls } from './text';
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
import { numberOption, parseChoice } from './args';
import type { ExitCode } from './exit';
import { EXIT, Ended, usage } from './exit';
import type { Io } from './io';
import { compareWithLink } from './reproduced';
import { withOptions } from './run';
import { openSource } from './source';
import { writeLines } from './written';

type Options = Args['options'];

/**
 * Converts a time option to microseconds, or returns null if it is absent. The time must be within
 * the run.
 */
function instantOption(name: string, options: Options, { frontier }: Session): number | null {
  const text = options[name];
  if (text === undefined) return null;
  const us = Math.round(numberOption(name, text, 0, TIME_MS_MAX) * 1000);
  if (us <= frontier.us) return us;
  throw usage(
    `--${name} ${text} is after the end of the run (${frontier.us / 1000} ms). Use --until to extend the run.`,
  );
}

/**
 * Seeks to `--at`. Without it, seeks to the position saved in the link or scenario, then to the
 * highlight, and otherwise stays at the end.
 */
function lookAt(session: Session, { at, scenario }: Loaded, options: Options): void {
  const us = instantOption('at', options, session);
  if (us !== null) return session.seekUs(us);
  const point = pointEvent(session);
  const event = at?.event ?? scenario.view?.at ?? (point < 0 ? undefined : point + 1);
  if (event !== undefined) session.seekEvent(Math.min(event, session.trace.length));
}

interface Opened {
  readonly session: Session;
  /** Signals nondeterminism if the share link's run was not reproduced. */
  readonly code: ExitCode;
}

/** Runs the scenario to its end and moves the playhead to the position to export. */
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
    throw new Ended(EXIT.crash, [`Internal error at ${us / 1000} ms: ${detail}`]);
  }
  const isSame = options['seed'] !== undefined || compareWithLink(loaded, io);
  return { session, code: isSame ? EXIT.fine : EXIT.nondeterminism };
}

/** The range from `--from` to `--to`. A missing bound comes from `fallback`, by default the election at the playhead. */
function rangeOf(session: Session, options: Options, fallback = usualRange(session)): Range {
  const { fromUs: usualFrom, toUs: usualTo } = fallback;
  const usual = { fromUs: usualFrom, toUs: Math.min(usualTo, session.frontier.us) };
  const from = instantOption('from', options, session);
  const to = instantOption('to', options, session);
  const fromUs = from ?? Math.min(usual.fromUs, to ?? Infinity);
  const toUs = to ?? (from === null || from < usual.toUs ? usual.toUs : session.frontier.us);
  if (fromUs < toUs) return { fromUs, toUs };
  throw usage(`--from (${fromUs / 1000} ms) must be earlier than --to (${toUs / 1000} ms).`);
}

/** Rejects output formats other than SVG, and explains how to convert the file. */
function refusePixels(out: string): void {
  if (!/\.(png|jpe?g|gif|webp|webm|mp4|pdf)$/i.test(out)) return;
  const svg = out.replace(/\.\w+$/, '.svg');
  throw usage(
    `Cannot write ${out}: the CLI exports only SVG. Use --out ${svg} and convert the file, for example with 'rsvg-convert ${svg} -o ${out}', or export the image from the web app.`,
  );
}

/** `picture FILE-or-LINK`: writes a standalone SVG to `--out` or stdout. */
export async function picture(args: Args, io: Io): Promise<ExitCode> {
  const { options, flags } = args;
  const { out } = options;
  const subject = parseChoice('what', options['what'] ?? 'stage', SUBJECTS);
  const look = parseChoice('theme', options['theme'] ?? 'paper', ['paper', 'night']);
  if (out !== undefined) refusePixels(out);
  const { session, code } = await openRun(args, io);
  const { fromUs, toUs } = rangeOf(session, options);
  const { view } = session.scenario;
  const svg = pictureOf(session, {
    subject,
    look,
    transparent: flags.has('transparent'),
    wide: flags.has('wide'),
    stage: { messages: view?.messages ?? 'focus', positions: view?.seats ?? {} },
    window: { fromUs, spanUs: toUs - fromUs },
  });
  if (out === undefined) io.out(svg);
  else await writeLines(out, [svg.trimEnd()], io, { replacesStdout: true });
  return code;
}

/** Uses `--format`, or else infers the format from the extension of `--out`. */
function formatOf(options: Options): Format | 'text' {
  const all = Object.keys(FORMATS) as readonly Format[];
  const named = all.find((format) => options['out']?.endsWith(`.${FORMATS[format]}`));
  return parseChoice('format', options['format'] ?? named ?? 'mermaid', [...all, 'text']);
}

/** Covers the entire run unless the options select a part of it. */
function narrate(session: Session, { options, flags }: Args): readonly string[] {
  const entireRun = { fromUs: 0, toUs: session.frontier.us };
  const isEntireRun = ['at', 'from', 'to'].every((name) => options[name] === undefined);
  const fallback = options['at'] === undefined ? entireRun : usualRange(session);
  const range = isEntireRun ? entireRun : rangeOf(session, options, fallback);
  return formatNarratedLog(session, range, flags.has('all')).map(stripControls);
}

/** `events FILE-or-LINK`: writes the events of a time range as text to `--out` or stdout. */
export async function events(args: Args, io: Io): Promise<ExitCode> {
  const { options, flags } = args;
  const format = formatOf(options);
  const { session, code } = await openRun(args, io);
  const lines =
    format === 'text'
      ? narrate(session, args)
      : eventLines(session, { format, range: rangeOf(session, options), all: flags.has('all') });
  const text = `${lines.join('\n')}\n`;
  if (format === 'mermaid' && text.length > MERMAID_MAX) {
    io.say(
      `Note: This diagram has ${text.length} characters, but Mermaid renders at most ${MERMAID_MAX}. Use --from and --to to select a shorter time range.`,
    );
  }
  if (options['out'] === undefined) io.out(text);
  else await writeLines(options['out'], lines, io, { replacesStdout: true });
  return code;
}
