/**
 * Measures how many fuzzing runs reach each required situation, such as a split vote. Passing runs
 * prove nothing about a situation that never occurred. Reports list the results as `REACH` rows.
 */
import type { Algorithm } from '../engine/protocol';
import type { Property } from '../properties/types';
import { listCoverageObservers, listCoverageGoals } from './coverage/coverageGoals';
import type { CoverageReportRow, CoverageGoal } from './coverage/types';
import { generateFuzzTrial } from './generateTrial';
import type { FuzzTrialOptions } from './generateTrial';
import { runToEndCheckingProperties } from './runFaultExperiment';
import { runFuzzTrial } from './runTrial';

/**
 * Creates a property checker that never fails. It only reports which coverage goals the run
 * reaches.
 */
function createCoverageProbe(algorithm: Algorithm, markReached: (id: string) => void): Property {
  return {
    id: 'REACH',
    kind: 'MUST',
    claim: 'Nothing: it only looks.',
    assumes: '',
    source: 'properties that must be seen',
    start: (run) => {
      const observers = listCoverageObservers(algorithm).map((createObserver) =>
        createObserver(run, markReached),
      );
      return {
        see: (step, facts) => {
          for (const observer of observers) observer(step, facts);
          return null;
        },
        // Coverage runs are never rewound, so the checker has no state to save.
        mark: () => null,
        rewind: () => undefined,
      };
    },
  };
}

const TRIAL_OPTIONS: { readonly [kind in 'swarm' | 'crashes']: FuzzTrialOptions } = {
  swarm: {},
  crashes: { exactly: ['crash', 'timeout'], nodes: 5 },
};

/** Counts the seeds that reach each goal in one kind of run. */
function countGoalHits(
  algorithm: Algorithm,
  seeds: number,
  where: CoverageGoal['where'],
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (let number = 1; number <= seeds; number++) {
    const seed = String(number);
    const seen = new Set<string>();
    const probe = createCoverageProbe(algorithm, (id) => void seen.add(id));
    if (typeof where === 'function') runToEndCheckingProperties(where(seed), algorithm, [probe]);
    else runFuzzTrial(generateFuzzTrial(algorithm, seed, TRIAL_OPTIONS[where]), algorithm, [probe]);
    for (const id of seen) counts.set(id, (counts.get(id) ?? 0) + 1);
  }
  return counts;
}

function createGoalRow(goal: CoverageGoal, seen: number, seeds: number): CoverageReportRow {
  const required = Math.max(1, Math.ceil(goal.share * seeds));
  const why =
    seen >= required
      ? ''
      : `Reached in ${seen} of ${seeds} runs, but the goal is at least ${required}.`;
  const verdict = seen >= required ? 'ok' : 'vacuous';
  const counts = { with: seen, without: null, seeds };
  const fault =
    typeof goal.where === 'function' ? 'a dedicated scenario' : SOURCE_LABELS[goal.where];
  return { id: goal.id, kind: 'REACH', what: goal.what, fault, ...counts, verdict, why };
}

const SOURCE_LABELS = { swarm: 'random faults', crashes: 'random crashes and timeouts' } as const;

/** Returns one row for each of the algorithm's coverage goals. */
export function measureFuzzCoverageGoals(
  algorithm: Algorithm,
  seeds: number,
): readonly CoverageReportRow[] {
  const counted = new Map<CoverageGoal['where'], ReadonlyMap<string, number>>();
  return listCoverageGoals(algorithm).map((goal) => {
    const counts = counted.get(goal.where) ?? countGoalHits(algorithm, seeds, goal.where);
    counted.set(goal.where, counts);
    return createGoalRow(goal, counts.get(goal.id) ?? 0, seeds);
  });
}
