/**
 * A run made again and again with other seeds, and, if asked for, with one thing changed step by step. What came of
 * it stays while the page stands, so that one can look at a run and come back.
 */
import { createStore } from 'zustand/vanilla';
import type { Algorithm, Json } from '../../../engine/protocol';
import type { Stopped } from '../../../lab/batch';
import type { ClusterReport } from '../../../lab/compare';
import { runComparison, underOneScript } from '../../../lab/compare';
import { seedRanges } from '../../../lab/lab';
import { changed } from '../../../lab/sweep';
import { loadProperties } from '../../../properties/registry';
import { fitted } from '../../../scenario/fitted';
import { validate } from '../../../scenario/schema';
import type { Problem, Scenario } from '../../../scenario/types';
import { makeStartReachable } from '../../../session/comparedStart';
import type { Crew } from './crew';
import { createCrew } from './crew';

/** What runs: one cluster, or several that are compared. */
export interface Cluster {
  readonly name: string;
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

/** What is asked for. */
export interface Order {
  /** At least one. What is done to the first is done to all. */
  readonly clusters: readonly Cluster[];
  readonly runs: number;
  /** The faults come at another instant in every run, within a period of the cluster's routine. */
  readonly varies: boolean;
  /** What is promised is checked in every run. */
  readonly judged: boolean;
  /** What of the first cluster is changed step by step; null: nothing is. */
  readonly over: { readonly name: string; readonly values: readonly Json[] } | null;
}

/** All runs of one cluster, or with one value. */
export interface Point {
  /** Null where nothing is changed. */
  readonly value: Json;
  readonly name: string;
  readonly report: ClusterReport;
}

export interface ManyState {
  /** The share that is done, 0..1; null: nothing is going on. */
  readonly progress: number | null;
  readonly points: readonly Point[];
  readonly over: string | null;
  /** Somebody did not want to wait. */
  readonly isStopped: boolean;
  /** Runs that the simulator stopped at one of its limits. */
  readonly limited: readonly Stopped[];
  readonly problems: readonly Problem[];
  /** Why the runs could not be made. */
  readonly failed: string | null;
}

const NOTHING: ManyState = {
  progress: null,
  points: [],
  over: null,
  isStopped: false,
  limited: [],
  problems: [],
  failed: null,
};

export const manyStore = createStore<ManyState>(() => NOTHING);

/** What a scenario does not say and an algorithm can draw is drawn: the order of a ring. */
function leftToChance({ scenario, algorithm }: Cluster): Scenario {
  // Shuffling the IDs would leave the initial leader with an ID that cannot win.
  if (scenario.initial?.leader !== undefined) return scenario;
  const open = algorithm.params.filter(
    ({ name, choices }) =>
      choices?.includes('random') === true && scenario.params?.[name] === undefined,
  );
  const drawn = Object.fromEntries(open.map(({ name }) => [name, 'random']));
  return open.length === 0 ? scenario : { ...scenario, params: { ...scenario.params, ...drawn } };
}

interface Planned extends Cluster {
  readonly value: Json;
}

/** What is to run, under the same faults; or what is wrong with a value. */
export function plan({ clusters, varies, over }: Order): {
  readonly planned: readonly Planned[];
  readonly problems: readonly Problem[];
} {
  const [first] = clusters;
  if (first === undefined) return { planned: [], problems: [] };
  const planned: Planned[] = [];
  const wanted = over === null ? clusters : over.values.map(() => first);
  for (const [index, cluster] of wanted.entries()) {
    const scenario = cluster === first ? first.scenario : makeStartReachable(cluster, first);
    const given = varies ? leftToChance({ ...cluster, scenario }) : scenario;
    const value = over?.values[index] ?? null;
    const document = over === null ? given : changed(given, over.name, value);
    const result = validate(document, cluster.algorithm, 'link');
    if (!result.ok) return { planned: [], problems: result.problems };
    planned.push({ ...cluster, value, scenario: result.value });
  }
  const scripts = underOneScript(
    planned.map(({ scenario }) => scenario),
    planned.map(({ algorithm }) => algorithm),
    varies,
  );
  const fits: Planned[] = [];
  for (const [index, one] of planned.entries()) {
    const fit = fitted(scripts[index] ?? one.scenario, one.algorithm);
    if (!fit.ok) return { planned: [], problems: fit.problems };
    fits.push({ ...one, scenario: fit.value.scenario });
  }
  return { planned: fits, problems: [] };
}

/** The one that is at work. */
let crew: Crew | null = null;

/** Makes all runs; what was there before is gone at once. */
export async function makeRuns(order: Order, start = createCrew): Promise<void> {
  crew?.stop();
  crew = null;
  const { planned, problems } = plan(order);
  if (problems.length > 0) return manyStore.setState({ ...NOTHING, problems });
  const seeds = { runs: order.runs, firstSeed: 1 };
  // Clusters that are compared wait for each other; values have nothing to do with each other.
  const groups = order.over === null ? [planned] : planned.map((one) => [one]);
  const jobs = seedRanges(seeds).length * groups.length;
  let done = 0;
  const mine = start(() => {
    done++;
    if (crew === mine) manyStore.setState({ progress: done / jobs });
  });
  crew = mine;
  manyStore.setState({ ...NOTHING, over: order.over?.name ?? null, progress: 0 });
  try {
    for (const group of groups) {
      const scenarios = group.map(({ scenario }) => scenario);
      const properties = await Promise.all(
        (order.judged ? scenarios : []).map(({ algorithm, workload }) =>
          loadProperties(algorithm, workload?.kind),
        ),
      );
      const judges = order.judged && { properties };
      const { clusters, stopped } = await runComparison(
        { scenarios, ...seeds, ...judges },
        mine.runJobs,
      );
      if (crew !== mine) return;
      const found = clusters.flatMap((report, index): readonly Point[] => {
        const { value = null, name = '' } = group[index] ?? {};
        return report.perRun.length > 0 ? [{ value, name, report }] : [];
      });
      manyStore.setState(({ points, limited }) => ({
        points: [...points, ...found],
        limited: [...limited, ...stopped],
      }));
      if (manyStore.getState().isStopped) break;
    }
  } catch (error) {
    if (crew !== mine) return;
    manyStore.setState({ failed: error instanceof Error ? error.message : String(error) });
  }
  crew = null;
  manyStore.setState({ progress: null });
}

/** Whoever waits no longer gets what is known by now. */
export function stopRuns(): void {
  if (crew === null) return;
  manyStore.setState({ isStopped: true });
  crew.stop();
}
