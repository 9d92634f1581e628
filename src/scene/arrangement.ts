/**
 * Chooses the node layout for a run: the one with the largest labels that causes no overlaps. Both
 * stage dimensions matter, because a short, wide stage is as cramped as a narrow one.
 */
import type { Face, KindPlace, NodeId } from '../engine/protocol';
import type { RunView } from '../session/types';
import type { LabelRoom } from './labelDetail';
import { NARROW_PX, detailOf, labelsToTry } from './labelDetail';
import { labelFaults, placeLabels } from './labels';
import { planPositions } from './positions';
import type { Cast, Positions, Stage } from './positions';

/**
 * A cluster circle whose radius is below this fraction of the stage's shorter side leaves too
 * little space for messages.
 */
const TABLE_SHARE = 0.24;

/** Smaller labels are preferred over nodes with a radius below this, in px. */
const RADIUS_LEAST = 10;

/** In a large cluster, label placement is tested for only every nth node. */
const TRIED_EACH = 8;

function placeOf(face: Face, kind: string): KindPlace {
  return face.kinds?.[kind]?.place ?? 'main';
}

/** Collects the run's nodes, their partition groups, and the stage region of each node. */
export function castOf(run: RunView): Cast {
  const { world } = run;
  const { face } = run.algorithm;
  const places = new Map<NodeId, KindPlace>();
  if (face.kinds !== undefined) {
    for (const id of world.ids) {
      const place = placeOf(face, world.node(id).kind);
      if (place !== 'main') places.set(id, place);
    }
  }
  const main = world.ids.filter((id) => !places.has(id));
  const order = face.layout === 'ring' ? face.ring?.order?.(world) : undefined;
  return {
    ids: world.ids,
    main: order === undefined ? main : order.filter((id) => main.includes(id)),
    places,
    groups: world.groups,
    layout: face.layout,
  };
}

/** Returns the layouts to try, best first: labels beside the circle, or above and below it. */
function variants(cast: Cast, stage: Stage, label: LabelRoom): readonly Positions[] {
  const width = stage.width - stage.reserveRight;
  const words = detailOf(cast.ids.length) === 'words';
  const plan = (beside: boolean): Positions => planPositions(cast, stage, label, beside);
  if (cast.layout === 'tiers') return [plan(true)];
  if (label.form === 'short' && words) return [plan(true)];
  if (!words || width < NARROW_PX) return [plan(false)];
  const wide = plan(true);
  const tall = plan(false);
  return tall.radius > wide.radius ? [tall, wide] : [wide, tall];
}

/**
 * Returns the layout with the largest labels that fit or, if none fits, the one with the fewest
 * conflicts.
 */
export function arrange(cast: Cast, stage: Stage): Positions {
  const detail = detailOf(cast.ids.length);
  const width = Math.max(1, stage.width - stage.reserveRight);
  const least = TABLE_SHARE * Math.min(width, stage.height);
  // In a large cluster only a few nodes get a full label at a time, so testing a sample is enough.
  const tried = detail === 'dots' ? cast.ids.filter((_, at) => at % TRIED_EACH === 0) : cast.ids;
  let best: Positions | null = null;
  let fewest = Infinity;
  for (const label of labelsToTry(detail, width, cast.ids.length)) {
    for (const plan of variants(cast, stage, label)) {
      const places = placeLabels(plan, tried, width, stage.height);
      const faults = labelFaults(plan, places, tried, width, stage.height);
      const tight = plan.table.radius > 0 && plan.table.radius < least;
      const cramped = tight || (tried === cast.ids && plan.nodeRadius < RADIUS_LEAST) ? 0.5 : 0;
      if (faults + cramped < fewest) {
        best = plan;
        fewest = faults + cramped;
      }
      if (fewest === 0) return plan;
    }
  }
  return best ?? planPositions(cast, stage, { form: 'small', w: 28, h: 16 }, false);
}
