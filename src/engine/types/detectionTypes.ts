/** How an algorithm declares the failure detection that the `detect` command turns on. */
import type { Context, LayerState, Method } from './layerTypes';
import type { Json } from './valueTypes';

interface DetectingCluster {
  /** The longest message delay plus the longest disk write, rounded up. Usually 1. */
  readonly delayMs: number;
  readonly nodes: number;
  /** The shared parameters so far, including defaults. */
  readonly current: { readonly [name: string]: Json };
  /** Returns the longest duration that the scenario gives any node for this parameter. */
  readonly getGivenMs: (name: string) => number | undefined;
}

/** `S` and `C` are the state and the context of a candidate's outermost layer. */
export interface FailureDetection<S = LayerState, C = Context> {
  /** Returns timeouts that fit the delay. They replace only defaults, but null replaces any value. */
  readonly getParams: (cluster: DetectingCluster) => { readonly [name: string]: Json };
  /**
   * The timers that run from then on. A timer's function is called on each live node on which the
   * timer is not set, and sets it if the state needs it. It may change the state, but has no other effect.
   */
  readonly timers: { readonly [timer: string]: Method<[state: S, ctx: C]> };
  /** True if the run must not end in a steady state, because a lease would expire without its timers. */
  readonly neverSuspends?: true;
  /** For a detector that a parameter turns off, under any timing. */
  isOff?(params: object): boolean;
}
