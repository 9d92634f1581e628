/**
 * Fuzzes a mutant to find out which seeds and properties detect its bug. The trials are generated
 * once from the correct algorithm and shared by all its mutants.
 */
import type { Algorithm } from '../../engine/protocol';
import type { Property } from '../../properties/types';
import { generateFuzzTrial } from '../../fuzz/generateTrial';
import type { FuzzTrial } from '../../fuzz/generateTrial';
import { runFuzzTrial } from '../../fuzz/runTrial';
import type { FuzzTrialOutcome } from '../../fuzz/runTrial';
import type { Mutant } from '../../fuzz/mutation/types';

export interface MutantDetectionResult {
  readonly mutant: Mutant;
  /** The number of seeds that were tried. */
  readonly tried: number;
  /**
   * The number of seeds in which at least one of the checks expected to detect the mutant failed.
   */
  readonly found: number;
  /** The first seed that detected the bug, counting from 1, or null if none did. */
  readonly firstSeed: number | null;
  /**
   * The checks that failed in the first detecting seed, in the order in which the mutant lists
   * them.
   */
  readonly firstBy: readonly string[];
  /**
   * For each check, the number of seeds in which it detected the bug. The order is that of the
   * mutant's `detectedBy`.
   */
  readonly by: readonly { readonly id: string; readonly seeds: number }[];
}

/** Generates an algorithm's trials on demand and caches them by number. */
export class FuzzTrialCache {
  private readonly drawn = new Map<number, FuzzTrial>();
  /** The failures of the unmutated algorithm, by trial. They do not count as detecting a mutant. */
  private readonly known = new Map<number, ReadonlySet<string>>();

  constructor(
    readonly algorithm: Algorithm,
    readonly properties: readonly Property[],
    private readonly firstSeed = 1,
  ) {}

  /** Returns the fuzz trial with this number, counting from 1. */
  at(number: number): FuzzTrial {
    let trial = this.drawn.get(number);
    if (trial === undefined) {
      trial = generateFuzzTrial(this.algorithm, String(this.firstSeed + number - 1));
      this.drawn.set(number, trial);
    }
    return trial;
  }

  /** Returns the checks that fail in this trial without a mutant. Normally, no property does. */
  getBaselineFailures(number: number): ReadonlySet<string> {
    let broken = this.known.get(number);
    if (broken === undefined) {
      broken = collectFailureIds(runFuzzTrial(this.at(number), this.algorithm, this.properties));
      this.known.set(number, broken);
    }
    return broken;
  }
}

/** Returns the IDs of the violated properties, plus the trial's overall verdict. */
function collectFailureIds({ broken, verdict }: FuzzTrialOutcome): ReadonlySet<string> {
  return new Set<string>([...broken.map(({ id }) => id), verdict]);
}

/**
 * Runs a mutant on trials 1 to `seeds`. If `untilFound` is set, starts at that trial, wraps around,
 * and stops at the first detection.
 */
export function runFuzzTrialsOnMutant(
  mutant: Mutant,
  trials: FuzzTrialCache,
  seeds: number,
  { untilFound = null }: { readonly untilFound?: number | null } = {},
): MutantDetectionResult {
  const counts = new Map<string, number>();
  const twice = mutant.detectedBy.includes('nondeterminism');
  let tried = 0;
  let found = 0;
  let firstSeed: number | null = null;
  let firstBy: readonly string[] = [];
  while (tried < seeds && !(untilFound !== null && found > 0)) {
    const number = (((untilFound ?? 1) - 1 + tried) % seeds) + 1;
    tried += 1;
    const trial = trials.at(number);
    const outcome = mutant.runWithBug(trials.algorithm, (algorithm) =>
      runFuzzTrial(trial, algorithm, trials.properties, { twice }),
    );
    const broken = collectFailureIds(outcome);
    let by = mutant.detectedBy.filter((id) => broken.has(id));
    if (by.length > 0) by = by.filter((id) => !trials.getBaselineFailures(number).has(id));
    for (const id of by) counts.set(id, (counts.get(id) ?? 0) + 1);
    if (by.length === 0) continue;
    found += 1;
    firstSeed ??= number;
    if (found === 1) firstBy = by;
  }
  const by = mutant.detectedBy
    .map((id) => ({ id, seeds: counts.get(id) ?? 0 }))
    .filter((one) => one.seeds > 0);
  return { mutant, tried, found, firstSeed, firstBy, by };
}
