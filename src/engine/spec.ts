/**
 * What the kernel runs: a scenario with every default filled in and every time in microseconds.
 * `scenario/assemble.ts` makes it. Types only.
 */
import type { Algorithm, Json, NodeId, Seating, Micros } from './protocol';
import type { Command } from '../scenario/types';

/** One-way delay in us. Every distribution is one draw. */
export type DelaySpec =
  | { readonly dist: 'fixed'; readonly us: Micros }
  | { readonly dist: 'uniform'; readonly loUs: Micros; readonly hiUs: Micros }
  | {
      readonly dist: 'normal' | 'longTail';
      readonly p50Us: Micros;
      readonly p99Us: Micros;
      readonly minUs: Micros;
    };

/** How one directed link behaves. Ratios are 0..1. */
export interface LinkSpec {
  readonly delay: DelaySpec;
  readonly loss: number;
  readonly duplicate: number;
  readonly fifo: boolean;
}

/** How long a write to a disk takes, drawn for each. */
export interface DiskSpec {
  readonly loUs: Micros;
  readonly hiUs: Micros;
}

export interface ActorSpec {
  readonly id: NodeId;
  /** A kind declared by the algorithm. */
  readonly kind: string;
  readonly candidate: boolean;
  /** Larger outranks. */
  readonly priority: number;
}

/** A command with its drawn-time range in us. Its stream is `command:<key>`. */
export interface CommandSpec {
  readonly command: Command;
  readonly atLoUs: Micros;
  readonly atHiUs: Micros;
  /** Events of that instant that come before it. */
  readonly after: number;
  /** The command's id, or its index as text. */
  readonly key: string;
  /** What a `set` of the network or of links changes of their rules. */
  readonly rules?: Partial<LinkSpec>;
  /** How long writes take after a `set` of disks. */
  readonly disk?: DiskSpec;
}

export interface RunSpec {
  readonly algorithm: Algorithm;
  readonly seed: string;
  /** Every parameter as a scenario gives it, defaults included: what `set` changes. */
  readonly given: { readonly [name: string]: Json };
  /** From `algorithm.resolveParams(given)`. */
  readonly params: object;
  /** In list order; candidates first. */
  readonly actors: readonly ActorSpec[];
  readonly link: LinkSpec;
  /** By `from>to`, only where different from `link`. */
  readonly links: ReadonlyMap<string, LinkSpec>;
  readonly crashedInbox: 'lost' | 'kept';
  readonly disk: DiskSpec;
  /** By node, only where different from `disk`. */
  readonly disks: ReadonlyMap<NodeId, DiskSpec>;
  readonly clocks: ReadonlyMap<NodeId, { readonly ppm: number; readonly offsetUs: Micros }>;
  readonly initial: { readonly timers: 'fresh' | 'random'; readonly seating: Seating | null };
  readonly commands: readonly CommandSpec[];
  /** Null: open end. */
  readonly untilUs: Micros | null;
  /** Timers are armed but never ring by themselves: for tests that deliver step by step. */
  readonly timersNeverRing?: boolean;
}

/** Raised with every change of the kernel's behaviour. */
export const ENGINE_VERSION = 3;
