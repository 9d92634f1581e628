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

/** The farthest that a message label may be drawn from the line between its sender and receiver. */
const MAX_PILL_OFFSET_PX = 70;

/** The approximate radius of a drawn node. */
const NODE_RADIUS_PX = 30;

export function readClusterViewClaims(snapshot: PageSnapshot): readonly UiClaim[] {
  const by = 'stage';
  return [
    { by, on: 'nodes', ids: snapshot.nodes.map(({ id }) => id) },
    { by, on: 'tiers', is: readTiers(snapshot.nodes) },
    { by, on: 'instant', ms: snapshot.us / 1000, within: 0 },
    ...snapshot.nodes.flatMap((node) => readNodeMarks(node, snapshot.lead)),
    ...snapshot.labels.flatMap((label) => readLabel(snapshot, label)),
    ...readMessages(snapshot),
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
  if (title === 'Crashed') return [{ by, on: 'up', node, is: false }];
  if (title === 'Paused') return [{ by, on: 'paused', node, is: true }];
  if (/^(Stale leader|Thinks it leads)$/.test(title))
    return [
      { by, on: 'crown', node, among: ['claims'] },
      { by, on: 'stale', node, is: title === 'Stale leader' },
    ];
  if (title === 'Elected' && glyph === 'crown')
    return [{ by, on: 'crown', node, among: ['elected'] }];
  // The title of an ordinary node is its kind.
  return title === '' || glyph === 'plain' ? [] : [{ by, on: 'role', node, is: title }];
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
 * Detects whether all nodes of one type are drawn above all nodes of another. The type is the first
 * letter of a node's name. Nodes off to the side are ignored.
 */
function readTiers(nodes: readonly RenderedNodeSnapshot[]): string {
  const getXRange = (letter: string): readonly [number, number] => {
    const xs = nodes.filter(({ id }) => id[0] === letter).map(({ x }) => x);
    return [Math.min(...xs), Math.max(...xs)];
  };
  const [left, right] = getXRange('n');
  const letters = [...new Set(nodes.map(({ id }) => id[0] ?? ''))].filter((letter) => {
    const [from, to] = getXRange(letter);
    return from <= right + NODE_RADIUS_PX && to >= left - NODE_RADIUS_PX;
  });
  const rows = letters.map((letter) => {
    const ys = nodes.filter(({ id }) => id[0] === letter).map(({ y }) => y);
    return { letter, top: Math.min(...ys), bottom: Math.max(...ys) };
  });
  const [upper, lower] = rows.sort((a, b) => a.top - b.top);
  if (upper === undefined || lower === undefined || upper.bottom >= lower.top) return '';
  return `${upper.letter} over ${lower.letter}`;
}

/**
 * Reads the label of each drawn message, and uses its position to find the possible senders and
 * receivers.
 */
function readMessages(snapshot: PageSnapshot): readonly UiClaim[] {
  const by = 'stage';
  const { pills, small, nodes } = snapshot;
  // A heartbeat that has no room for its label is drawn as a heart, also if all messages are shown.
  const hearts = small
    .filter(({ look }) => look.includes('heartbeat') || look === 'heart')
    .flatMap(({ d }) => d.match(/M/g) ?? []).length;
  const some = snapshot.messages === 'focus';
  // Messages drawn as dots have no labels.
  if (small.some(({ look }) => look.startsWith('dot'))) return [];
  const words = pills.map(({ text }) => text);
  return [
    { by, on: 'messages', words, some, hearts },
    ...pills.map((pill): UiClaim => ({
      by,
      on: 'flight',
      word: pill.text,
      ways: findLinksNearPoint(pill, nodes),
    })),
  ];
}

/**
 * Returns the directed network links, such as `n1>n2`, on which a message drawn at this point could
 * be traveling.
 */
export function findLinksNearPoint(
  { x, y }: Point,
  nodes: readonly RenderedNodeSnapshot[],
): readonly string[] {
  const links: string[] = [];
  for (const from of nodes) {
    for (const to of nodes) {
      if (from.id === to.id) continue;
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const length = Math.hypot(dx, dy) || 1;
      const offset = Math.abs((x - from.x) * dy - (y - from.y) * dx) / length;
      const along = ((x - from.x) * dx + (y - from.y) * dy) / (length * length);
      const slack = MAX_PILL_OFFSET_PX / length;
      if (offset <= MAX_PILL_OFFSET_PX && along >= -slack && along <= 1 + slack)
        links.push(`${from.id}>${to.id}`);
    }
  }
  return links;
}
