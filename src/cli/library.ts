/**
 * What `import { run } from 'conclave'` gives: one run of a scenario as a value, without a command around it.
 */
import type { Problem, Scenario } from '../scenario/types';
import type { Summary } from '../session/summary';
import { loadProperties } from '../properties/registry';
import { loadDocument, loadLink, loadText, looksLikeLink } from '../scenario/load';
import { validate } from '../scenario/schema';
import { runToEnd } from '../session/runToEnd';
import { summarise } from '../session/summary';
import { problemLine } from './exit';
import type { TraceEvent } from '../session/traceEvents';
import { eventsOf } from '../session/traceEvents';

export type { Problem, Scenario, Summary, TraceEvent };

export interface RunOptions {
  /** Instead of the scenario's own. */
  readonly seed?: string;
  /** Where the run ends, in virtual milliseconds; default: as the scenario says, else 10,000. */
  readonly untilMs?: number;
  /** Is told every event of the run, in order. */
  readonly onEvent?: (event: TraceEvent) => void;
}

/** What was given is no scenario; `problems` says what is wrong where. */
export class Refused extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super(['The scenario is invalid:', ...problems.map(problemLine)].join('\n'));
    this.name = 'Refused';
  }
}

function open(source: Scenario | string): ReturnType<typeof loadText> {
  if (typeof source !== 'string') return loadDocument(source, 'file');
  return looksLikeLink(source) ? loadLink(source) : loadText(source);
}

/**
 * Makes one run to its end: equal scenarios give the same `traceHash` everywhere.
 * @param source a scenario, its JSON, or a link
 * @returns what `conclave run` prints. Rejects with `Refused` where the source or an option is not valid
 */
export async function run(
  source: Scenario | string,
  { seed, untilMs, onEvent }: RunOptions = {},
): Promise<Summary> {
  const loaded = await open(source);
  if (!loaded.ok) throw new Refused(loaded.problems);
  const { scenario, algorithm } = loaded.value;
  const asked = {
    ...scenario,
    ...(seed !== undefined && { seed }),
    ...(untilMs !== undefined && { untilMs }),
  };
  const checked = validate(asked, algorithm, 'link');
  if (!checked.ok) throw new Refused(checked.problems);
  await loadProperties(algorithm.id, algorithm.workload?.id);
  const session = runToEnd(checked.value, algorithm);
  if (onEvent !== undefined) for (const event of eventsOf(session)) onEvent(event);
  return summarise(session);
}
