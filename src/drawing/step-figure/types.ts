/** The display list of a step that is drawn as a figure. */
import type { MessageShape, NodeId, SemanticColor } from '../../engine/protocol';
import type { Curve, Disc } from '../arrows/curves';
import type { NodeButtonsMark } from '../held/placeNodeButtons';
import type { Box, Point } from '../types';

/** What a figure tells while the run stands still. */
export type FigureSubject =
  /** The step that ends at the playhead, if there is one. */
  | {
      readonly of: 'step';
      /** Take the place of the step's own events. */
      readonly events?: readonly number[];
      /** If the step is a command, also names the messages in flight, from which a class predicts its effect. */
      readonly keepsFlights?: boolean;
    }
  /** One event: by default the last, if the playhead is at its time. */
  | { readonly of: 'event'; readonly event?: number }
  /** What is in flight, or one such message, and nothing of the past, which could answer an open question. */
  | { readonly of: 'question'; readonly message?: number | null };

/** `main` is what the step does, `cause` what led to it, and `trail` what came before. `crowd` is what other nodes do in a large step. */
export type ArrowWeight = 'main' | 'cause' | 'trail' | 'crowd';

/** What is known of a message at the playhead. */
export type KnownFate = 'flying' | 'delivered' | 'lost';

export interface FigureArrowMark extends Curve {
  /** Equal messages between the same two places share an arrow. */
  readonly sent: readonly number[];
  readonly from: NodeId;
  readonly to: NodeId;
  readonly weight: ArrowWeight;
  readonly color: SemanticColor;
  readonly isReply: boolean;
  /** Each of several elections has its own line style. */
  readonly election: number | undefined;
  readonly fate: KnownFate;
  /** The way that remains, if the arrow ends before its receiver. */
  readonly rest: Curve | null;
  readonly headLength: number;
  /** The curve as a few straight lines, for finding the arrow under the pointer. */
  readonly points: readonly Point[];
}

export interface FigureLabelMark extends Box {
  /** Empty for a held heartbeat, which is drawn as a heart. A held message's name can have two lines. */
  readonly text: string;
  readonly isStrong: boolean;
  readonly color: SemanticColor;
  readonly shape: MessageShape;
  readonly election: number | undefined;
  /** The messages that it names. The first is that of the arrow at which it lies. */
  readonly sent: readonly number[];
  /** The point on the arrow to which a line leads, if the label lies apart. */
  readonly anchor: Point | null;
}

export interface FigureDotMark extends Point {
  readonly sent: number;
  readonly color: SemanticColor;
}

export interface StepFigureMarks {
  readonly arrows: readonly FigureArrowMark[];
  readonly labels: readonly FigureLabelMark[];
  readonly clocks: readonly Disc[];
  /** The other messages in flight. */
  readonly dots: readonly FigureDotMark[];
  readonly density: 'sparse' | 'dense' | 'crowded';
  /** True if the lines and timer arcs fade. */
  readonly fadesRest: boolean;
  readonly picked: number | null;
  /** Set if the labels are held messages. `target` is the least size of the area in which a click hits one. */
  readonly held?: { readonly buttons: readonly NodeButtonsMark[]; readonly target: number };
}
