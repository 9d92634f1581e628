/**
 * Builds the stage's display list as a pure function of the run at its playhead and the view
 * settings. The result is the same when playing forward, backward or after a seek: the cache holds
 * only values that would be recomputed identically.
 */
import type { NodeId, NodeView, Ornament } from '../engine/protocol';
import { chronicleOf } from '../narration/chronicle';
import { serversOf } from '../narration/service';
import type { RunView } from '../session/types';
import { getOwn } from '../lib/getOwn';
import { arrange, castOf } from './arrangement';
import { breakMarks } from './breakMarks';
import type { MessageMemory } from './messageMarks';
import { networkRulesNow } from './networkRules';
import { placeLabels } from './labels';
import type { LabelPlace } from './labels';
import { FlightPaths } from './flightPaths';
import { addTies, ringSteps } from './lines';
import { linkMarks } from './linkMarks';
import { messageMarks } from './messageMarks';
import { instantOf, nodeMark, wornBy } from './nodeMarks';
import type { Instant } from './nodeMarks';
import { glidden } from './positions';
import type { Cast, Positions } from './positions';
import { strokeMark } from './stroke';
import type {
  GroundMark,
  LinkMark,
  NodeMark,
  Point,
  RingStepMark,
  Scene,
  SceneView,
  TieMark,
  Zoom,
} from './types';
import { labelPositions, labelRoom, zoomStep, zoomedPlan } from './zoom';

/** A node layout, with the inputs that it was computed from. */
interface Layout {
  readonly key: string;
  readonly cast: Cast;
  readonly plan: Positions;
  readonly labels: Map<string, ReadonlyMap<NodeId, LabelPlace>>;
}

interface LastLinks {
  readonly key: string;
  readonly positions: ReadonlyMap<NodeId, Point>;
  readonly cuts: object;
  readonly networkRules: object;
  readonly marks: readonly LinkMark[];
}

/** Intermediate results that a stage keeps from its last scene to speed up the next one. */
export interface SceneMemory {
  layout: Layout | null;
  closer: { readonly of: Layout; readonly zoom: Zoom; readonly plan: Positions } | null;
  links: LastLinks | null;
  paths: FlightPaths | null;
  readonly messages: MessageMemory;
}

export function createSceneMemory(): SceneMemory {
  return {
    layout: null,
    closer: null,
    links: null,
    paths: null,
    messages: { choice: null, settled: null, burst: null },
  };
}

function layoutKey(cast: Cast, view: SceneView): string {
  const groups = cast.groups.map((ids) => ids.join(' ')).join('|');
  let positions = '';
  for (const id of cast.ids) {
    const given = getOwn(view.positions, id);
    if (given !== undefined) positions += `${id}@${given.join(',')}`;
  }
  let places = '';
  for (const [id, place] of cast.places) places += `${id}:${place} `;
  return `${cast.layout};${cast.ids.join(' ')};${cast.main.join(' ')};${places};${groups};${view.width}x${view.height}-${view.reserveRight}${view.present === true ? 'p' : ''};${positions}`;
}

function layoutOf(run: RunView, view: SceneView, memory: SceneMemory): Layout {
  const cast = castOf(run);
  const key = layoutKey(cast, view);
  if (memory.layout?.key === key) return memory.layout;
  memory.layout = { key, cast, plan: arrange(cast, view), labels: new Map() };
  return memory.layout;
}

/**
 * Returns the node layout at the playhead without animation. A layout transition moves the nodes
 * toward these positions.
 */
export function positionsOf(run: RunView, view: SceneView, memory: SceneMemory): Positions {
  return planOf(layoutOf(run, view, memory), view, memory);
}

/** Returns the layout with the view's zoom and pan applied. */
function planOf(layout: Layout, view: SceneView, memory: SceneMemory): Positions {
  const { zoom } = view;
  if (!zoom) return layout.plan;
  if (memory.closer?.of !== layout || memory.closer.zoom !== zoom) {
    memory.closer = { of: layout, zoom, plan: zoomedPlan(layout.plan, view, zoom) };
  }
  return memory.closer.plan;
}

function labelsOf(
  layout: Layout,
  named: readonly NodeId[],
  small: readonly NodeId[],
  view: SceneView,
): ReadonlyMap<NodeId, LabelPlace> {
  const step = view.zoom ? zoomStep(view.zoom.scale) : null;
  const key = `${step} ${named.join(' ')}`;
  let places = layout.labels.get(key);
  if (places === undefined) {
    if (layout.labels.size > 64) layout.labels.clear();
    const { w, h } = labelRoom(view, step ?? 0);
    const plan = step === null ? layout.plan : labelPositions(layout.plan, view, step);
    places = placeLabels(plan, named, w, h, small);
    layout.labels.set(key, places);
  }
  return places;
}

/**
 * Returns a predicate for the node pairs that normally communicate. Only their links are drawn
 * while idle.
 */
function idlePairs({ layout, main, places }: Cast): (a: NodeId, b: NodeId) => boolean {
  if (layout === 'tiers') {
    return (a, b) => places.get(a) === 'service' && places.get(b) === 'service';
  }
  if (layout === 'circle') return (a, b) => !places.has(a) && !places.has(b);
  const index = new Map(main.map((id, at) => [id, at]));
  return (a, b) => {
    const apart = Math.abs((index.get(a) ?? 0) - (index.get(b) ?? 0));
    return index.has(a) && index.has(b) && (apart === 1 || apart === main.length - 1);
  };
}

function linksOf(
  run: RunView,
  cast: Cast,
  plan: Positions,
  positions: ReadonlyMap<NodeId, Point>,
  picked: SceneView['pickedLink'],
  memory: SceneMemory,
): readonly LinkMark[] {
  // Both objects keep their identity until a command changes them.
  const cuts = chronicleOf(run).cuts.after(run.playhead.event);
  const networkRules = networkRulesNow(run);
  const key = picked?.join('-') ?? '';
  const last = memory.links;
  const isSame =
    last?.positions === positions &&
    last.cuts === cuts &&
    last.networkRules === networkRules &&
    last.key === key;
  if (isSame) return last.marks;
  const idle = idlePairs(cast);
  const { algorithm, world } = run;
  // Clients of a service never message each other, unless a workload is running.
  const areClients = algorithm.workload === undefined && serversOf(run).length > 0;
  const strangers = (a: NodeId, b: NodeId): boolean =>
    areClients && world.node(a).candidate && world.node(b).candidate;
  const marks = linkMarks(world, plan, positions, { idle, strangers, networkRules, picked });
  memory.links = { key, positions, cuts, networkRules, marks };
  return marks;
}

/** Message paths are reused until a node moves. */
function pathsOf(
  plan: Positions,
  positions: ReadonlyMap<NodeId, Point>,
  memory: SceneMemory,
): FlightPaths {
  if (memory.paths?.plan !== plan || memory.paths.positions !== positions) {
    memory.paths = new FlightPaths(plan, positions);
  }
  return memory.paths;
}

/** In a large cluster, more full-size labels than this would overlap. */
const LARGE_MAX = 12;

/**
 * Leaders and nodes that are selected, hovered or named in the caption get a full-size label at any
 * cluster size.
 */
function isLookedAt(at: Instant, node: NodeView, view: SceneView): boolean {
  return (
    (node.up && at.face.roles[node.role]?.glyph === 'crown') ||
    node.id === view.selected ||
    view.gathered.includes(node.id) ||
    (view.named?.includes(node.id) ?? false)
  );
}

/** True for a live node whose role has its own glyph, such as a candidate. */
function isInStory(at: Instant, node: NodeView): boolean {
  return node.up && (at.face.roles[node.role]?.glyph ?? 'plain') !== 'plain';
}

/**
 * Decides which nodes get a full-size label: all of them in clusters of up to 15, otherwise only
 * the notable ones.
 */
function namesOf(
  at: Instant,
  nodes: readonly NodeView[],
  plan: Positions,
  view: SceneView,
): { readonly large: readonly NodeId[]; readonly small: readonly NodeId[] } {
  if (plan.detail !== 'dots') return { large: nodes.map((node) => node.id), small: [] };
  const looked: NodeId[] = [];
  const story: NodeId[] = [];
  for (const node of nodes) {
    if (isLookedAt(at, node, view)) looked.push(node.id);
    else if (isInStory(at, node)) story.push(node.id);
  }
  const large = new Set(looked);
  if (looked.length + story.length <= LARGE_MAX) for (const id of story) large.add(id);
  const all = nodes.map((node) => node.id);
  return {
    large: all.filter((id) => large.has(id)),
    small: all.filter((id) => !large.has(id)),
  };
}

/** Distance that a group tint extends beyond a node and its ring. */
const GROUND_PX = 6;

/**
 * Returns the partition group that holds a majority of the service's nodes, or null if there is no
 * service or no such group.
 */
function servedGroup({ places }: Cast, { groupOf }: Positions): number | null {
  const service = [...places].flatMap(([id, place]) => (place === 'service' ? [id] : []));
  const groups = service.map((id) => groupOf.get(id));
  const most = groups.find((one) => 2 * groups.filter((g) => g === one).length > service.length);
  return most ?? null;
}

/**
 * Builds the tints that distinguish partition groups. If one group holds a majority of the service,
 * only the nodes outside it are tinted.
 */
function groundMarks(
  cast: Cast,
  plan: Positions,
  positions: ReadonlyMap<NodeId, Point>,
): readonly GroundMark[] {
  if (!plan.tinted) return [];
  const served = servedGroup(cast, plan);
  // The tint ends just before the labels begin.
  const radius = plan.clearance + GROUND_PX;
  return [...positions].flatMap(([id, { x, y }]) => {
    const group = plan.groupOf.get(id);
    if (group === undefined || group === served) return [];
    return [{ group, apart: served !== null, x, y, radius }];
  });
}

const NO_STEPS: readonly RingStepMark[] = [];

/** Builds the stage's display list at the playhead. */
export function buildScene(
  run: RunView,
  view: SceneView,
  memory: SceneMemory = createSceneMemory(),
): Scene {
  const layout = layoutOf(run, view, memory);
  const { cast } = layout;
  const plan = planOf(layout, view, memory);
  const positions = glidden(plan, view.glide);
  const nodes = run.world.ids.map((id) => run.world.node(id));
  const at = instantOf(run, nodes);
  const { large, small } = namesOf(at, nodes, plan, view);
  const places = labelsOf(layout, large, small, view);
  const paths = pathsOf(plan, positions, memory);
  const messageDetail = plan.crowded && view.present !== true ? 'initials' : plan.detail;
  const { marks, counts } = messageMarks(run, view, messageDetail, paths, places, memory.messages);
  const ties: TieMark[] = [];
  const nodeMarks: NodeMark[] = [];
  for (const node of nodes) {
    const worn: readonly Ornament[] = wornBy(at, node);
    const point = positions.get(node.id) ?? plan.centre;
    if (worn.length > 0) addTies(ties, run.world, node.id, worn, positions, plan);
    nodeMarks.push(nodeMark(at, node, worn, point, plan, places.get(node.id), view));
  }
  return {
    us: run.playhead.us,
    width: view.width,
    height: view.height,
    detail: plan.detail,
    table: plan.table,
    tear: plan.tear,
    grounds: groundMarks(cast, plan, positions),
    links: linksOf(run, cast, plan, positions, view.pickedLink, memory),
    ring: cast.layout === 'ring' ? ringSteps(at.face, run.world, cast, positions, plan) : NO_STEPS,
    ties,
    nodes: nodeMarks,
    messages: marks,
    breaks: breakMarks(run, paths),
    stroke: view.stroke && strokeMark(run.world, positions, view.stroke),
    counts,
  };
}
