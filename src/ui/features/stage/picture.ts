/**
 * Builds and paints the stage's scene on every frame, independently of React. Its only animation
 * state is the wall-clock glide of nodes to new positions.
 */
import type { NodeId } from '../../../engine/protocol';
import type { Maker } from '../../../render/elements';
import { SvgPainter, svgMaker } from '../../../render/svgPainter';
import { buildScene, createSceneMemory, positionsOf } from '../../../scene/buildScene';
import { glidden } from '../../../scene/positions';
import type { Positions } from '../../../scene/positions';
import type { NodeMark, Point, Scene, SceneView } from '../../../scene/types';
import type { RunView } from '../../../session/types';

/** Wall-clock duration of the animation that moves nodes to new positions. */
export const GLIDE_MS = 400;

/** The scene view without `glide`, which the renderer manages itself. */
export type View = Omit<SceneView, 'glide'>;

function eased(share: number): number {
  return share < 0.5 ? 4 * share * share * share : 1 - 4 * (1 - share) * (1 - share) * (1 - share);
}

/** Identifies the current partition groups. A change starts a glide. */
function groupsKey(run: RunView): string {
  return run.world.groups.map((ids) => ids.join(' ')).join('|');
}

export class Picture {
  private readonly painter: SvgPainter;
  private readonly memory = createSceneMemory();
  /** The last painted scene, or null before the first frame. */
  scene: Scene | null = null;
  private plan: Positions | null = null;
  private groups = '';
  private nodes = '';
  private glide: { readonly from: ReadonlyMap<NodeId, Point>; startMs: number } | null = null;

  constructor(
    svg: SVGElement,
    describe: (node: NodeMark) => string,
    private readonly stepsInstead: () => boolean,
    make: Maker = svgMaker(svg.ownerDocument),
  ) {
    this.painter = new SvgPainter(svg, make, describe);
  }

  /** Paints one frame. Returns true while a glide is in progress. */
  paint(run: RunView, view: View, wallMs: number): boolean {
    if (view.width <= 0 || view.height <= 0) return false;
    const glide = this.glideAt(run, { ...view, glide: null }, wallMs);
    this.scene = buildScene(run, { ...view, glide }, this.memory);
    this.painter.paint(this.scene);
    return this.glide !== null;
  }

  nodeElement(id: NodeId): SVGElement | null {
    return this.painter.nodeElement(id);
  }

  /** Starts a glide if the partition groups have changed, and returns its progress. */
  private glideAt(run: RunView, view: SceneView, wallMs: number): SceneView['glide'] {
    const plan = positionsOf(run, view, this.memory);
    const groups = groupsKey(run);
    const nodes = run.world.ids.join(' ');
    if (this.plan !== plan) {
      const moves = this.plan !== null && groups !== this.groups && nodes === this.nodes;
      const from = this.plan === null ? null : this.where(this.plan, wallMs);
      this.glide =
        moves && from !== null && !this.stepsInstead() ? { from, startMs: wallMs } : null;
      this.plan = plan;
      this.groups = groups;
      this.nodes = nodes;
    }
    if (this.glide === null) return null;
    const share = (wallMs - this.glide.startMs) / GLIDE_MS;
    if (share >= 1) {
      this.glide = null;
      return null;
    }
    return { from: this.glide.from, progress: eased(Math.max(0, share)) };
  }

  /** Returns the node positions at `wallMs`, taking a running glide into account. */
  private where(plan: Positions, wallMs: number): ReadonlyMap<NodeId, Point> {
    if (this.glide === null) return plan.positions;
    const progress = eased(Math.min(1, (wallMs - this.glide.startMs) / GLIDE_MS));
    return glidden(plan, { from: this.glide.from, progress });
  }
}
