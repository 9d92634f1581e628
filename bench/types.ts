/**
 * The interface between a benchmark and the runner. Results vary between machines, so a goal is relative to the
 * reference loop, relative to a smaller cluster, or a delay that users would notice.
 */

export interface BenchResult {
  /** Identifies the metric across commits, for example `engine/raft-5/hash`. */
  readonly id: string;
  readonly value: number;
  /** A rate in `events/s` is also shown relative to the reference loop. */
  readonly unit: 'events/s' | 'ns/event' | 'ms' | 'fps' | 'MB' | 'ratio' | 'count';
  /** The run fails if the result is outside these limits. `share` is the minimum fraction of the reference loop's rate. */
  readonly goal?: {
    readonly atLeast?: number;
    readonly atMost?: number;
    readonly share?: number;
  };
  /** A recorded value, for a metric without a goal. The run fails if the result is more than 20% worse. */
  readonly baseline?: { readonly value: number; readonly better: 'lower' | 'higher' };
  /** Adds the result to the scaling table, which compares the results of one `series` as `n` grows. */
  readonly growth?: {
    readonly series: string;
    readonly n: number;
    /** The run fails if value(n) / value(smallest n) exceeds this. */
    readonly atMostTimes?: number;
  };
}

/** Each `*.bench.ts` file exports one of these as `bench`. */
export interface Bench {
  readonly name: string;
  /** True for a benchmark that takes many minutes. It runs only if its full name is given. */
  readonly isOptIn?: true;
  /** Gets the command line. Throws if the measured code did not do the expected work. */
  run(args: readonly string[]): readonly BenchResult[] | Promise<readonly BenchResult[]>;
}
