/** The interface of the layouts that an algorithm's or a workload's declared data selects. */
import type { NodeId } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import type { Arrangement } from '../clusterScene';
import type { Point, StageScene, StageViewOptions } from '../types';

/** A layout at one playhead. Zoom, gliding and manual positions are applied for it. */
export interface LayoutFrame<A extends Arrangement = Arrangement> {
  /**
   * What `arrange` depends on besides the view's size and mode, the nodes and the partition, such as
   * the order of the rows. The nodes glide when it changes.
   */
  readonly key: string;
  arrange(): A;
  /**
   * Returns the marks that replace those of `scene`, which has the usual nodes, lines and messages.
   * `positions` is where the nodes are in this frame, including the folded ones.
   */
  draw(
    arrangement: A,
    scene: StageScene,
    positions: ReadonlyMap<NodeId, Point>,
  ): Partial<StageScene>;
}

/** Returns null for a run that does not declare the layout's data. */
export type DeclaredLayout = (run: RunView, view: StageViewOptions) => LayoutFrame | null;
