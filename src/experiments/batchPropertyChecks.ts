/**
 * Property checks across many runs. They are optional, because checking copies a node's state at
 * every event.
 */
import { Trace } from '../engine/packedTrace';
import type { Fact, Micros, Step } from '../engine/protocol';
import type { Kernel } from '../engine/kernel';
import type { RunSpec } from '../engine/types/runSpec';
import type { PropertyMonitor } from '../properties/propertyMonitor';
import { isPropertyCheckedPerRun } from '../properties/propertyMonitor';
import type { Property, PropertyVerdict } from '../properties/types';
import { createPropertyMonitorForRun } from '../session/replay/runRecorder';

/**
 * A property that was violated in the run with this seed or, if the verdict is `holds`, that the run
 * did not confirm. Must be serializable.
 */
export interface PropertyViolationWithSeed {
  readonly seed: string;
  readonly id: string;
  readonly verdict: PropertyVerdict;
  /** The unmet assumption, or why the property was not checked. */
  readonly reason: string;
}

/** The results of one property across all runs. */
export interface BatchPropertyReport {
  readonly id: string;
  readonly claim: string;
  /** The number of runs that violated the property, whether or not the violation was expected. */
  readonly broken: number;
  /** The number of runs that violated the property although all of its assumptions held. */
  readonly bugs: number;
  /** Runs that made no progress although progress was required. */
  readonly stalled: number;
  /**
   * The number of runs in which a violation was expected, because an assumption of the property did
   * not hold.
   */
  readonly lessons: number;
  /** The seed of the first violating run, or null if there is none. */
  readonly firstSeed: string | null;
  /** The assumption that failed in the first run with an expected violation. Absent if there is none. */
  readonly unmet?: string;
  /** The runs that neither violated nor confirmed the property, and the first one's reason. */
  readonly inconclusive?: { readonly runs: number; readonly why: string };
}

/** Observes one run and evaluates its properties at the end. */
export class PropertyEvaluator {
  readonly trace: Trace;
  private readonly monitor: PropertyMonitor;

  constructor(
    spec: RunSpec,
    properties: readonly Property[],
    private readonly facts: readonly Fact[],
  ) {
    this.trace = new Trace(spec.actors.map(({ id }) => id));
    this.monitor = createPropertyMonitorForRun(spec, properties, this.trace);
  }

  readonly see = (step: Step): void => this.monitor.see(step, this.facts);

  /** Returns the properties that are violated or inconclusive at time `us`, in declaration order. */
  broken(kernel: Kernel, us: Micros, seed: string): readonly PropertyViolationWithSeed[] {
    return this.monitor
      .findings(kernel.view, us, kernel.oldestFlightUs())
      .filter(({ verdict, inconclusive }) => verdict !== 'holds' || inconclusive !== undefined)
      .map(({ id, verdict, unmet, why }) => ({ seed, id, verdict, reason: unmet || why }));
  }
}

/**
 * Builds a summary for each property that can be evaluated on a single run. The violations in
 * `broken` must be in seed order.
 */
export function buildPropertyReports(
  properties: readonly Property[],
  broken: readonly PropertyViolationWithSeed[],
): readonly BatchPropertyReport[] {
  return properties.filter(isPropertyCheckedPerRun).map(({ id, claim }) => {
    const own = broken.filter((one) => one.id === id);
    const violations = own.filter(({ verdict }) => verdict !== 'holds');
    const unmet = own.find(({ verdict }) => verdict === 'lesson')?.reason;
    const why = own.find(({ verdict }) => verdict === 'holds')?.reason;
    const count = (verdict: PropertyVerdict): number =>
      own.filter((one) => one.verdict === verdict).length;
    return {
      id,
      claim,
      broken: violations.length,
      bugs: count('bug'),
      stalled: count('stalled'),
      lessons: count('lesson'),
      firstSeed: violations[0]?.seed ?? null,
      ...(unmet !== undefined && { unmet }),
      ...(why !== undefined && { inconclusive: { runs: count('holds'), why } }),
    };
  });
}
