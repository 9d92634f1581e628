/**
 * Extracts claims from the cluster view's nodes, labels and messages, and from the nodes'
 * accessible names.
 */
import type { Claim } from './claims';
import { claimsOfWords } from './nodeWords';
import type { Painted, PaintedNode, PaintedPill } from './painted';

type Point = Pick<PaintedPill, 'x' | 'y'>;

/** The farthest that a pill may be drawn from the line between its two nodes. */
const BESIDE_PX = 70;

/** Approximate. */
const NODE_PX = 30;

export function readStage(painted: Painted): readonly Claim[] {
  const by = 'stage';
  return [
    { by, on: 'nodes', ids: painted.nodes.map(({ id }) => id) },
    { by, on: 'tiers', is: tiersOf(painted.nodes) },
    { by, on: 'instant', ms: painted.us / 1000, within: 0 },
    ...painted.nodes.flatMap((node) => marksOf(node, painted.lead)),
    ...painted.labels.flatMap((label) => labelClaims(painted, label)),
    ...messages(painted),
  ];
}

export function readNames({ nodes }: Painted): readonly Claim[] {
  return nodes.flatMap(({ id, name }): readonly Claim[] => {
    const by = 'names of the nodes';
    const [, named = '', words = ''] = /^(\w+): (.*)$/.exec(name) ?? [];
    if (named !== id) return [{ by, on: 'unreadable', text: name }];
    return claimsOfWords(by, id, words);
  });
}

function marksOf(
  { id: node, classes, glyph, fill, plate }: PaintedNode,
  lead: string,
): readonly Claim[] {
  const by = 'stage';
  const seated = classes.includes('is-seated');
  // A service's leader shows its kind's icon on a solid disc.
  const unmarked = classes.includes('is-keeping') ? 'keeps' : 'plain';
  const claims: Claim[] = [
    { by, on: 'up', node, is: !classes.includes('is-down') },
    { by, on: 'seated', node, is: seated || classes.includes('is-superseded') },
    { by, on: 'paused', node, is: classes.includes('is-paused') },
    // A node whose role has no icon shows its kind's icon.
    { by, on: 'glyph', node, is: glyph === 'kind' ? unmarked : glyph },
  ];
  if (plate !== '') claims.push({ by, on: 'number', node, is: plate });
  // The fill must agree too, because only an established leader has the leader color.
  if ((fill === lead) !== seated) claims.push({ by, on: 'seated', node, is: fill === lead });
  return claims;
}

function labelClaims(
  { nodes }: Painted,
  { id: node, name, badge, flag }: Painted['labels'][number],
): readonly Claim[] {
  const by = 'stage';
  const claims: Claim[] = [];
  if (name !== '' && name !== node) claims.push({ by, on: 'unreadable', text: name });
  if (badge !== '') claims.push({ by, on: 'badge', node, is: badge });
  const believed = nodes.find(({ id }) => new RegExp(`\\b${id}$`).test(flag));
  if (believed !== undefined) claims.push({ by, on: 'believes', node, is: believed.id });
  return claims;
}

/**
 * Detects whether one kind of node (identified by its first letter) is entirely above another.
 * Nodes off to the side are ignored.
 */
function tiersOf(nodes: readonly PaintedNode[]): string {
  const reach = (letter: string): readonly [number, number] => {
    const xs = nodes.filter(({ id }) => id[0] === letter).map(({ x }) => x);
    return [Math.min(...xs), Math.max(...xs)];
  };
  const [left, right] = reach('n');
  const letters = [...new Set(nodes.map(({ id }) => id[0] ?? ''))].filter((letter) => {
    const [from, to] = reach(letter);
    return from <= right + NODE_PX && to >= left - NODE_PX;
  });
  const rows = letters.map((letter) => {
    const ys = nodes.filter(({ id }) => id[0] === letter).map(({ y }) => y);
    return { letter, top: Math.min(...ys), bottom: Math.max(...ys) };
  });
  const [upper, lower] = rows.sort((a, b) => a.top - b.top);
  if (upper === undefined || lower === undefined || upper.bottom >= lower.top) return '';
  return `${upper.letter} over ${lower.letter}`;
}

/** Claims each pill's label, and that the pill lies between its sender and receiver. */
function messages(painted: Painted): readonly Claim[] {
  const by = 'stage';
  const { pills, small, nodes } = painted;
  const some = painted.messages === 'focus';
  // Messages drawn as dots have no labels.
  if (small.some(({ look }) => look.startsWith('dot'))) return [];
  const words = pills.map(({ text }) => text);
  return [
    { by, on: 'messages', words, some },
    ...pills.map((pill): Claim => ({
      by,
      on: 'flight',
      word: pill.text,
      ways: waysOf(pill, nodes),
    })),
  ];
}

/** Returns the directed links, such as `n1>n2`, that a pill at this point could be on. */
export function waysOf({ x, y }: Point, nodes: readonly PaintedNode[]): readonly string[] {
  const ways: string[] = [];
  for (const from of nodes) {
    for (const to of nodes) {
      if (from.id === to.id) continue;
      const [dx, dy] = [to.x - from.x, to.y - from.y];
      const length = Math.hypot(dx, dy) || 1;
      const beside = Math.abs((x - from.x) * dy - (y - from.y) * dx) / length;
      const along = ((x - from.x) * dx + (y - from.y) * dy) / (length * length);
      const slack = BESIDE_PX / length;
      if (beside <= BESIDE_PX && along >= -slack && along <= 1 + slack)
        ways.push(`${from.id}>${to.id}`);
    }
  }
  return ways;
}
