/** The display list of a sequence diagram of steps. Time runs downward, with one row for each step. */
import type { MessageStyle, NodeId } from '../../engine/protocol';
import type { EventRange } from '../../narration/steps/stepRows';

/** `claims` is a leader that is unconfirmed or stale, and `stands` is a candidate. */
export type LaneStatus = 'leads' | 'claims' | 'stands' | 'plain' | 'down' | 'paused';

/** A row and its place. The rows of a diagram are in the order of the run. */
export interface PlacedRow extends EventRange {
  /** The events that get a mark. A band has none. */
  readonly events: readonly number[];
  readonly top: number;
  /** The height of the row's marks. */
  readonly y: number;
  readonly bottom: number;
}

export interface Lane {
  readonly node: NodeId;
  readonly x: number;
  readonly spans: readonly {
    readonly status: LaneStatus;
    readonly y1: number;
    readonly y2: number;
  }[];
}

export interface StepMark {
  readonly node: NodeId;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly kind: 'dot' | 'timer' | 'crown' | 'crash' | 'repair' | 'fault';
  readonly status: LaneStatus;
  readonly isFocused: boolean;
}

export interface StepArrow {
  /** The message's index in the trace. */
  readonly sent: number;
  readonly path: string;
  /** Set if the sender has no mark there. */
  readonly origin: { readonly x: number; readonly y: number } | null;
  readonly tip: { readonly x: number; readonly y: number; readonly degrees: number };
  readonly middle: { readonly x: number; readonly y: number };
  readonly end: 'delivered' | 'lost' | 'flying';
  readonly weight: 'faint' | 'normal' | 'bold';
  readonly color: MessageStyle['color'];
  readonly isReply: boolean;
  readonly value: {
    readonly text: string;
    readonly x: number;
    readonly y: number;
    readonly width: number;
  } | null;
}

/** A period in which the nodes are split into groups. */
export interface PartitionMark {
  readonly y1: number;
  readonly y2: number;
  /** The borders between neighboring lanes of different groups. */
  readonly xs: readonly number[];
  /** The lanes of the smallest group, if borders alone would not show who belongs together. */
  readonly shadedXs: readonly number[];
}

export interface StepDiagramLayout {
  readonly width: number;
  readonly height: number;
  /** The distance between two lanes. */
  readonly pitch: number;
  readonly lanes: readonly Lane[];
  readonly partitions: readonly PartitionMark[];
  readonly arrows: readonly StepArrow[];
  readonly marks: readonly StepMark[];
  /** Set if crowded rows leave out the messages of all nodes but this one. */
  readonly onlyNode: NodeId | null;
}
