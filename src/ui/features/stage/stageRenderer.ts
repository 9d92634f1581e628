/**
 * Builds and paints the cluster view on every frame, independently of React. Its only animation
 * state is the transition of nodes to new positions, which runs on wall-clock time.
 */
import type { NodeId } from '../../../engine/protocol';
import type { SvgElementFactory } from '../../../render/cachedSvgElements';
import { StageSvgPainter, createDomSvgElementFactory } from '../../../render/sceneSvgPainter';
import { figures, hasDeclaredLayout, loadFigures } from '../../../render/loadFigures';
import type { OverlayPainter } from '../../../render/overlayPainter';
import {
  buildClusterScene,
  createStageSceneCache,
  getClusterNodeLayout,
} from '../../../drawing/clusterScene';
import { interpolateNodePositions } from '../../../drawing/layout/nodeLayout';
import type { NodeLayout } from '../../../drawing/layout/nodeLayout';
import type { NodeDrawingData, Point, StageScene, StageViewOptions } from '../../../drawing/types';
import { hasLogCards, hasLogGrid } from '../../../session/logs/logGrid';
import { holdsMessages } from '../../../session/moves/playedMoves';
import type { RunView } from '../../../session/types';

/** Wall-clock duration of the animation that moves nodes to new positions. */
export const NODE_MOVE_ANIMATION_MS = 400;

/**
 * The cluster view's drawing options, except `glide` (the node movement animation), which the
 * renderer manages itself.
 */
export type StageRendererOptions = Omit<StageViewOptions, 'glide'>;

const CLUSTER_BUILDER = {
  buildStageScene: buildClusterScene,
  getTargetNodeLayout: getClusterNodeLayout,
};

function easeInOutCubic(fraction: number): number {
  return fraction < 0.5
    ? 4 * fraction * fraction * fraction
    : 1 - 4 * (1 - fraction) * (1 - fraction) * (1 - fraction);
}

/**
 * Returns a key that identifies how the network is partitioned. When the key changes, the nodes
 * animate to new positions.
 */
function groupsKey(run: RunView): string {
  return run.world.groups.map((ids) => ids.join(' ')).join('|');
}

export class StageRenderer {
  private readonly painter: StageSvgPainter;
  private readonly memory = createStageSceneCache();
  /** The most recently painted drawing of the cluster, or null before the first frame. */
  scene: StageScene | null = null;
  private plan: NodeLayout | null = null;
  private overlay: OverlayPainter | null = null;
  /** Without the code for figures, the run rests on a frame. The next rest tries again. */
  private figureLoad: 'pending' | Error | null = null;
  private groups = '';
  private nodes = '';
  private glide: { readonly from: ReadonlyMap<NodeId, Point>; startMs: number } | null = null;

  constructor(
    svg: SVGElement,
    describe: (node: NodeDrawingData) => string,
    private readonly prefersReducedMotion: () => boolean,
    private readonly make: SvgElementFactory = createDomSvgElementFactory(svg.ownerDocument),
  ) {
    this.painter = new StageSvgPainter(svg, make, describe);
  }

  /** Paints one frame. Returns true while nodes are still moving, or code is loading. */
  paint(run: RunView, view: StageRendererOptions, wallMs: number): boolean {
    if (view.width <= 0 || view.height <= 0) return false;
    const rests = (view.resting !== undefined && run.playhead.event > 0) || holdsMessages(run);
    const isDeclared =
      hasDeclaredLayout(run.algorithm) ||
      hasLogCards(run) ||
      hasLogGrid(run) ||
      !!(view.seenBy ?? view.beat);
    if (!rests && !isDeclared) this.figureLoad = null;
    else if (this.awaitsFigures()) return true;
    if (isDeclared && figures === null) throw this.figureLoad as Error;
    const builder = ((rests || isDeclared) && figures) || CLUSTER_BUILDER;
    const plan = builder.getTargetNodeLayout(run, { ...view, glide: null }, this.memory);
    const glide = this.glideAt(run, plan, wallMs);
    const resting = builder === figures ? view.resting : undefined;
    this.scene = builder.buildStageScene(run, { ...view, glide, resting }, this.memory);
    this.painter.paint(this.scene);
    this.overlay ??= figures && new figures.OverlayPainter(this.make, this.painter);
    this.overlay?.paint(this.scene);
    return this.glide !== null;
  }

  private awaitsFigures(): boolean {
    if (figures === null && this.figureLoad === null) {
      this.figureLoad = 'pending';
      loadFigures().catch((error: Error) => {
        window.reportError(error);
        this.figureLoad = error;
      });
    }
    return figures === null && this.figureLoad === 'pending';
  }

  nodeElement(id: NodeId): SVGElement | null {
    return this.painter.nodeElement(id);
  }

  /**
   * Starts animating the nodes to new positions if the partition or their order has changed, and returns
   * the animation's progress.
   */
  private glideAt(run: RunView, plan: NodeLayout, wallMs: number): StageViewOptions['glide'] {
    const groups = `${groupsKey(run)};${plan.glideKey}`;
    const nodes = run.world.ids.join(' ');
    if (this.plan !== plan) {
      const moves = this.plan !== null && groups !== this.groups && nodes === this.nodes;
      const from = this.plan === null ? null : this.getCurrentPositions(this.plan, wallMs);
      this.glide =
        moves && from !== null && !this.prefersReducedMotion() ? { from, startMs: wallMs } : null;
      this.plan = plan;
      this.groups = groups;
      this.nodes = nodes;
    }
    if (this.glide === null) return null;
    const fraction = (wallMs - this.glide.startMs) / NODE_MOVE_ANIMATION_MS;
    if (fraction >= 1) {
      this.glide = null;
      return null;
    }
    return { from: this.glide.from, progress: easeInOutCubic(Math.max(0, fraction)) };
  }

  /** Returns the node positions at `wallMs`, including any movement animation in progress. */
  private getCurrentPositions(plan: NodeLayout, wallMs: number): ReadonlyMap<NodeId, Point> {
    if (this.glide === null) return plan.positions;
    const progress = easeInOutCubic(
      Math.min(1, (wallMs - this.glide.startMs) / NODE_MOVE_ANIMATION_MS),
    );
    return interpolateNodePositions(plan, { from: this.glide.from, progress });
  }
}
