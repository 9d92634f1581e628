/**
 * Types with which an algorithm describes how it is drawn and captioned. The UI reads only this
 * data, so it does not need to know which algorithm is running.
 */
import type { LayerState } from './layerTypes';
import type { AnyMessage } from './messageTypes';
import type { Fact, Step, WorldView } from './runRecordTypes';
import type { SidePanels } from './sidePanelTypes';
import type { Supervision } from './supervisionTypes';
import type { Json, Micros, NodeId } from './valueTypes';
import type { Deadline, NodeDecoration } from './decorationTypes';
import type { RecordCard, Replica, StorePanel } from './recordTypes';
import type { LogPresentation, ReplicationPresentation } from './logPresentationTypes';
import type { Texts, TranslatablePhrase } from './textTypes';

/**
 * The symbols that show a node's role without relying on color. `keeps` marks the leader among a
 * service's servers.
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
  /** One or two letters for diagrams that have no room for the label. */
  readonly initial: string;
  readonly shape: MessageShape;
  readonly color: SemanticColor;
  /**
   * A value drawn on the message, such as a ballot number or a fencing token. It follows the label,
   * or replaces a label that does not fit. At most 4 characters are drawn.
   */
  readonly carries?: number | string;
  /** A longer value, such as a list of IDs, that printed figures show instead of `carries`. */
  readonly contents?: string;
  /** Marks a `refusal` that answers no request, such as a closed connection. Lists do not call it rejected. */
  readonly isNotice?: true;
}

/**
 * The shape and icon of a kind of node. `server` is an ordinary
 * candidate, `store` is a service replica, and `client` uses a service. `person` is a customer,
 * and `bank` is a resource whose operations must not be repeated.
 */
export type NodeKindGlyph = 'server' | 'store' | 'client' | 'person' | 'bank';

/** `service` is for the servers of a coordination service. */
export type NodeKindPlacement = 'main' | 'service';

/**
 * The appearance of one kind of node. Kinds without a style are drawn as servers.
 */
export interface NodeKindStyle {
  readonly glyph: NodeKindGlyph;
  /** The translation key of the name for this kind of node, such as "replica" or "client". */
  readonly word: string;
  readonly place: NodeKindPlacement;
  /**
   * Replaces the algorithm's default badge for this kind of node, whose state differs from a
   * candidate's.
   */
  readonly badge?: Presentation['badge'];
  readonly variables?: Presentation['variables'];
  /**
   * The variables to display for each embedded protocol, by name. They are listed after the node's
   * own variables.
   */
  readonly parts?: { readonly [part: string]: Pick<Presentation, 'variables'> };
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
  /** The translation key of the word for what must expire, such as "lease". */
  readonly what: string;
  /** The node that holds the lease; null if it blocks every node. */
  readonly of: NodeId | null;
  /**
   * True if even the holder cannot use the lease again, because it has since restarted or released
   * it.
   */
  readonly isOld?: boolean;
  /**
   * The type of message that ends the lease early. While such a message is in flight, the remaining
   * time is unknown.
   */
  readonly endedBy?: string;
  readonly until: Deadline;
}

/** When a lease or session ends for its holder and for its grantor. A side that has none is null. */
export interface LeaseDeadlines {
  readonly holder: Deadline | null;
  readonly service: Deadline | null;
}

/** An algorithm-specific sentence that explains why there is no leader yet. */
export interface LeaderlessExplanation extends TranslatablePhrase {
  /**
   * The time at which the wait ends, if known. It fills the `{{left, duration}}` placeholder in the sentence.
   */
  readonly until?: Deadline;
  /** A variant that would have a leader again. The page offers it once no events remain. */
  readonly betterVariant?: string;
}

/**
 * Describes nodes that will never hear from the leader unless the user intervenes, and the action
 * that fixes this.
 */
export interface StrandedNodes {
  readonly phrase: TranslatablePhrase;
  readonly remedy: 'restart' | 'timeout' | 'heal' | 'replay';
  /** The node to restart, or the node that should start an election. */
  readonly node?: NodeId;
}

/**
 * A documented difference between the simulation and the paper or real system. The user is told
 * about it in runs that it affects.
 */
export interface DeviationFromSource {
  /** The translation key of the description. It must be listed in `about.differs`. */
  readonly key: string;
  /** True if the difference takes effect in this step. `facts` are all facts of the run so far. */
  readonly appliesTo: (step: Step, facts: readonly Fact[]) => boolean;
  /**
   * True if this difference from the source also affects ordinary runs, so the UI lists it without
   * showing a notice.
   */
  readonly isRoutine?: true;
}

/** Marks a step that the explanation of a violation must list. */
export interface StepAnnotation {
  /** What the step means, where its caption cannot say so. */
  readonly note: TranslatablePhrase;
  /** Earlier events that the note relies on. */
  readonly causes: readonly number[];
}

/** Is called with every step of a run, in order. */
export type StepAnnotator = (step: Step) => StepAnnotation | null;

/**
 * How a rule's steps are told. A presentation stops at the first `main` or `detail` step after each
 * fault, or with `each` at its repeats too. Automatic playback waits only at `main` steps, and at most
 * twice between the user's actions. `main if told` is no stop, but counts as `main` if it captions a key
 * event. `routine` is for heartbeats and renewals, which are told once, after an election. A `minor`
 * step is no stop either, and a round leaves it out if anything else happens.
 */
export type RuleImportance =
  | 'main'
  | 'main each'
  | 'main if told'
  | 'detail'
  | 'detail each'
  | 'routine'
  | 'minor';

/**
 * Which of a rule's steps get no row: `always`, or the `repeats` of a row that its node already has. A
 * change of role or belief keeps its row.
 */
export type Unlisted = 'always' | 'repeats';

/** Describes how an algorithm's nodes and messages are drawn and captioned. */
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
      /**
       * True if the algorithm may never use this default role, so fuzz tests are not required to
       * reach it.
       */
      readonly isOptional?: true;
    };
  };
  /** The appearance of each kind of node, including the kinds that workloads add. */
  readonly kinds?: { readonly [kind: string]: NodeKindStyle };
  readonly messages: { readonly [type: string]: (message: AnyMessage) => MessageStyle };
  /**
   * The types of message that grant a vote or a promise whenever their shape is `grant`. `defineAlgorithm()` adds
   * those with a fixed style.
   */
  readonly grants?: readonly string[];
  /** Labels a held message, if the user needs more than its type and `carries` to choose it. */
  readonly labelHeld?: (message: AnyMessage) => {
    readonly value: string;
    /** What the picture shows by a sign, such as a reply's answer. Menus and screen readers add it. */
    readonly detail?: string | undefined;
  };
  /** True for traffic that recurs when nothing is wrong (heartbeats, pings). */
  readonly routine: (message: AnyMessage) => boolean;
  /**
   * Types of message that stay in the background even when a new leader sends them, unless their shape
   * is `refusal` or `announce`. Unlike `routine`, this affects only the views.
   */
  readonly bookkeeping?: readonly string[];
  /**
   * The timers to draw. The longest setting of a `detection` timer is the longest time that a
   * leader crash can go unnoticed.
   */
  readonly waits: {
    readonly [timer: string]: {
      readonly word: string;
      readonly arc: boolean;
      readonly detection?: boolean;
      /**
       * Text key of the legend entry for the timer's arc, which says what the node does on expiry.
       */
      readonly until?: string;
      /** The rule with which the timer lets messages that arrive exactly at its deadline go first. */
      readonly deadlineRule?: string;
      /** True if the timer waits for a reply, so that its expiry belongs to the election of the request. */
      readonly awaitsReply?: true;
    };
  };
  /**
   * Returns the period of routine traffic and the longest detection timeout, in microseconds, from
   * resolved parameters.
   */
  readonly periods: (params: object) => {
    readonly routineUs: Micros;
    readonly detectionUs: Micros;
    /** The longest time for which a failed client keeps the leader's lock from the others. */
    readonly handoverUs?: Micros;
  };
  /**
   * The translation key of the algorithm's word for an election attempt, such as "ballot". Needed
   * only if the node's badge shows a different number.
   */
  readonly attemptWord?: string;
  /**
   * The translation key of the reason a node is the leader, such as "it holds the lock". If set,
   * captions give this reason instead of the term or ballot number.
   */
  readonly leadsBy?: string;
  /**
   * Returns the translation key of how this node became the leader, such as "a majority elected
   * it", or null to give no reason. The reason is shown with the term or ballot. `began` is true if
   * the node has led since the run began.
   */
  readonly electedBy?: (leader: {
    readonly node: NodeId;
    readonly world: WorldView;
    readonly params: object;
    readonly began: boolean;
  }) => string | null;
  /**
   * Returns the lease or session that must expire before a new leader can take over, or null if
   * there is none. Called only while there is no leader.
   */
  readonly heldBy?: (world: WorldView) => BlockingLease | null;
  /** Returns a live node's lease or session, for the Node panel and captions. */
  readonly lease?: (world: WorldView, node: NodeId) => LeaseDeadlines | null;
  /**
   * Returns a sentence that explains why there is no leader, or null if the algorithm has nothing
   * specific to say.
   */
  readonly explainNoLeader?: (world: WorldView) => LeaderlessExplanation | null;
  /**
   * Returns a sentence about anything unusual in the current leader's situation, or null if all is
   * normal. It is shown instead of the reason the node is the leader, and only for a working leader.
   */
  readonly underLeader?: (world: WorldView, leader: NodeId) => LeaderlessExplanation | null;
  /**
   * Returns the translation key of what a paused leader will do when it resumes, before checking
   * that it is still the leader. Returns null if it will do nothing.
   */
  readonly onWaking?: (world: WorldView, node: NodeId) => string | null;
  /**
   * Returns the nodes that will never hear from the leader without user action, or null if there
   * are none. Called when there is one leader and only routine messages, such as heartbeats, are in
   * flight.
   */
  readonly stranded?: (world: WorldView, leader: NodeId) => StrandedNodes | null;
  /**
   * Says why several leaders remain although the network has healed, or returns null if the nodes may
   * still resolve that. Called only while all links are up, every live node is running and follows
   * one of the `leaders`, and only routine messages are in flight.
   */
  readonly explainSplitBrain?: (
    world: WorldView,
    leaders: readonly NodeId[],
  ) => StrandedNodes | null;
  /** True if the nodes form a ring in which no message gets past a crashed node. */
  readonly needsIntactRing?: (world: WorldView) => boolean;
  /** True if the algorithm's guarantees end with the first lost message. */
  readonly assumesNoLoss?: true;
  /** The actions in a node's first menu, such as resigning, each with the role that gets it there, or `any`. */
  readonly mainActions?: { readonly [action: string]: string };
  /**
   * Leader actions that take another node's ID, such as adding or removing a member. Each predicate
   * says whether the action currently applies to that node.
   */
  readonly aboutNodes?: {
    readonly [action: string]: (world: WorldView, node: NodeId) => boolean;
  };
  /**
   * Returns the label and number shown on a node, such as "term 2". Returns null to show no badge.
   */
  readonly badge: (state: LayerState) => { readonly word: string; readonly value: number } | null;
  /**
   * Functions that write a step's caption, by the ID of the most significant rule applied in that
   * step. If a function returns null, the generic caption is used.
   */
  readonly sentences: { readonly [rule: string]: (step: Step) => TranslatablePhrase | null };
  /**
   * The reason (the `why` of a role change) with which a node joins an election in progress.
   * Captions do not describe that node as starting an election.
   */
  readonly joinReason?: string;
  /**
   * True if nodes change their leader without an election. A key event about one node's change then
   * gets the caption of the step that caused it.
   */
  readonly explainsLeaderChanges?: true;
  /**
   * By the key of a caption, or the start of one. The rule table supplies those of its captions. If
   * all are `minor`, a presentation stops at each message of the election.
   */
  readonly importances: { readonly [captionKey: string]: RuleImportance };
  /** The actions that differ from their rows' keys, by those keys. See `RuleDefinition.action`. */
  readonly actions: { readonly [rowKey: string]: string };
  /** By the same keys as `importances`, or `gets.TYPE` for a message that no rule captions. */
  readonly unlisted?: { readonly [captionKey: string]: Unlisted };
  /**
   * Returns the variables to list in the Node panel, named as in the paper and in display order.
   */
  readonly variables: (state: LayerState) => readonly {
    readonly name: string;
    readonly value: Json;
    /** Replaces `name` on the page. JSON output keeps `name`. */
    readonly label?: string;
    /** Replaces `value` on the page. JSON output keeps `value`. */
    readonly shown?: Json;
    readonly durable: boolean;
    readonly help?: string;
  }[];
  /**
   * The variables that get their own column in the Overview panel's node table. The heading is the
   * text with the key `column.<name>`, or else the variable name. A node with none of these
   * variables shows its first two simple values, unless it is a candidate of a `store`.
   */
  readonly keyVariables?: readonly string[];
  /** The variables in the CLI's text summary of a run. Defaults to `keyVariables`. */
  readonly summaryVariables?: readonly string[];
  readonly logs?: LogPresentation;
  readonly replication?: ReplicationPresentation;
  readonly createStepAnnotator?: (candidates: readonly NodeId[]) => StepAnnotator;
  readonly decorations: (
    state: LayerState,
    world: WorldView,
    node: NodeId,
  ) => readonly NodeDecoration[];
  /**
   * Offers one node's view. Of the other nodes, these decorations may read only the IDs and priorities.
   */
  readonly nodeView?: Pick<Presentation, 'decorations'>;
  /**
   * Text keys for the algorithm's assumptions, and for the differences between this implementation
   * and its source.
   */
  readonly about: { readonly assumes: readonly string[]; readonly differs: readonly string[] };
  readonly deviations?: readonly DeviationFromSource[];
  /**
   * How nodes are arranged. `ring` links each node to its next running neighbor. `circle` is for
   * nodes that all talk to each other, and may become a grid above 25 nodes. A `store`, or a workload's
   * `panels` or `supervision`, brings its own layout.
   */
  readonly layout: 'ring' | 'circle';
  /** Orders a `circle` clockwise from a gap on top, without lines to the leader. */
  readonly chain?: (world: WorldView) => readonly NodeId[];
  /** The translation keys of two short lines in the middle of the disc that state the main rule. */
  readonly centerText?: { readonly title: string; readonly detail: string };
  /** Who supervises whom. It replaces the algorithm's layout. */
  readonly supervision?: (world: WorldView) => Supervision;
  /** A small card beside the disc. Leading rows are the last to be folded. */
  readonly card?: (world: WorldView) => RecordCard;
  /** The service in which the candidates keep their records. `centerText` is then its heading. */
  readonly store?: (world: WorldView) => StorePanel;
  /** A server of the `store`, for `view.replicas`. */
  readonly replica?: (world: WorldView, node: NodeId) => Replica;
  /** A workload's panels beside the candidates. */
  readonly panels?: SidePanels;
  /** True if nodes have `countdown` decorations, so that the layout leaves room for their bars. */
  readonly hasCountdowns?: true;
  readonly ring?: RingLayoutOptions;
  /** Returns a node's parent in the spanning tree that the algorithm builds, or null if it has none. */
  readonly treeParent?: (state: LayerState) => NodeId | null;
  readonly texts: { readonly en: Texts };
}
