/**
 * Runs a scenario with many seeds, optionally as a parameter sweep. Results are kept for the
 * lifetime of the page, so that the user can inspect a run and return.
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

export interface Cluster {
  readonly name: string;
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
}

export interface Order {
  /** At least one cluster. The first cluster's faults are applied to all. */
  readonly clusters: readonly Cluster[];
  readonly runs: number;
  /**
   * Shifts the faults in each run by a random offset within one period of the cluster's routine
   * traffic.
   */
  readonly varies: boolean;
  /** Checks the algorithm's properties in every run. */
  readonly judged: boolean;
  /** The parameter of the first cluster to sweep and its values, or null for no sweep. */
  readonly over: { readonly name: string; readonly values: readonly Json[] } | null;
}

/** The results of all runs for one cluster or one sweep value. */
export interface Point {
  /** The sweep value, or null without a sweep. */
  readonly value: Json;
  readonly name: string;
  readonly report: ClusterReport;
}

export interface ManyState {
  /** Fraction of the work that is done, or null if no experiment is running. */
  readonly progress: number | null;
  readonly points: readonly Point[];
  readonly over: string | null;
  /** True if the user stopped the experiment early. */
  readonly isStopped: boolean;
  /** Runs that the simulator stopped at one of its limits. */
  readonly limited: readonly Stopped[];
  readonly problems: readonly Problem[];
  /** The error message if the experiment failed. */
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

/**
 * Sets unspecified parameters to `random` where the algorithm supports it, such as the order of a
 * ring.
 */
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

/** Returns the scenarios to run, all under the same faults, or the validation errors. */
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

let crew: Crew | null = null;

/** Starts an experiment, discarding any previous results immediately. */
export async function makeRuns(order: Order, start = createCrew): Promise<void> {
  crew?.stop();
  crew = null;
  const { planned, problems } = plan(order);
  if (problems.length > 0) return manyStore.setState({ ...NOTHING, problems });
  const seeds = { runs: order.runs, firstSeed: 1 };
  // Compared clusters run together, because their faults wait for all leaders. Sweep values are
  // independent.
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

/** Stops the experiment and keeps the results so far. */
export function stopRuns(): void {
  if (crew === null) return;
  manyStore.setState({ isStopped: true });
  crew.stop();
}
