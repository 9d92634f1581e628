/**
 * Extracts claims from the cluster view's nodes, labels and messages, and from the nodes'
 * accessible names.
 */
import type { UiClaim } from './uiClaimTypes';
import { parseNodeDescriptionClaims } from './parseNodeDescriptionClaims';
import type {
  PageSnapshot,
  RenderedNodeSnapshot,
  MessageLabelSnapshot,
} from './capturePageSnapshot';

type Point = Pick<MessageLabelSnapshot, 'x' | 'y'>;
type LabelBox = Omit<MessageLabelSnapshot, 'text'>;

/** The farthest that a message label's center may be from the line between its sender and receiver. */
const MAX_PILL_OFFSET_PX = 70;
/** The center of a wide label may be farther away, if its edge is this close to the line. */
const MAX_PILL_GAP_PX = 2;

/** Returns the counts of tags such as "5 more" and "+5". */
export const readFolds = ({ figureTexts }: PageSnapshot): readonly number[] =>
  figureTexts
    .filter((text) => /^(\d+ more|\+\d+)$/.test(text))
    .map((text) => Number.parseInt(text));

/** True for a pill such as "×5", which stands for the messages of folded nodes. */
export const isMergedPill = ({ text }: MessageLabelSnapshot): boolean => text.startsWith('×');

type Paper = PageSnapshot['papers'][number];

const clampToPaper = ({ x, y, w, h }: Paper, at: Point): Point => ({
  x: Math.max(x, Math.min(x + w, at.x)),
  y: Math.max(y, Math.min(y + h, at.y)),
});

/** A lane runs straight to the paper, or to the row of a card with a single record. */
const listLaneEnds = (paper: Paper, from: Point): readonly Point[] => [
  clampToPaper(paper, from),
  { x: paper.x, y: paper.y + 0.7 * paper.h },
];

export const isOnPaper = ({ x, y, w, h }: Paper, at: Point): boolean =>
  at.x >= x && at.x <= x + w && at.y >= y && at.y <= y + h;

export function readClusterViewClaims(snapshot: PageSnapshot): readonly UiClaim[] {
  const by = 'stage';
  const ids = snapshot.nodes.map(({ id }) => id);
  const are = snapshot.papers.map((paper) =>
    snapshot.nodes.flatMap((node) => (isOnPaper(paper, node) ? node.id : [])).join(),
  );
  return [
    { by, on: 'nodes', ids, folds: readFolds(snapshot) },
    { by, on: 'papers', drawn: ids, are },
    { by, on: 'instant', ms: snapshot.us / 1000, within: 0 },
    ...snapshot.nodes.flatMap((node) => readNodeMarks(node, snapshot.lead)),
    ...snapshot.labels.flatMap((label) => readLabel(snapshot, label)),
    ...(snapshot.figure === null ? readMessages(snapshot) : readFigure(snapshot)),
  ];
}

export function readNodeAriaLabelClaims({ nodes }: PageSnapshot): readonly UiClaim[] {
  return nodes.flatMap(({ id, name }): readonly UiClaim[] => {
    const by = 'names of the nodes';
    const [, named = '', words = ''] = /^(\w+): (.*)$/.exec(name) ?? [];
    if (named !== id) return [{ by, on: 'unreadable', text: name }];
    return parseNodeDescriptionClaims(by, id, words);
  });
}

function readNodeMarks(
  { id: node, classes, glyph, fill, plate, shownId }: RenderedNodeSnapshot,
  lead: string,
): readonly UiClaim[] {
  const by = 'stage';
  const seated = classes.includes('is-seated');
  const claims: UiClaim[] = [
    { by, on: 'up', node, is: !classes.includes('is-down') },
    { by, on: 'seated', node, is: seated },
    { by, on: 'paused', node, is: classes.includes('is-paused') },
    { by, on: 'glyph', node, is: glyph },
  ];
  if (shownId !== '' && shownId !== node) claims.push({ by, on: 'unreadable', text: shownId });
  if (plate !== '') claims.push({ by, on: 'number', node, is: plate });
  // The fill must agree too, because only a node with a solid crown has the leader color.
  if ((fill === lead) !== seated) claims.push({ by, on: 'seated', node, is: fill === lead });
  return claims;
}

function readTitle(node: string, title: string, glyph = 'plain'): readonly UiClaim[] {
  const by = 'stage';
  if (/^(Crashed|Down|Restarting)$/.test(title)) return [{ by, on: 'up', node, is: false }];
  if (title === 'Paused') return [{ by, on: 'paused', node, is: true }];
  if (title === 'Paused leader')
    return [
      { by, on: 'paused', node, is: true },
      { by, on: 'glyph', node, is: 'crown' },
    ];
  if (/^(Stale leader|Thinks it leads)$/.test(title))
    return [
      { by, on: 'crown', node, among: ['claims'] },
      { by, on: 'stale', node, is: title === 'Stale leader' },
    ];
  if (title === 'Elected' && glyph === 'crown')
    return [{ by, on: 'crown', node, among: ['elected'] }];
  // The title of an ordinary node is its kind, and one in lowercase is the start of a note.
  return !/^[A-Z]/.test(title) || glyph === 'plain' ? [] : [{ by, on: 'role', node, is: title }];
}

function readLabel(
  { nodes }: PageSnapshot,
  { id: node, name, title, badge, flag }: PageSnapshot['labels'][number],
): readonly UiClaim[] {
  const by = 'stage';
  const claims = [...readTitle(node, title, nodes.find(({ id }) => id === node)?.glyph)];
  if (name !== '' && name !== node) claims.push({ by, on: 'unreadable', text: name });
  if (badge !== '') claims.push({ by, on: 'badge', node, is: badge });
  const believed = nodes.find(({ id }) => new RegExp(`\\b${id}$`).test(flag));
  if (believed !== undefined) claims.push({ by, on: 'believes', node, is: believed.id });
  return claims;
}

/**
 * Reads the label of each drawn message, and uses its position to find the possible senders and
 * receivers.
 */
function readMessages(snapshot: PageSnapshot): readonly UiClaim[] {
  const by = 'stage';
  const { small } = snapshot;
  const pills = snapshot.pills.filter((pill) => !isMergedPill(pill));
  // A heartbeat that has no room for its label is drawn as a heart, also if all messages are shown.
  const hearts = small
    .filter(({ look }) => look.includes('heartbeat') || look === 'heart')
    .flatMap(({ d }) => d.match(/M/g) ?? []).length;
  const some = snapshot.messages === 'focus' || readFolds(snapshot).length > 0;
  // Messages drawn as dots have no labels.
  if (small.some(({ look }) => look.startsWith('dot'))) return [];
  const words = pills.map(({ text }) => text);
  return [
    { by, on: 'messages', words, some, hearts, drawn: snapshot.nodes.map(({ id }) => id) },
    ...pills.map((pill): UiClaim => ({
      by,
      on: 'flight',
      word: pill.text,
      ways: findLinksNearPoint(pill, snapshot),
    })),
  ];
}

/** Reads each arrow's sender and receiver from the nodes nearest to its ends. A lane ends at a paper instead. */
function readFigure({ figure, nodes, papers }: PageSnapshot): readonly UiClaim[] {
  const findNearest = ({ x, y }: Point): readonly string[] =>
    nodes
      .toSorted((a, b) => Math.hypot(a.x - x, a.y - y) - Math.hypot(b.x - x, b.y - y))
      .slice(0, nodes.length > 9 ? 3 : 1)
      .map(({ id }) => id);
  const named = papers.length > 0 ? [] : nodes.map(({ id }) => id);
  return (figure ?? []).map(({ sent, isInFlight, ends }) => {
    const [from = [], to = []] = ends.map(findNearest);
    return { by: 'stage', on: 'arrow', sent, isInFlight, named, from, to };
  });
}

function isNearLine({ x, y, w, h }: LabelBox, from: Point, to: Point): boolean {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const offset = Math.abs((x - from.x) * dy - (y - from.y) * dx) / length;
  const along = ((x - from.x) * dx + (y - from.y) * dy) / (length * length);
  const slack = MAX_PILL_OFFSET_PX / length;
  const gap = offset - (Math.abs(dy) * w + Math.abs(dx) * h) / 2 / length;
  const isBeside = offset <= MAX_PILL_OFFSET_PX || gap <= MAX_PILL_GAP_PX;
  return isBeside && along >= -slack && along <= 1 + slack;
}

/**
 * Returns the directed network links, such as `n1>n2`, on which a message drawn at this point could
 * be traveling. The way to a node on a paper may end at the paper's edge. A folded node has no place to check.
 */
export function findLinksNearPoint(
  at: LabelBox,
  { nodes, papers, twin }: PageSnapshot,
): readonly string[] {
  const isOnLane = (from: Point, to: Point): boolean =>
    papers.some(
      (paper) =>
        isOnPaper(paper, to) &&
        !isOnPaper(paper, from) &&
        listLaneEnds(paper, from).some((end) => isNearLine(at, from, end)),
    );
  const isNear = (...ends: string[]): boolean => {
    const [a, b] = ends.map((end) => nodes.find(({ id }) => id === end));
    return !a || !b || isNearLine(at, a, b) || isOnLane(a, b) || isOnLane(b, a);
  };
  const ids = [
    ...new Set([...nodes.map(({ id }) => id), ...twin.map((line) => line.replace(/:.*/, ''))]),
  ];
  return ids.flatMap((from) =>
    ids.filter((to) => to !== from && isNear(from, to)).map((to) => `${from}>${to}`),
  );
}
