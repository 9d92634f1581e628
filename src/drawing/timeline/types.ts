/** The display list of the timeline. Time runs to the right, to scale, and each node has a lane. */
import type { MessageDeliveryStatus, MessageStyle, Micros, NodeId } from '../../engine/protocol';
import type { EventSymbol, EventSymbolStyle } from '../../narration/key-events/keyEvent';
import type { Lane, PartitionMark } from '../steps/diagramTypes';
import type { Box, Point } from '../types';

export interface TimelinePlot extends Box {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** The distance between two lanes. */
  readonly pitch: number;
  readonly getX: (us: Micros) => number;
  readonly getY: (node: NodeId) => number;
}

export interface TimelineArrow {
  /** The message's index in the trace. */
  readonly sent: number;
  readonly start: Point;
  readonly end: Point;
  /** Where the message leaves the inbox. It equals `end.x` if the message did not wait. */
  readonly handledX: number;
  readonly fate: MessageDeliveryStatus;
  readonly type: string;
  readonly face: MessageStyle;
  readonly routine: boolean;
}

/** The box is the time for which a timeout ran. */
export interface TimeoutBar extends Box {
  readonly kind: 'expired' | 'running' | 'routine';
  /** The end of the bar's outline, which is the deadline. */
  readonly dueX: number;
  /** Where the timer fires. That is after the deadline if the node is paused or busy, or timers are held. */
  readonly firedX: number | null;
}

export interface TimelineText extends Point {
  readonly text: string;
  readonly kind:
    | 'name'
    | 'leader'
    | 'down'
    | 'initial'
    | 'tick'
    | 'term'
    | 'message'
    | TimeoutBar['kind'];
}

export interface TimelineLine {
  readonly kind: 'grid' | 'guide' | 'fault' | 'first' | 'tie' | 'paused' | 'traffic' | 'playhead';
  readonly from: Point;
  readonly to: Point;
}

export interface TimelineDot extends Point {
  readonly kind: 'timer' | 'written' | 'start' | 'request';
}

export interface TimelineMarks {
  /** Lanes and partitions are those of a diagram of steps, so their x and y are swapped. */
  readonly lanes: readonly Lane[];
  readonly partitions: readonly PartitionMark[];
  readonly bars: readonly TimeoutBar[];
  readonly arrows: readonly TimelineArrow[];
  readonly lines: readonly TimelineLine[];
  readonly dots: readonly TimelineDot[];
  readonly symbols: readonly (Point & {
    readonly kind: EventSymbol;
    readonly look: EventSymbolStyle;
  })[];
  readonly texts: readonly TimelineText[];
}

export interface TimelineScene extends TimelineMarks {
  readonly plot: TimelinePlot;
}

export interface TimelineWording {
  readonly fineAxis: (us: Micros, stepUs: Micros, lastUs: Micros) => string;
  readonly duration: (us: Micros) => string;
  /** Stands in place of the length of a timeout that a command ended early. */
  readonly forced: string;
  /** Translates one of the algorithm's text keys. */
  readonly words: (key: string) => string;
}
