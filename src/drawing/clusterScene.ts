/**
 * Builds the nodes, lines and messages of the cluster view, on a circle or a graph, or where a declared
 * layout puts them. Caching never changes the result.
 */
import type { NodeId, NodeView } from '../engine/protocol';
import { getRunHistory } from '../narration/runHistoryIndex';
import type { RunView } from '../session/types';
import { getOwnProperty } from '../lib/collections/getOwnProperty';
import { chooseBareLayout, chooseNodeLayout, getClusterTopology } from './layout/chooseNodeLayout';
import { buildGroupTints, buildPaperMark } from './backgroundMarks';
import { buildCenterTextMark } from './centerTextMark';
import { getNodeIdFontPx } from './layout/nodeSizes';
import { buildMessageDropMarks } from './messages/messageDropMarks';
import type { MessageMarkCache } from './messages/inFlightMessageMarks';
import { getCurrentNetworkSettings } from './network/currentNetworkSettings';
import { placeNodeLabels } from './nodes/nodeLabelPlacement';
import type { NodeLabelPlacement } from './nodes/nodeLabelPlacement';
import { MessagePathCache } from './messages/messagePaths';
import {
  appendConnectionLines,
  appendParentArrow,
  buildFollowerLines,
  buildRingSuccessorArrows,
} from './network/connectionLines';
import { buildNetworkLinkMarks } from './network/networkLinkMarks';
import { buildInFlightMessageMarks } from './messages/inFlightMessageMarks';
import {
  createNodeDrawingContext,
  buildNodeDrawingData,
  getNodeDecorations,
} from './nodes/buildNodeMarks';
import type { NodeDrawingContext } from './nodes/buildNodeMarks';
import { hasEdges, interpolateNodePositions } from './layout/nodeLayout';
import type { NodeLayoutTopology, NodeLayout } from './layout/nodeLayout';
import { getPartitionBorder } from './network/partitionBorder';
import { previewPartitionStroke } from './network/partitionStroke';
import type {
  Box,
  LogGridLayout,
  NetworkLinkMark,
  NodeDrawingData,
  Point,
  StageScene,
  StageViewOptions,
  ConnectionLineMark,
  StageZoom,
} from './types';
import {
  getLabelLayoutForZoomStep,
  getLabelAreaForZoomStep,
  getZoomStep,
  applyZoomToLayout,
} from './layout/stageZoom';

/** Where the nodes and their labels go. */
export interface Arrangement {
  readonly plan: NodeLayout;
  /** The nodes as the disc, the ring and the links see them, if not as the algorithm declares them. */
  readonly cast?: NodeLayoutTopology;
  /** Labels with a given place, or null for no label. The others are placed automatically. */
  readonly fixedLabels?: ReadonlyMap<NodeId, NodeLabelPlacement | null>;
  /** Nodes that are not drawn. Their messages use their positions. */
  readonly folded?: ReadonlySet<NodeId>;
  /** The cards. A manual position on one is ignored. */
  readonly keptClear?: readonly Box[];
  /** True if the layout draws all links, lines, paper and tears itself. */
  readonly drawsNetwork?: boolean;
  /** True if a card, and not the labels, shows the logs. */
  readonly hasLogCard?: boolean;
}

/** A node layout, with the inputs that it was computed from. */
export interface CachedLayout extends Arrangement {
  readonly key: string;
  readonly cast: NodeLayoutTopology;
  readonly logs: LogGridLayout | null;
  /** The space that the log grid or the card leaves for the cluster. */
  readonly cluster: LogGridLayout['cluster'];
  readonly labels: Map<string, ReadonlyMap<NodeId, NodeLabelPlacement>>;
}

interface CachedLinks {
  readonly key: string;
  readonly positions: ReadonlyMap<NodeId, Point>;
  readonly cuts: object;
  readonly networkRules: object;
  readonly marks: readonly NetworkLinkMark[];
}

/** The last figure, and the values that it depends on. */
interface CachedFigure {
  readonly inputs: readonly unknown[];
  readonly scene: StageScene | null;
}

/**
 * Intermediate results from drawing the previous frame of the cluster view, kept to speed up the
 * next frame.
 */
export interface StageSceneCache {
  layout: CachedLayout | null;
  closer: { readonly of: CachedLayout; readonly zoom: StageZoom; readonly plan: NodeLayout } | null;
  links: CachedLinks | null;
  paths: MessagePathCache | null;
  readonly messages: MessageMarkCache;
  figure?: CachedFigure;
}

export function createStageSceneCache(): StageSceneCache {
  return {
    layout: null,
    closer: null,
    links: null,
    paths: null,
    messages: { choice: null, settled: null, burst: null },
  };
}

export function getLayoutKey(topology: NodeLayoutTopology, view: StageViewOptions): string {
  const groups = topology.groups.map((ids) => ids.join(' ')).join('|');
  let positions = '';
  for (const id of topology.ids) {
    const given = getOwnProperty(view.positions, id);
    if (given !== undefined) positions += `${id}@${given.join(',')}`;
  }
  return `${topology.layout} ${topology.isChain} ${topology.hasCountdowns};${topology.ids.join(' ')};${topology.main.join(' ')};${groups};${view.width}x${view.height}${view.present === true ? 'p' : ''}${view.chooseLayout ? 's' : ''}${view.isHeld}${view.isBare ? 'b' : ''};${positions}`;
}

/** Lays out the cluster in the space that the log grid leaves, if there is one. */
export function getCachedLayout(
  run: RunView,
  view: StageViewOptions,
  cache: StageSceneCache,
  logs: LogGridLayout | null = null,
): CachedLayout {
  const topology = getClusterTopology(run);
  const key = `${getLayoutKey(topology, view)};${logs?.cellWidth} ${logs?.columns}`;
  if (cache.layout?.key === key && cache.layout.cast.graph === topology.graph) return cache.layout;
  const cluster = logs?.cluster ?? { width: view.width, height: view.height };
  const plan = (view.isBare ? chooseBareLayout : (view.chooseLayout ?? chooseNodeLayout))(
    topology,
    {
      ...view,
      ...cluster,
      fullSize: view,
    },
  );
  cache.layout = { key, cast: topology, plan, logs, cluster, labels: new Map() };
  return cache.layout;
}

/**
 * Returns the node layout at the playhead without animation. A layout transition moves the nodes
 * toward these positions.
 */
export function getClusterNodeLayout(
  run: RunView,
  view: StageViewOptions,
  cache: StageSceneCache,
  layout: CachedLayout = getCachedLayout(run, view, cache),
): NodeLayout {
  return applyZoom(layout, view, cache);
}

/** Returns the node layout with the user's zoom and pan applied. */
function applyZoom(
  layout: CachedLayout,
  view: StageViewOptions,
  cache: StageSceneCache,
): NodeLayout {
  const { zoom } = view;
  if (!zoom) return layout.plan;
  if (cache.closer?.of !== layout || cache.closer.zoom !== zoom) {
    cache.closer = { of: layout, zoom, plan: applyZoomToLayout(layout.plan, view, zoom) };
  }
  return cache.closer.plan;
}

function getLabelPlacements(
  layout: CachedLayout,
  named: readonly NodeId[],
  small: readonly NodeId[],
  view: StageViewOptions,
): ReadonlyMap<NodeId, NodeLabelPlacement> {
  const step = view.zoom ? getZoomStep(view.zoom.scale) : null;
  const key = `${step} ${small.length} ${named.join(' ')}`;
  let places = layout.labels.get(key);
  if (places === undefined) {
    if (layout.labels.size > 64) layout.labels.clear();
    const { w, h } = getLabelAreaForZoomStep(view, step ?? 0);
    const plan = step === null ? layout.plan : getLabelLayoutForZoomStep(layout.plan, view, step);
    const { width, height } = layout.cluster;
    const isFree = (id: NodeId): boolean => !layout.fixedLabels?.has(id) && !layout.folded?.has(id);
    const all = new Map(
      placeNodeLabels(
        plan,
        named.filter(isFree),
        w + width - view.width,
        h + height - view.height,
        small.filter(isFree),
      ),
    );
    for (const [id, place] of layout.fixedLabels ?? []) if (place) all.set(id, place);
    places = all;
    layout.labels.set(key, places);
  }
  return places;
}

/**
 * Returns a predicate that is true for pairs of nodes that normally communicate.
 */
function createIdleLinkFilter({
  layout,
  main,
}: NodeLayoutTopology): (a: NodeId, b: NodeId) => boolean {
  const index = new Map(main.map((id, at) => [id, at]));
  if (layout === 'circle') return (a, b) => index.has(a) && index.has(b);
  return (a, b) => {
    const apart = Math.abs((index.get(a) ?? 0) - (index.get(b) ?? 0));
    return index.has(a) && index.has(b) && (apart === 1 || apart === main.length - 1);
  };
}

function getLinkMarks(
  run: RunView,
  topology: NodeLayoutTopology,
  plan: NodeLayout,
  positions: ReadonlyMap<NodeId, Point>,
  picked: StageViewOptions['pickedLink'],
  cache: StageSceneCache,
): readonly NetworkLinkMark[] {
  // The cut links and the network rules keep their object identity until a command changes them.
  const cuts = getRunHistory(run).cuts.after(run.playhead.event);
  const networkRules = getCurrentNetworkSettings(run);
  const key = picked?.join('-') ?? '';
  const last = cache.links;
  const isSame =
    last?.positions === positions &&
    last.cuts === cuts &&
    last.networkRules === networkRules &&
    last.key === key;
  if (isSame) return last.marks;
  const idle = createIdleLinkFilter(topology);
  const marks = buildNetworkLinkMarks(run.world, plan, positions, {
    idle,
    isRing: topology.layout === 'ring',
    networkRules,
    picked,
  });
  cache.links = { key, positions, cuts, networkRules, marks };
  return marks;
}

/** Returns the paths along which messages are drawn. The paths are cached until a node moves. */
function getMessagePaths(
  plan: NodeLayout,
  positions: ReadonlyMap<NodeId, Point>,
  cache: StageSceneCache,
): MessagePathCache {
  if (cache.paths?.plan !== plan || cache.paths.positions !== positions) {
    cache.paths = new MessagePathCache(plan, positions);
  }
  return cache.paths;
}

/** Maximum number of full-size node labels in a large cluster. More would overlap. */
const MAX_FULL_LABELS = 12;

/**
 * True if the node is a leader, or is selected, hovered or named in the caption. Such nodes get a
 * full-size label at any cluster size.
 */
function isLeaderOrFocused(
  at: NodeDrawingContext,
  node: NodeView,
  view: StageViewOptions,
): boolean {
  return (
    (node.up && ['crown', 'keeps'].includes(at.face.roles[node.role]?.glyph ?? '')) ||
    node.id === view.selected ||
    view.gathered.includes(node.id) ||
    (view.named?.includes(node.id) ?? false)
  );
}

/** True if the node is up and has a role that its label names, such as candidate. */
function hasNotableRole(at: NodeDrawingContext, node: NodeView): boolean {
  return node.up && (at.face.roles[node.role]?.glyph ?? 'plain') !== 'plain';
}

/**
 * Decides which nodes get a full-size label. In clusters of up to 15 nodes, all do. In larger
 * clusters, only leaders and other notable nodes do. The rest get a small one if they have values to
 * show, or an ID that does not fit inside them.
 */
function splitByLabelSize(
  at: NodeDrawingContext,
  nodes: readonly NodeView[],
  plan: NodeLayout,
  view: StageViewOptions,
  hasValues: boolean,
): { readonly large: readonly NodeId[]; readonly small: readonly NodeId[] } {
  if (view.isBare)
    return {
      large: [],
      small: nodes.map(({ id }) => id).filter((id) => getNodeIdFontPx(id, plan.nodeRadius) === 0),
    };
  if (plan.detail !== 'dots') return { large: nodes.map((node) => node.id), small: [] };
  const focused: NodeId[] = [];
  const notable: NodeId[] = [];
  for (const node of nodes) {
    if (isLeaderOrFocused(at, node, view)) focused.push(node.id);
    else if (hasNotableRole(at, node)) notable.push(node.id);
  }
  const large = new Set(focused);
  if (focused.length + notable.length <= MAX_FULL_LABELS) for (const id of notable) large.add(id);
  const all = nodes.map((node) => node.id);
  return {
    large: all.filter((id) => large.has(id)),
    small: all.filter(
      (id) => !large.has(id) && (hasValues || getNodeIdFontPx(id, plan.nodeRadius) === 0),
    ),
  };
}

/** Builds the list of shapes to draw in the cluster view at the playhead. */
export function buildClusterScene(
  run: RunView,
  view: StageViewOptions,
  cache: StageSceneCache,
  layout: CachedLayout = getCachedLayout(run, view, cache),
  namesMessages = true,
): StageScene {
  const { cast: topology, folded, drawsNetwork } = layout;
  const plan = applyZoom(layout, view, cache);
  const positions = interpolateNodePositions(plan, view.glide);
  const nodes = run.world.ids.filter((id) => !folded?.has(id)).map((id) => run.world.node(id));
  // Elsewhere, such lines would look like edges or connections, or would pass through other nodes.
  const hasFollowerLines = !hasEdges(topology) && !topology.isChain && plan.table.radius > 0;
  const at = createNodeDrawingContext(run, nodes, {
    hasFollowerLines,
    hasLogGrid: (layout.logs !== null && !view.zoom) || layout.hasLogCard === true,
  });
  const decorationsByNode = nodes.map((node) => getNodeDecorations(at, node));
  const hasValues = decorationsByNode.some((all) =>
    all.some(({ kind }) => kind === 'token' || kind === 'count'),
  );
  const { large, small } = splitByLabelSize(at, nodes, plan, view, hasValues);
  const places = getLabelPlacements(layout, large, small, view);
  const paths = getMessagePaths(plan, positions, cache);
  // Edges often have room for a message's value, even in a large cluster.
  const messageDetail = hasEdges(topology) && plan.detail === 'dots' ? 'compact' : plan.detail;
  const { marks, shownCount } = buildInFlightMessageMarks(
    run,
    view.zoom ? view : { ...view, ...layout.cluster },
    namesMessages ? messageDetail : 'dots',
    paths,
    places,
    cache.messages,
  );
  const ties: ConnectionLineMark[] = [];
  const nodeMarks: NodeDrawingData[] = [];
  for (const [index, node] of nodes.entries()) {
    const decorations = decorationsByNode[index] ?? [];
    const point = positions.get(node.id) ?? plan.center;
    if (decorations.length > 0 && !drawsNetwork)
      appendConnectionLines(ties, run.world, node.id, decorations, positions, plan);
    const parent = node.up ? at.face.treeParent?.(node.state) : null;
    if (parent) appendParentArrow(ties, run.world, node.id, parent, positions, plan);
    nodeMarks.push(
      buildNodeDrawingData(at, node, decorations, point, plan, places.get(node.id), view),
    );
  }
  if (hasFollowerLines) ties.push(...buildFollowerLines(run.world, nodeMarks, ties));
  return {
    us: run.playhead.us,
    width: view.width,
    height: view.height,
    detail: plan.detail,
    paper: drawsNetwork ? null : buildPaperMark(topology, plan),
    table: plan.table,
    partitionGap: plan.partitionGap && {
      ...plan.partitionGap,
      width: plan.partitionGap.width * (view.glide?.progress ?? 1),
    },
    partitionBorder: drawsNetwork ? [] : getPartitionBorder(plan),
    grounds: buildGroupTints(plan, positions),
    links: drawsNetwork ? [] : getLinkMarks(run, topology, plan, positions, view.pickedLink, cache),
    ring:
      topology.layout === 'ring' && !drawsNetwork
        ? buildRingSuccessorArrows(at.face, run.world, topology, positions, plan)
        : [],
    ties,
    nodes: nodeMarks,
    folded: [...(folded ?? [])].map((id) => ({ id, ...(positions.get(id) ?? plan.center) })),
    messages: marks,
    breaks: view.isPanel ? [] : buildMessageDropMarks(run, paths),
    stroke: view.stroke && previewPartitionStroke(run.world, positions, view.stroke),
    logs: null,
    panels: [],
    cards: [],
    centerText:
      view.isBare || view.isPanel
        ? null
        : buildCenterTextMark(at.face, plan, { messages: marks, ties }, view.words),
    shownCount,
  };
}
