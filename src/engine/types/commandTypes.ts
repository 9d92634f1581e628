/** Commands: the faults and other interventions in a run. Times are milliseconds, as in scenario documents. */
import type { ClientOperation } from './messageTypes';
import type { Json, NodeId } from './valueTypes';

/** A fixed number, or a range [lo, hi] that is sampled uniformly. */
export type NumberOrRange = number | readonly [number, number];

/** One-way message delay in ms: fixed, uniform, approximately normal or long-tailed. */
export type NetworkDelay =
  | NumberOrRange
  | {
      readonly dist: 'normal' | 'longTail';
      /** Median delay. */
      readonly p50: number;
      /** 99th percentile delay. Must be greater than `p50`. */
      readonly p99: number;
      /** Minimum delay. */
      readonly min: number;
    };

/** Settings of a network link. `loss` and `duplicate` are probabilities from 0 to 1. */
export interface NetworkLinkSettings {
  readonly delayMs?: NetworkDelay;
  readonly loss?: number;
  readonly duplicate?: number;
  readonly fifo?: boolean;
}

/** A node ID, or a role that is resolved when the command fires. */
export type CommandTarget =
  | NodeId
  | 'leader'
  | 'store-leader'
  | 'lock:holder'
  | 'follower'
  | 'any'
  | `follower:${number}`
  | `target:${string}`
  | 'crashed'
  | 'rest';

/**
 * Fields common to all commands. For a user action, `after` is the number of events with the same
 * timestamp that happen before it.
 */
export interface CommandBase {
  readonly atMs: NumberOrRange;
  readonly after?: number;
  /** A stable ID for the command. It also determines the command's random numbers. */
  readonly id?: string;
  /** Set on commands issued by the user. Absent on scripted commands. */
  readonly origin?: 'hand';
  /**
   * True if the file tried to limit the command to some nodes using an unsupported key. The command
   * is then skipped.
   */
  readonly unsupportedTarget?: true;
}

export type CommandTargets = CommandTarget | readonly CommandTarget[];

/** A command without its timing fields. */
export type CommandAction =
  /**
   * Kills the process. Connected peers are notified after one network delay. With `how: 'power'`,
   * the entire machine fails and no peer is notified.
   */
  | { readonly do: 'crash'; readonly node: CommandTargets; readonly how?: 'power' }
  | { readonly do: 'restart'; readonly node: CommandTargets }
  | {
      readonly do: 'pause';
      readonly node: CommandTargets;
      readonly forMs?: number;
      /**
       * Whether pending timers or pending messages are handled first on resume. Defaults to
       * `timers`.
       */
      readonly resumeFirst?: 'timers' | 'messages';
    }
  | { readonly do: 'resume'; readonly node: CommandTargets }
  | { readonly do: 'partition'; readonly groups: readonly (readonly CommandTarget[])[] }
  | { readonly do: 'heal' }
  /** Turns on the failure detection that textbook timing leaves off. */
  | { readonly do: 'detect' }
  | {
      readonly do: 'cut';
      readonly from: CommandTargets;
      readonly to: CommandTargets;
      readonly oneWay?: boolean;
    }
  | {
      readonly do: 'join';
      readonly from: CommandTargets;
      readonly to: CommandTargets;
      readonly oneWay?: boolean;
    }
  | {
      readonly do: 'block';
      readonly types: readonly string[];
      readonly from?: CommandTargets;
      readonly to?: CommandTargets;
    }
  | {
      readonly do: 'unblock';
      readonly types: readonly string[];
      readonly from?: CommandTargets;
      readonly to?: CommandTargets;
    }
  | {
      readonly do: 'timeout';
      readonly node: CommandTargets;
      readonly timer?: string;
      readonly key?: string;
    }
  | { readonly do: 'request'; readonly node: CommandTargets; readonly op: ClientOperation }
  /**
   * Crashes the node if it is up and erases its disk. It restarts with no persisted state except
   * the variables in `keep`.
   */
  | { readonly do: 'wipe'; readonly node: CommandTargets; readonly keep?: readonly string[] }
  /**
   * `ppm` sets the drift of both of the node's clocks, in parts per million. `jumpMs` makes its
   * wall clock jump.
   */
  | {
      readonly do: 'clock';
      readonly node: CommandTargets;
      readonly ppm?: number;
      readonly jumpMs?: number;
    }
  /** Acts on one in-flight message, such as `n1>n2#14` or its duplicate `n1>n2#14b`. */
  | ({ readonly do: 'drop' | 'duplicate' | 'deliver' } & MessageSelector)
  | ({ readonly do: 'delay'; readonly byMs: number } & MessageSelector)
  /** Invokes an algorithm-specific action on a node, such as transfer, resign or release. */
  | {
      readonly do: 'act';
      readonly node: CommandTargets;
      readonly action: string;
      readonly args?: Json;
    }
  /**
   * Changes the settings of all network links. The following forms change selected links, disks or
   * parameters.
   */
  | { readonly do: 'set'; readonly network: NetworkLinkSettings }
  | { readonly do: 'set'; readonly link: LinkSettingsChange }
  | { readonly do: 'set'; readonly disk: DiskSettingsChange }
  /** With `node`, only these nodes get the new values. */
  | {
      readonly do: 'set';
      readonly node?: CommandTargets;
      readonly params: { readonly [name: string]: Json };
    }
  /**
   * Holds due events until a `choose` or `unhold` command releases them. Defaults to all event
   * kinds on all nodes.
   */
  | {
      readonly do: 'hold';
      readonly kinds?: readonly HeldEventKind[];
      readonly nodes?: CommandTargets;
    }
  /** Releases one held event, immediately or as soon as it is due. */
  | ({ readonly do: 'choose' } & HeldEventToRelease)
  | { readonly do: 'unhold' };

/** The kinds of event that can be held: message deliveries, timers and disk write completions. */
export type HeldEventKind = 'messages' | 'timers' | 'writes';

/**
 * The event released by a `choose` command: a named message, a node's timer or a node's disk write.
 */
export type HeldEventToRelease =
  | MessageSelector
  | { readonly node: CommandTargets; readonly timer: string; readonly key?: string }
  | { readonly node: CommandTargets; readonly write: true };

/**
 * Identifies an in-flight message. If `type` is set and does not match, the run has changed and the
 * command is skipped.
 */
export interface MessageSelector {
  readonly message: string;
  readonly type?: string;
}

/**
 * New settings for the links from `from` to `to`, and for the reverse links unless `oneWay` is set.
 */
export interface LinkSettingsChange extends NetworkLinkSettings {
  readonly from: CommandTargets;
  readonly to: CommandTargets;
  readonly oneWay?: boolean;
}

/** New disk settings for some nodes. While a disk is `stuck`, no write completes. */
export interface DiskSettingsChange {
  readonly node: CommandTargets;
  readonly writeMs?: NumberOrRange;
  readonly stuck?: boolean;
}

export type Command = CommandBase & CommandAction;
