/**
 * Named metrics of a run at any playhead position, both built-in and workload-specific. Over a time
 * range, a counter reports its increase and a gauge reports its final value.
 */
import type { Micros } from '../engine/protocol';
import { leaderlessSpans, sharedUs } from './leaderless';
import { splitAuthorityUs, splitBrainUs } from './summary';
import type { Playhead, RunView, TraceView } from './types';

/** The run data needed to compute metrics. */
export type Counted = Pick<
  RunView,
  | 'algorithm'
  | 'facts'
  | 'reigns'
  | 'elections'
  | 'selfBeliefs'
  | 'trace'
  | 'world'
  | 'step'
  | 'revision'
>;

interface RunFigure {
  /** A user-facing description of the metric. */
  readonly words: string;
  /** The text that follows a value, as in `20 messages` or `500 ms without a leader`. */
  readonly amount: string;
  /** Computes the metric from the start of the run to the given position. */
  readonly at: (run: Counted, place: Playhead) => number;
}

/** Returns the records that start before `us`, with their ends clamped to `us`. */
function before<R extends { readonly fromUs: Micros; readonly toUs: Micros | null }>(
  records: readonly R[],
  us: Micros,
): readonly R[] {
  return records
    .filter(({ fromUs }) => fromUs < us)
    .map((record) => ({ ...record, toUs: Math.min(record.toUs ?? us, us) }));
}

function factsOf(kind: 'crashed' | 'seated'): RunFigure['at'] {
  return ({ facts }, { event }) =>
    facts.reduce((count, one) => count + (one.fact === kind && one.event < event ? 1 : 0), 0);
}

/** Indices of the sends that are network duplicates, among the first `seen` sends. */
interface Copies {
  readonly revision: number;
  readonly sent: number[];
  seen: number;
}

const copies = new WeakMap<TraceView, Copies>();

function copiesBefore({ trace, revision }: Counted, end: number): number {
  let known = copies.get(trace);
  if (known?.revision !== revision) copies.set(trace, (known = { revision, sent: [], seen: 0 }));
  for (; known.seen < end; known.seen++) {
    if (trace.sent(known.seen).name.endsWith('b')) known.sent.push(known.seen);
  }
  const later = known.sent.findIndex((sent) => sent >= end);
  return later < 0 ? known.sent.length : later;
}

/** Counts the messages that nodes sent, excluding duplicates made by the network. */
function sendsBefore(run: Counted, { event }: Playhead): number {
  const end = event === 0 ? 0 : run.trace.event(event - 1).sends[1];
  return end - copiesBefore(run, end);
}

/** The built-in metrics, available for every run. */
export const RUN_FIGURES = {
  leaderlessMs: {
    words: 'time without a leader',
    amount: 'without a leader',
    at: ({ reigns }, { us }) => sharedUs(leaderlessSpans(before(reigns, us), us), 0, us) / 1000,
  },
  splitBrainMs: {
    words: 'time during which two or more nodes believed they were the leader',
    amount: 'of split brain',
    at: ({ selfBeliefs }, { us }) => splitBrainUs(before(selfBeliefs, us), us) / 1000,
  },
  splitAuthorityMs: {
    words: 'time during which two or more leaders could both act',
    amount: 'with two active leaders',
    at: ({ reigns, algorithm }, { us }) =>
      splitAuthorityUs(before(reigns, us), algorithm.mandate, us) / 1000,
  },
  elections: {
    words: 'elections started',
    amount: 'elections',
    at: ({ elections }, { event }) =>
      elections.filter(({ startEvent }) => startEvent < event).length,
  },
  leaders: {
    words: 'number of times a node became the leader',
    amount: 'successful elections',
    at: factsOf('seated'),
  },
  crashes: { words: 'crashes', amount: 'crashes', at: factsOf('crashed') },
  messages: { words: 'messages sent', amount: 'messages', at: sendsBefore },
} as const satisfies Readonly<Record<string, RunFigure>>;

export type RunFigureName = keyof typeof RUN_FIGURES;

const isOfRun = (name: string): name is RunFigureName => Object.hasOwn(RUN_FIGURES, name);

/** Returns all workload metrics at a position, or an empty object if there is no workload. */
function workloadAt(run: Counted, { event, us }: Playhead): { readonly [name: string]: number } {
  const { workload } = run.algorithm;
  if (workload === undefined) return {};
  const world = run.trace.length === 0 ? run.world : run.step(Math.max(0, event - 1)).world;
  return workload.figures(
    world,
    run.facts.filter((fact) => fact.event < event),
    us,
  );
}

/** Returns the names of all the run's metrics, built-in metrics first. */
export function figureNames(run: Counted): readonly string[] {
  return [...Object.keys(RUN_FIGURES), ...Object.keys(workloadAt(run, { event: 0, us: 0 }))];
}

/**
 * Returns a metric's value from the start of the run to a position, or null for an unknown name.
 */
export function figureAt(run: Counted, name: string, place: Playhead): number | null {
  if (isOfRun(name)) return RUN_FIGURES[name].at(run, place);
  const figures = workloadAt(run, place);
  return Object.hasOwn(figures, name) ? (figures[name] ?? null) : null;
}

/** True if the metric is a counter that only increases, rather than a gauge. */
export function countsUp(run: Pick<RunView, 'algorithm'>, name: string): boolean {
  return run.algorithm.workload?.levels?.includes(name) !== true;
}

/** Returns a counter's increase over the range, or a gauge's value at its end. */
export function figureOver(
  run: Counted,
  name: string,
  from: Playhead,
  to: Playhead,
): number | null {
  const end = figureAt(run, name, to);
  if (end === null || !countsUp(run, name)) return end;
  return end - (from.event === 0 && from.us === 0 ? 0 : (figureAt(run, name, from) ?? 0));
}
