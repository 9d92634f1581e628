/**
 * Types for the display list of the cluster view, which `buildStageScene` creates and the painters
 * read. Positions are CSS px within the stage, and angles are radians clockwise from the positive x
 * axis. Marks carry color roles, which the style sheet maps to colors.
 */
import type {
  SemanticColor,
  NodeKindGlyph,
  MessageShape,
  NodeId,
  RoleGlyph,
  Micros,
} from '../engine/protocol';
import type { NodeLabelFormat } from './labelSizes';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** An axis-aligned box, given by its top-left corner and size. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/**
 * A zoom factor (1 to 6), and the point of the enlarged scene that is at the stage's top-left
 * corner.
 */
export interface StageZoom {
  readonly scale: number;
  readonly x: number;
  readonly y: number;
}

/** The view settings that affect a scene, independent of the run. */
export interface SceneViewOptions {
  /** Stage size, in CSS px. */
  readonly width: number;
  readonly height: number;
  readonly messages: 'focus' | 'all';
  /** Messages are labeled in plain words instead of their real names. */
  readonly plainLabels?: boolean;
  /** True in presentation mode, where messages keep their full labels even on a small circle. */
  readonly present?: boolean;
  /** True in a lesson, where nodes stay large and a partition does not move them. */
  readonly steady?: boolean;
  /** Manually set node positions, as fractions (0 to 1) of the stage. */
  readonly positions: { readonly [node: NodeId]: readonly [number, number] };
  /** Null or absent when the whole scene is shown. */
  readonly zoom?: StageZoom | null;
  readonly selected: NodeId | null;
  readonly gathered: readonly NodeId[];
  /**
   * Nodes that the caption mentions or the pointer is over. They get a full label at any cluster
   * size.
   */
  readonly named?: readonly NodeId[];
  /** Send index of the message whose card is open, or null. */
  readonly pickedMessage: number | null;
  /** The link whose menu is open, or null. */
  readonly pickedLink: readonly [NodeId, NodeId] | null;
  /**
   * A layout transition in progress: the nodes' starting positions and the eased progress (0 to 1).
   */
  readonly glide: { readonly from: ReadonlyMap<NodeId, Point>; readonly progress: number } | null;
  /** The points drawn so far with the partition tool, or null if no stroke is in progress. */
  readonly stroke: readonly Point[] | null;
  /** Translates a key from the algorithm's presentation texts. */
  readonly words: (key: string, values?: { readonly [name: string]: string | number }) => string;
}

/** The amount of text shown: full labels up to 9 nodes, initials up to 15, and dots above that. */
export type LabelDetailLevel = 'words' | 'initials' | 'dots';

/** The circle on which the nodes are arranged. */
export interface ClusterCircleMark {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /**
   * Width-to-height ratio. The circle is stretched when labels need more space than the stage's
   * height allows.
   */
  readonly wide: number;
}

/** The jagged gap drawn between the groups of a network partition. */
export interface PartitionGapMark {
  /** The gap's center lines, which run from rim to rim or from the center to the rim. */
  readonly lines: readonly (readonly [Point, Point])[];
  /** The point where the lines meet if there are three or more, otherwise null. */
  readonly center: Point | null;
  /** Width of the gap, in px. */
  readonly width: number;
}

/** A tint behind a node that shows its partition group, used when the nodes do not move apart. */
export interface PartitionTintMark {
  readonly group: number;
  /** True if the node is cut off from the majority of the service. */
  readonly apart: boolean;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

/**
 * The link between two nodes. Its `state` is `whole` (up), `cut` (down in both directions) or
 * `oneWay` (up only from `a` to `b`).
 */
export interface NetworkLinkMark {
  readonly a: NodeId;
  readonly b: NodeId;
  readonly from: Point;
  readonly to: Point;
  readonly state: 'whole' | 'cut' | 'oneWay';
  /** Start and end of the break in the link, as fractions of the distance from `from` to `to`. */
  readonly partitionLineAt: number;
  readonly partitionLineEnd: number;
  /** True if the partition gap shows the break. Otherwise the link draws its own gap. */
  readonly crossesPartition: boolean;
  /** True if a command changed the link's settings in either direction during the run. */
  readonly altered: boolean;
  readonly picked: boolean;
}

/** The icon in a node's disc: its role's glyph, or `crashed` while it is down. */
export type NodeRoleIcon = RoleGlyph | 'crashed';

/** One voter's segment of a vote ring, between two angles. */
export interface VoteSegmentMark {
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
  readonly vote: 'yes' | 'no' | 'pending';
}

/**
 * The ring around a node, of which there is at most one. Remaining times are fractions (0 to 1) of
 * a full circle.
 */
export type NodeRingMark =
  | {
      readonly kind: 'countdown';
      /**
       * Remaining time, on a scale shared by all timers with the same name so that their arcs are
       * comparable.
       */
      readonly share: number;
      /** True while there is no established leader. */
      readonly racing: boolean;
      /** Text key that describes what the node does when the timer fires. */
      readonly word: string;
    }
  | { readonly kind: 'window'; readonly share: number; readonly word: string }
  | {
      readonly kind: 'arc';
      readonly share: number;
      readonly danger: boolean;
      readonly word: string;
    }
  | {
      readonly kind: 'lease';
      /** Remaining lease time according to the holder, or null if the node holds no lease. */
      readonly holder: number | null;
      /**
       * Remaining lease time according to the service, or null if the service has no lease running.
       */
      readonly service: number | null;
      /**
       * The range in which the holder still trusts the lease after the service has let it expire,
       * or null.
       */
      readonly danger: readonly [number, number] | null;
      readonly word: string;
    }
  | {
      readonly kind: 'voters';
      readonly segments: readonly VoteSegmentMark[];
      /** Votes needed to win, and votes received so far. */
      readonly need: number;
      readonly have: number;
      /** True if there are too many voters for individual segments, so a gauge is drawn instead. */
      readonly crowd: boolean;
      /** The gauge's current fill angle, and the angle at which it reaches a quorum. */
      readonly filled: number;
      readonly notch: number;
      /** True if the voters' names are shown on the segments. */
      readonly named: boolean;
      readonly word: string;
    };

/**
 * A counter, number or node name in a node's label. `swallowed` and `refused` chips are struck
 * through.
 */
export interface LabelChipMark {
  readonly what: 'count' | 'swallowed' | 'refused' | 'backs';
  readonly text: string;
  /** The algorithm's text key for the chip's legend entry, if it has one. */
  readonly word?: string;
  readonly alarm: boolean;
}

/** The number shown inside a node's disc. */
export interface NodeNumberPlateMark {
  readonly what: 'token' | 'door' | 'queue';
  readonly text: string;
  /** True if the issuer has revoked the token. The number is then struck through. */
  readonly spent?: boolean | undefined;
  /** The algorithm's text key for the number's legend entry, or an empty string. */
  readonly word: string;
}

/** The label beside a node. Its box depends on the layout, not on the values shown. */
export interface NodeLabelMark {
  readonly box: Box;
  /** The stage's width, used to keep text that overflows the box on the stage. */
  readonly stageWidth: number;
  readonly form: NodeLabelFormat;
  /** Horizontal alignment of the text within the box. */
  readonly align: 'start' | 'middle' | 'end';
  readonly badge: string;
  readonly belief: BeliefMark | null;
  readonly tally: TallyMark | null;
  readonly cells: LogCellsMark | null;
  readonly chips: readonly LabelChipMark[];
}

/**
 * A candidate's votes and the number it needs or, for a leader whose support is in doubt, its
 * reachable supporters and the number that its leadership rule requires.
 */
export interface TallyMark {
  readonly have: number;
  readonly need: number;
}

/**
 * The leader that a node believes in, or null if it knows none. `differs` is true if most other
 * nodes follow a different leader.
 */
export interface BeliefMark {
  readonly leader: NodeId | null;
  readonly differs: boolean;
}

/** The last entries of a node's log: the term of each, and how many of them are committed. */
export interface LogCellsMark {
  readonly terms: readonly (number | null)[];
  readonly committed: number;
  /** Number of log entries before the first one shown. */
  readonly before: number;
}

/** A persistent line between two nodes: a watch (`sight`) or a client connection (`tie`). */
export interface ConnectionLineMark {
  readonly kind: 'sight' | 'tie';
  readonly from: NodeId;
  readonly to: NodeId;
  readonly start: Point;
  /** Control point of the quadratic curve. */
  readonly bend: Point;
  readonly end: Point;
  /** The algorithm's text key for the line's legend entry, or an empty string. */
  readonly word: string;
}

/** An arrow from a node to its successor in a ring. */
export interface RingSuccessorArrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly start: Point;
  readonly end: Point;
  readonly bothWays: boolean;
  /** True if the arrow skips nodes, because the ring has closed around them. */
  readonly closed: boolean;
}

export interface NodeDrawingData {
  readonly id: NodeId;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly glyph: NodeRoleIcon;
  readonly kind: NodeKindGlyph;
  /** Text key for the node's kind. Empty if the algorithm has only one kind of node. */
  readonly kindWord: string;
  /**
   * Text key for the role's name. `roleSaid` holds the translated name, which can differ between
   * algorithm variants.
   */
  readonly roleWord: string;
  /** Text key for the legend entry of the role's glyph. */
  readonly roleDoes: string;
  readonly roleSaid: string;
  /** True if the node is an established leader, which is drawn with an amber fill. */
  readonly seated: boolean;
  /**
   * True if the node is still established but a majority follows a newer leader. The node is drawn
   * as a stale leader.
   */
  readonly superseded: boolean;
  /** True if the node believes it leads, although a leader is established in a later attempt. */
  readonly stale: boolean;
  /** True if the node has just won the election and the others have not heard yet. */
  readonly elected: boolean;
  /** True if another node is an established leader at the same time (split brain). */
  readonly split: boolean;
  readonly up: boolean;
  readonly paused: boolean;
  readonly writing: boolean;
  /** The direction of the node's clock drift, or null if its clock is accurate. */
  readonly clock: 'fast' | 'slow' | null;
  /** True if one of the node's timers is overdue and being held. */
  readonly heldTimer: boolean;
  /** True if writes to the node's disk never complete. */
  readonly diskStuck: boolean;
  /** True if the node's disk was erased and the node has not restarted since. */
  readonly wiped: boolean;
  readonly belief: NodeId | null;
  /** The node's term, ballot or epoch as text. Empty if it has none. */
  readonly badge: string;
  readonly ring: NodeRingMark | null;
  readonly plate: NodeNumberPlateMark | null;
  /** The node's position in a queue, starting at 1. It is 0 if the node is not queued. */
  readonly place: number;
  /** Null if there is no space for the node's label. */
  readonly label: NodeLabelMark | null;
  readonly selected: boolean;
  readonly gathered: boolean;
}

/**
 * How a message is drawn. A `pill` has a label or an initial, a `dot` is a small unlabeled shape,
 * and a `tick` is a short stroke for a routine message.
 */
export type MessageDisplayForm = 'pill' | 'dot' | 'tick';

export interface MessageDrawingData {
  /** The message's unique name, such as `n1>n2#14`. */
  readonly name: string;
  readonly sent: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly form: MessageDisplayForm;
  readonly shape: MessageShape;
  readonly color: SemanticColor;
  /** The pill's label or initial. Empty for dots and ticks. */
  readonly text: string;
  /** Center of the mark. */
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
  /** Direction of travel, from the sender's center to the receiver's. */
  readonly angle: number;
  /** The point where the path meets the mark: a pill's leading edge, or a dot's center. */
  readonly lineX: number;
  readonly lineY: number;
  /** The points where the path leaves the sender's rim and meets the receiver's rim. */
  readonly leaves: Point;
  readonly meets: Point;
  /**
   * The furthest point that the message can currently reach: the receiver's rim, or a partition
   * before it.
   */
  readonly aim: Point;
  /** True if the network created this message as a duplicate. */
  readonly copy: boolean;
  /**
   * The message's type, or the text key of its plain label, for the legend. Empty if the pill
   * already shows the full label.
   */
  readonly word: string;
  /** True if the message is stopped at a partition or waiting at the receiver. */
  readonly held: boolean;
  /** True if the message has arrived and is held until the user releases it. */
  readonly heldBack: boolean;
  readonly picked: boolean;
}

/**
 * The way in which a message was dropped. `tear` is at a partition, and `rim` is at the receiver.
 */
export type MessageDropKind = 'tear' | 'rim' | 'loss' | 'blocked';

export interface MessageDropMark {
  readonly sent: number;
  readonly kind: MessageDropKind;
  readonly x: number;
  readonly y: number;
  readonly angle: number;
  /** Runs from 0 when the message is dropped to 1 when the mark disappears. */
  readonly age: number;
}

/**
 * Counts of in-flight messages: those shown in full, the routine ones, and the routine ones drawn
 * as ticks.
 */
export interface MessageCounts {
  readonly shown: number;
  readonly quiet: number;
  readonly ticks: number;
}

/** A partition tool stroke in progress, and its effect. */
export interface PartitionStrokePreview {
  readonly points: readonly Point[];
  /** The node pairs whose links the stroke would cut. */
  readonly pairs: readonly (readonly [NodeId, NodeId])[];
  /** The resulting groups if the stroke would partition the cluster, otherwise null. */
  readonly groups: readonly (readonly NodeId[])[] | null;
}

export interface StageScene {
  readonly us: Micros;
  readonly width: number;
  readonly height: number;
  readonly detail: LabelDetailLevel;
  readonly table: ClusterCircleMark;
  readonly tear: PartitionGapMark | null;
  readonly grounds: readonly PartitionTintMark[];
  readonly links: readonly NetworkLinkMark[];
  readonly ring: readonly RingSuccessorArrow[];
  readonly ties: readonly ConnectionLineMark[];
  readonly nodes: readonly NodeDrawingData[];
  readonly messages: readonly MessageDrawingData[];
  readonly breaks: readonly MessageDropMark[];
  readonly stroke: PartitionStrokePreview | null;
  readonly counts: MessageCounts;
}
