/** The `run` subcommand: runs a scenario or share link to its end and prints the summary. */
import type { Scenario } from '../scenario/types';
import type { Loaded } from '../scenario/load';
import type { Summary } from '../session/summary';
import type { Session } from '../session/types';
import { loadProperties } from '../properties/registry';
import { LABEL_POINTS_MAX, TIME_MS_MAX, TIME_MS_MIN } from '../scenario/limits';
import { validate } from '../scenario/schema';
import { GUARD_TEXT, isGuardReason } from '../session/runEnd';
import { runToEnd } from '../session/runToEnd';
import { exitCodeOf, summarise } from '../session/summary';
import { eventsOf } from '../session/traceEvents';
import type { Args } from './args';
import type { ExitCode } from './exit';
import type { Io } from './io';
import { printOutput } from './output';
import { summarizeRun } from './summaries';
import { numberOption } from './args';
import { EXIT, usage } from './exit';
import { compareWithLink } from './reproduced';
import { openSource } from './source';
import { writeLines } from './written';

/** Applies `--seed` and `--until` to the scenario. */
export function withOptions({ scenario, algorithm }: Loaded, options: Args['options']): Scenario {
  const { seed, until } = options;
  const changed = {
    ...scenario,
    ...(seed !== undefined && { seed }),
    ...(until !== undefined && {
      untilMs: numberOption('until', until, TIME_MS_MIN, TIME_MS_MAX),
    }),
  };
  const checked = validate(changed, algorithm, 'link');
  if (checked.ok) return checked.value;
  throw usage(`--seed must be plain text of at most ${LABEL_POINTS_MAX} characters.`);
}

function formatFindings(summary: Summary, { deviations, ended }: Session): string[] {
  const lines = deviations
    .filter(({ isRoutine }) => !isRoutine)
    .map(
      ({ us, text }) =>
        `Note: After ${us / 1000} ms, the real system may behave differently. ${text}`,
    );
  if (ended?.reason === 'error')
    lines.push(`Internal error at ${ended.us / 1000} ms: ${ended.detail}`);
  for (const { id, verdict, why } of summary.properties) {
    if (verdict === 'bug' || verdict === 'stalled')
      lines.push(`Property ${id} was violated: ${why}`);
  }
  if (ended !== null && isGuardReason(ended.reason)) {
    lines.push(
      `The run stopped at ${ended.us / 1000} ms because it reached the limit of ${GUARD_TEXT[ended.reason]}.`,
    );
  }
  return lines;
}

function* traceLines(session: Session): Generator<string> {
  for (const event of eventsOf(session)) yield JSON.stringify(event);
}

/** `run FILE-or-LINK [--seed S] [--until MS] [--trace OUT.ndjson]`: prints the summary. */
export async function run(args: Args, io: Io): Promise<ExitCode> {
  const { given, options } = args;
  const [source = ''] = given;
  const loaded = await openSource(source, io);
  const scenario = withOptions(loaded, options);
  await loadProperties(loaded.algorithm.id, loaded.algorithm.workload?.id);
  const session = runToEnd(scenario, loaded.algorithm);
  if (options['trace'] !== undefined) await writeLines(options['trace'], traceLines(session), io);
  const isSame = options['seed'] !== undefined || compareWithLink(loaded, io);
  const summary = summarise(session);
  printOutput(args, io, {
    json: summary,
    summarize: (width) => summarizeRun(summary, width),
    findings: formatFindings(summary, session),
  });
  const code = exitCodeOf(summary);
  return isSame || code === EXIT.crash ? code : EXIT.nondeterminism;
}
