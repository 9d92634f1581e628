/** Types for what is drawn on and beside the nodes: votes, countdowns, arrows and beliefs. */
import type { Micros, NodeId } from './valueTypes';
import type { TranslatablePhrase } from './textTypes';

/**
 * An expiry time. It is either the due time of a timer, or a timestamp on the given node's clock.
 */
export type Deadline =
  | { readonly timer: string; readonly of: NodeId; readonly key?: string }
  | { readonly untilUs: Micros; readonly clock: NodeId };

/** A bar that shrinks until a deadline, with the time left beside it. */
export interface Countdown {
  readonly until: Deadline;
  /** The duration of a full bar. */
  readonly wholeUs: Micros;
  /** True if the time is believed or requested, but not granted. The bar is then hatched. */
  readonly isUngranted?: boolean;
}

/** What a node believes. It replaces the rest of the node's label. */
export interface NodeBelief {
  /** The first line, such as "Next in line". Defaults to the node's state, such as "Stale leader". */
  readonly title?: TranslatablePhrase;
  /** True to draw the title in orange. */
  readonly isAlarm?: boolean;
  /** The second line, such as "watches 0003". */
  readonly note?: TranslatablePhrase;
  /** While the node is paused, the bar is hatched and keeps the value that the node last saw. */
  readonly countdown?: Countdown;
}

/**
 * An extra graphic drawn on a node, such as a vote count or a lease. Its `label` is the translation
 * key of its legend entry.
 */
export type NodeDecoration =
  /**
   * A ring around the node with one segment per voter, placed in that voter's direction. `notch` is
   * the number of votes needed to win.
   */
  | {
      readonly kind: 'voters';
      /**
       * True if a `yes` is a vote for this node as leader, in which case the vote count is
       * reported.
       */
      readonly areVotes?: boolean;
      /** True to join each `yes` voter to this node with a green line, even while it leads. */
      readonly hasLines?: boolean;
      readonly notch: number;
      readonly voters: readonly {
        readonly node: NodeId;
        readonly vote: 'yes' | 'no' | 'pending';
      }[];
      /** Text key for the items counted, if they are not votes (promises, acceptances). */
      readonly label?: string;
    }
  /** A time window, drawn on the node until one of its timers fires or is canceled. */
  | {
      readonly kind: 'window';
      readonly timer: string;
      readonly key?: string;
      readonly label: string;
    }
  /**
   * An arc that counts down to a deadline on any node's clock. `wholeUs` is the duration of a full
   * circle.
   */
  | {
      readonly kind: 'arc';
      readonly until: Deadline;
      readonly wholeUs: Micros;
      readonly label: string;
    }
  /**
   * The last entries of a log. `cells` holds each entry's term or ballot (null for an empty slot),
   * `first` is the 1-based index of the first cell, and `committed` is the commit index.
   */
  | {
      readonly kind: 'log';
      readonly first: number;
      readonly cells: readonly (number | null)[];
      readonly committed: number;
    }
  /**
   * A value that the node holds, such as its ring ID or lock number. `swallowed` is the last value
   * that the node discarded.
   * The text with the key `<label>.name`, such as "wave", is drawn before the value.
   */
  | {
      readonly kind: 'token';
      readonly value: number | string;
      readonly swallowed?: number | string;
      readonly label?: string;
      /** True if the value is the node's own name, so that it is not drawn a second time. */
      readonly isName?: boolean;
    }
  /** An arrow with an eye to the node that this node checks. */
  | { readonly kind: 'watch'; readonly to: NodeId }
  /** The same arrow to a record of the store, by the row's ID. */
  | { readonly kind: 'watchRow'; readonly row: string }
  /** Of several beliefs the last is drawn, so a workload's replaces the algorithm's. */
  | ({ readonly kind: 'belief' } & NodeBelief)
  /**
   * A countdown bar in the node's label, under a title such as "Promised to n2". `note` goes above
   * the title if there is room. Nothing is drawn once the deadline has passed.
   */
  | ({
      readonly kind: 'countdown';
      readonly title: TranslatablePhrase;
      readonly note?: TranslatablePhrase;
    } & Countdown)
  /** A line to the node that this node waits for, such as the candidate to which it has yielded. */
  | { readonly kind: 'sight'; readonly to: NodeId; readonly label?: string }
  /** A line to the node that this node is connected to, such as a client's replica. */
  | { readonly kind: 'tie'; readonly to: NodeId; readonly label?: string }
  /**
   * Shows which candidate this node has voted for or made a promise to. Drawn while the node knows
   * of no leader.
   */
  | { readonly kind: 'backs'; readonly node: NodeId; readonly label?: string }
  /**
   * A label on the node with an optional application metric, such as the number of charges. `alarm`
   * is true if the value indicates an error.
   */
  | {
      readonly kind: 'count';
      readonly word: string;
      readonly value?: number | string;
      readonly alarm?: boolean;
    };
