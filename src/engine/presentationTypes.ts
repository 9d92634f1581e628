/**
 * Types that describe how an algorithm is drawn and narrated, re-exported by the protocol module.
 * The scene and the narration read only this data, so no other module needs to know which algorithm
 * is running.
 */
import type {
  AnyMessage,
  Fact,
  Json,
  NodeId,
  LayerState,
  Step,
  Micros,
  WorldView,
} from './protocol';

/**
 * Role symbols that are distinguishable without color. `keeps` marks a node that has some other
 * responsibility than the elected leadership, such as a store's internal leader or a lock holder.
 */
export type RoleGlyph = 'crown' | 'hand' | 'plain' | 'waiting' | 'electing' | 'keeps';

/** Message outlines that are distinguishable without color. */
export type MessageShape = 'request' | 'grant' | 'refusal' | 'answer' | 'announce' | 'routine';

/** Semantic color names that map to design tokens. Algorithms never specify literal colors. */
export type SemanticColor = 'ask' | 'yes' | 'no' | 'lead' | 'quiet';

/**
 * The appearance of one message. It can depend on the message's fields, such as whether a vote is
 * granted.
 */
export interface MessageStyle {
  /** Translation key of the label drawn on the message. */
  readonly word: string;
  /** One or two letters shown when there is no room for the label. */
  readonly initial: string;
  readonly shape: MessageShape;
  readonly color: SemanticColor;
  /**
   * A payload value worth following, such as a ring token's ID, a fencing token or a ballot. Shown
   * after the label, or alone when the label does not fit. At most 4 characters are drawn.
   */
  readonly carries?: number | string;
}

/**
 * The symbol for a node's kind, drawn inside its disc while its role glyph is `plain`. `server` is
 * an ordinary candidate, `store` a replica of a service, `client` a program that uses a service,
 * `person` a customer, `bank` a resource whose operations must not be repeated, and `gateway` a
 * server that answers users.
 */
export type NodeKindGlyph = 'server' | 'store' | 'client' | 'person' | 'bank' | 'gateway';

/**
 * Where nodes of a kind are placed. `main`: the layout's ring, circle or lower tier. `service`: the
 * upper tier. `callers`: nodes that send requests to the leader, at one side (below on a phone).
 * `resource`: nodes that the leader acts on, at the other side (above on a phone).
 */
export type NodeKindPlacement = 'main' | 'service' | 'callers' | 'resource';

/**
 * The appearance of one kind of node. Kinds without a style are drawn as servers in the `main`
 * area.
 */
export interface NodeKindStyle {
  readonly glyph: NodeKindGlyph;
  /** Text key of the name for one node of this kind (replica, client, bank). */
  readonly word: string;
  readonly place: NodeKindPlacement;
  /**
   * Overrides the presentation's `badge` and `variables` for this node kind, whose state has a
   * different type from a candidate's.
   */
  readonly badge?: Presentation['badge'];
  readonly variables?: Presentation['variables'];
  /**
   * Variables of embedded layers, by layer name. They are listed after the node's own variables.
   */
  readonly parts?: { readonly [part: string]: Pick<Presentation, 'variables'> };
}

/**
 * An expiry time: either the due time of an armed timer, or a timestamp stored in a state and read
 * on the given node's clock (its `ctx.now`).
 */
export type Deadline =
  | { readonly timer: string; readonly of: NodeId; readonly key?: string }
  | { readonly untilUs: Micros; readonly clock: NodeId };

/**
 * The decorations that the scene can draw on a node. `label` is always a key in the presentation's
 * texts, and explains the decoration in the legend.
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
      readonly notch: number;
      readonly voters: readonly {
        readonly node: NodeId;
        readonly vote: 'yes' | 'no' | 'pending';
      }[];
      /** Text key for the items counted, if they are not votes (promises, acceptances). */
      readonly label?: string;
    }
  /** A time window that ends when one of this node's timers fires. It disappears with the timer. */
  | {
      readonly kind: 'window';
      readonly timer: string;
      readonly key?: string;
      readonly label: string;
    }
  /**
   * An arc that counts down to a deadline on any node's clock. `wholeUs` is the duration of a full
   * circle. `danger` marks a final grace period, such as Chubby's jeopardy.
   */
  | {
      readonly kind: 'arc';
      readonly until: Deadline;
      readonly wholeUs: Micros;
      readonly label: string;
      readonly danger?: boolean;
    }
  /**
   * A lease drawn as two concentric arcs, each on its own clock: the service's remaining time
   * outside, the holder's inside. Any time by which the holder's arc exceeds the service's is
   * marked as dangerous. Null means that side has no lease.
   */
  | {
      readonly kind: 'lease';
      readonly wholeUs: Micros;
      readonly holder: Deadline | null;
      readonly service: Deadline | null;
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
   * it discarded. `spent` means the value has been revoked but the node does not know yet.
   */
  | {
      readonly kind: 'token';
      readonly value: number | string;
      readonly swallowed?: number | string;
      readonly spent?: boolean;
      readonly label?: string;
    }
  /** A line to the node that this node watches, such as its predecessor in a ZooKeeper queue. */
  | { readonly kind: 'sight'; readonly to: NodeId; readonly label?: string }
  /** A line to the node that this node is connected to, such as a client's replica. */
  | { readonly kind: 'tie'; readonly to: NodeId; readonly label?: string }
  /**
   * The node's 1-based position in a queue. `number` is the sequence number or revision that
   * determines it.
   */
  | {
      readonly kind: 'queue';
      readonly place: number;
      readonly number?: number;
      readonly label?: string;
    }
  /** A fencing check: the highest token seen (null if none yet) and the last token rejected. */
  | {
      readonly kind: 'door';
      readonly number: number | string | null;
      readonly refused?: number | string;
      readonly label?: string;
    }
  /** The node that this node has voted for or made a promise to, while it knows of no leader. */
  | { readonly kind: 'backs'; readonly node: NodeId; readonly label?: string }
  /**
   * A workload metric (charges, answers): a label with an optional value. `alarm` marks a value
   * that indicates an error.
   */
  | {
      readonly kind: 'count';
      readonly word: string;
      readonly value?: number | string;
      readonly alarm?: boolean;
    };

/** An untranslated sentence: the translation key of its template and the placeholder values. */
export interface TranslatablePhrase {
  /** Key in the presentation's texts or in the UI's text catalog. */
  readonly key: string;
  readonly values?: { readonly [name: string]: string | number };
}

/** Describes which node sends to which in a ring layout. */
export interface RingLayoutOptions {
  /** The order around the ring, if it is not the order of `nodes`. */
  readonly order?: (world: WorldView) => readonly NodeId[];
  /** Returns the node's current successor. Defaults to the next running node in ring order. */
  readonly next?: (state: LayerState, world: WorldView, node: NodeId) => NodeId | null;
  /** Returns true if messages travel in both directions around the ring. */
  readonly bothWays?: (params: object) => boolean;
}

/** A lease or session of a former leader that must expire before a new leader can take over. */
export interface BlockingLease {
  /** Text key of its name, such as "lease". */
  readonly what: string;
  /** The node that holds the lease; null if it blocks every node. */
  readonly of: NodeId | null;
  /**
   * True if even the holder cannot use the lease again, because it has since restarted or released
   * it.
   */
  readonly isOld?: boolean;
  /**
   * The message type that ends the lease early. While such a message is in flight, the remaining
   * time is unknown.
   */
  readonly endedBy?: string;
  readonly until: Deadline;
  readonly wholeUs: Micros;
  /** Text key of the legend entry for the lease's arc. */
  readonly label: string;
}

/** An algorithm-specific sentence that explains why there is no leader yet. */
export interface LeaderlessExplanation extends TranslatablePhrase {
  /** The end of the wait, if known. Fills `{{left}}` in the sentence. */
  readonly until?: Deadline;
}

/**
 * Describes nodes that the only leader will never reach without intervention, and the action that
 * fixes it.
 */
export interface StrandedNodes {
  readonly phrase: TranslatablePhrase;
  readonly remedy: 'restart' | 'timeout' | 'heal' | 'replay';
  /** The node to restart, or the node that should start an election. */
  readonly node?: NodeId;
}

/** A documented difference from the source or the real system that is reported in the runs it affects. */
export interface DeviationFromSource {
  /** One of the keys in `about.differs`. */
  readonly key: string;
  /** True if the difference takes effect in this step. `facts` are all facts of the run so far. */
  readonly appliesTo: (step: Step, facts: readonly Fact[]) => boolean;
  /**
   * True if this difference from the source also affects ordinary runs, so the UI lists it without
   * showing a notice.
   */
  readonly isRoutine?: true;
}

/**
 * Describes how an algorithm is drawn and narrated. The scene and the narration do the actual
 * rendering.
 */
export interface Presentation {
  readonly roles: {
    readonly [role: string]: {
      readonly glyph: RoleGlyph;
      readonly word: string;
      /** Text key of the legend entry for this role, if the role name alone does not explain it. */
      readonly does?: string;
      /**
       * Nodes in this role are not cluster members: no node waits for them, and they need not know
       * the leader.
       */
      readonly outside?: true;
      /** Nodes in this role do not start an election on timeout, so no countdown is drawn. */
      readonly passive?: true;
      /** A default role that the algorithm may never use, so the fuzzer is not required to reach it. */
      readonly isOptional?: true;
    };
  };
  /** Styles by node kind, covering `Algorithm.kinds` and the kinds that workloads add. */
  readonly kinds?: { readonly [kind: string]: NodeKindStyle };
  readonly messages: { readonly [type: string]: (message: AnyMessage) => MessageStyle };
  /** True for traffic that recurs when nothing is wrong (heartbeats, pings). */
  readonly routine: (message: AnyMessage) => boolean;
  /**
   * Timers to display. For a `detection` timer, the longest setting bounds how long a leader crash
   * can go unnoticed.
   */
  readonly waits: {
    readonly [timer: string]: {
      readonly word: string;
      readonly arc: boolean;
      readonly detection?: boolean;
      /** The leader sends a round of heartbeats each time it sets this timer. */
      readonly heartbeat?: boolean;
      /**
       * Text key of the legend entry for the timer's arc, which says what the node does on expiry.
       */
      readonly until?: string;
    };
  };
  /**
   * Returns the period of routine traffic and the longest detection timeout, in microseconds, from
   * resolved parameters.
   */
  readonly periods: (params: object) => {
    readonly routineUs: Micros;
    readonly detectionUs: Micros;
  };
  /**
   * Translation key of the name for one election attempt (such as "ballot"), if the node's badge
   * shows a different number.
   */
  readonly attemptWord?: string;
  /**
   * Text key of the reason a node is the leader ("it holds the lock"). Sentences then give this
   * reason instead of the attempt number, which means little to readers.
   */
  readonly leadsBy?: string;
  /**
   * Returns the text key of the reason this node is the leader, shown with the attempt number ("a
   * majority elected it", in term 2), or null if there is nothing to add. `began` is true if the
   * node has led since the run began.
   */
  readonly electedBy?: (leader: {
    readonly node: NodeId;
    readonly world: WorldView;
    readonly params: object;
    readonly began: boolean;
  }) => string | null;
  /** While there is no leader, returns the lease or session that blocks a takeover, or null. */
  readonly heldBy?: (world: WorldView) => BlockingLease | null;
  /**
   * While there is no leader, returns an algorithm-specific explanation of what is missing, or
   * null.
   */
  readonly explainNoLeader?: (world: WorldView) => LeaderlessExplanation | null;
  /**
   * While there is one leader, describes anything unusual, or returns null. Replaces the usual
   * reason for its leadership.
   */
  readonly underLeader?: (world: WorldView, leader: NodeId) => TranslatablePhrase | null;
  /**
   * Returns the translation key that describes what a paused leader will do on resuming, before it
   * checks that it still leads. Null if there is nothing.
   */
  readonly onWaking?: (world: WorldView, node: NodeId) => string | null;
  /**
   * Called while there is one leader and only routine messages are in flight. Returns null if the
   * cluster is healthy or will recover by itself.
   */
  readonly stranded?: (world: WorldView, leader: NodeId) => StrandedNodes | null;
  /**
   * Leader actions that take another node's ID, such as adding or removing a member. Each predicate
   * says whether the action currently applies to that node.
   */
  readonly aboutNodes?: {
    readonly [action: string]: (world: WorldView, node: NodeId) => boolean;
  };
  /** Returns the text key and value of a node's badge (such as term 2), or null. */
  readonly badge: (state: LayerState) => { readonly word: string; readonly value: number } | null;
  /**
   * Caption functions by rule ID, used when that rule is the most significant in a step. A null
   * result selects the generic caption.
   */
  readonly sentences: { readonly [rule: string]: (step: Step) => TranslatablePhrase | null };
  /**
   * Returns the variables to list in the Node panel, named as in the paper and in display order.
   */
  readonly variables: (state: LayerState) => readonly {
    readonly name: string;
    readonly value: Json;
    readonly durable: boolean;
    readonly help?: string;
  }[];
  /**
   * Names of the variables that get a column in the Overview's node table, beside the role, badge and
   * leader. A column's heading is the text `column.<name>`, or else the name. A kind of node that has
   * none of these variables shows its first two simple values.
   */
  readonly keyVariables?: readonly string[];
  readonly decorations: (
    state: LayerState,
    world: WorldView,
    node: NodeId,
  ) => readonly NodeDecoration[];
  /**
   * Text keys for the algorithm's assumptions, and for the differences between this implementation
   * and its source.
   */
  readonly about: { readonly assumes: readonly string[]; readonly differs: readonly string[] };
  readonly deviations?: readonly DeviationFromSource[];
  /**
   * `ring`: nodes in order, each linked to its neighbor and skipping nodes that are down. `circle`:
   * every node talks to every other. `tiers`: `service` nodes above, `main` nodes below. With more
   * than 25 `main` nodes, the scene may use a grid instead of a circle.
   */
  readonly layout: 'ring' | 'circle' | 'tiers';
  readonly ring?: RingLayoutOptions;
  /** Set if candidates have `queue` decorations, so that they are drawn in the order of the queue. */
  readonly hasQueue?: true;
  /** All texts of this algorithm by language, then key. i18next templates: `{{name}}`. */
  readonly texts: { readonly en: { readonly [key: string]: string } };
}
