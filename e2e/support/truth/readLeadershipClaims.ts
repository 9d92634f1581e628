/**
 * Reads what the cluster view and the legend show about leaders, votes, rejections and network
 * links. Shapes without text are read from their geometry.
 */
import type { UiClaim } from './uiClaimTypes';
import type { DrawnLinkState } from './checkLeadershipClaims';
import type { VoteRingSnapshot } from './captureClusterViewMarks';
import type { PageSnapshot, RenderedNodeSnapshot } from './capturePageSnapshot';
import { findLinksNearPoint, isMergedPill, isOnPaper } from './readClusterViewClaims';
import type { LeaderStatus } from './expectedLeadership';

const FULL_CIRCLE = 2 * Math.PI;

export function readStageLeadershipClaims(snapshot: PageSnapshot): readonly UiClaim[] {
  const by = 'stage';
  const { nodes, marks } = snapshot;
  const { votes, tallies, flags, outlines } = marks;
  return [
    ...nodes.flatMap((node): readonly UiClaim[] =>
      node.glyph === 'crown'
        ? [{ by, on: 'crown', node: node.id, among: [getLeaderStatus(node.classes)] }]
        : [],
    ),
    ...Object.entries(votes).flatMap(([node, ring]) => readVotes(node, ring)),
    ...Object.entries(tallies).map(([node, text]): UiClaim => {
      if (/^\d+ of \d+$/.test(text)) return { by, on: 'share', node, is: text };
      const is =
        text === 'alone'
          ? '1 of 1'
          : text.replace(/( [a-z]+)?, needs /, ' of ').replace(/^has | agree$/, '');
      return { by, on: node in votes ? 'votes' : 'backers', node, is };
    }),
    ...Object.entries(flags).flatMap(([node, { word, full }]): readonly UiClaim[] => [
      { by, on: 'odd', node, is: full },
      { by, on: 'believes', node, is: parseLeaderFromFollowsLabel(word) },
    ]),
    ...outlines.flatMap(({ shape, signed, ...pill }): readonly UiClaim[] => {
      if (isMergedPill(pill)) return [];
      const ways = findLinksNearPoint(pill, snapshot);
      const isClear = signed === (shape === 'refusal' || shape === 'grant');
      if (!isClear) return [{ by, on: 'unreadable', text: `${pill.text}: a ${shape}` }];
      // A pill without a text can be any message that has a long name and no value.
      const isAlike = (text: string): boolean =>
        text === pill.text || (pill.text === '' && /^\D{5}[^(]*$/.test(text));
      const count = outlines.filter((one) => isAlike(one.text) && one.shape === shape).length;
      return [
        {
          by,
          on: 'refusal',
          word: pill.text,
          ways,
          is: shape === 'refusal',
          isReply: signed,
          count,
        },
      ];
    }),
    ...readLinks(snapshot),
    ...readFollowerLines(snapshot),
  ];
}

/**
 * Returns the leader named in a node label such as `follows n1`, or null if the label says that the
 * node knows no leader.
 */
function parseLeaderFromFollowsLabel(text: string): string | null {
  return text === 'no leader' ? null : text.replace(/^follows /, '');
}

function getLeaderStatus(classes: readonly string[]): LeaderStatus {
  if (classes.includes('is-split')) return 'split';
  if (classes.includes('is-seated')) return 'leads';
  return classes.includes('is-elected') ? 'elected' : 'claims';
}

/** Splits SVG path data into subpaths, each a flat list of its numbers. */
function parseSubpaths(d: string): readonly (readonly number[])[] {
  return d
    .split('M')
    .slice(1)
    .map((part) => (part.replaceAll(/[A-Z]/g, ' ').match(/-?[\d.]+/g) ?? []).map(Number));
}

/** Returns a point's clockwise angle from the top, as a fraction of a full circle. */
function getAngleFraction([x = 0, y = 0]: readonly number[]): number {
  const share = Math.atan2(y, x) / FULL_CIRCLE + 0.25;
  return (share + 1) % 1;
}

/**
 * Reads the votes drawn around a node: one segment per voter, or a single arc in a large cluster.
 */
function readVotes(node: string, ring: VoteRingSnapshot): readonly UiClaim[] {
  const by = 'stage';
  const { gauge, notch } = ring;
  if (notch !== '') {
    const [filled = [0, 0]] = parseSubpaths(gauge);
    const [wedge = []] = parseSubpaths(notch);
    const middle = [0, 1].map((axis) => {
      const at = wedge.filter((_, index) => index % 2 === axis);
      return at.reduce((sum, one) => sum + one, 0) / at.length;
    });
    // A full ring is drawn as two arcs.
    const isFull = gauge.split('A').length > 2;
    const end = isFull ? 1 : gauge === '' ? 0 : getAngleFraction(filled.slice(-2));
    return [{ by, on: 'gauge', node, filled: end, wins: getAngleFraction(middle) }];
  }
  const segments = (['yes', 'no', 'pending'] as const).flatMap((vote) =>
    parseSubpaths(ring[vote]).map((part) => ({ vote, from: getAngleFraction(part) })),
  );
  // The first segment is centered at the top.
  const half = 0.5 / segments.length;
  const votes = segments
    .map(({ vote, from }) => ({ vote, place: (from + half) % 1 }))
    .sort((a, b) => a.place - b.place)
    .map(({ vote }) => vote);
  return [{ by, on: 'ballot', node, is: votes }];
}

/** A line says whom a node follows. A solid one also says that this leader is not stale. */
function readFollowerLines({ nodes, marks }: PageSnapshot): readonly UiClaim[] {
  const by = 'stage';
  return ['follows', 'followsStale'].flatMap((look) =>
    parseSubpaths(marks.links[look] ?? '').flatMap((part): readonly UiClaim[] => {
      const pair = findLinkEndpoints(nodes, part.slice(0, 2), part.slice(2, 4));
      if (pair === null) return [{ by, on: 'unreadable', text: 'a line to a leader' }];
      const [node, leader] = pair;
      const believes = { by, on: 'believes', node, is: leader } as const;
      if (look === 'followsStale') return [believes];
      return [believes, { by, on: 'crown', node: leader, among: ['leads', 'split', 'elected'] }];
    }),
  );
}

/** Matches each drawn link to the pair of nodes that it connects. */
function readLinks(snapshot: PageSnapshot): readonly UiClaim[] {
  const { nodes, marks, figureTexts } = snapshot;
  const by = 'stage';
  const { whole = '', cut = '', open = '', step = '', closed = '' } = marks.links;
  const claims: UiClaim[] = [];
  const add = (d: string, every: number, is: DrawnLinkState): void => {
    const parts = parseSubpaths(d);
    for (let at = 0; at < parts.length; at += every) {
      const start = (parts[at] ?? []).slice(0, 2);
      // A cut link is drawn in pieces, and its second half ends at the other node.
      const end = (parts[is === 'cut' ? at + every / 2 : at] ?? []).slice(2, 4);
      const pair = findLinkEndpoints(nodes, start, end) ?? findLaneEndpoints(snapshot, start, end);
      if (pair === null) claims.push({ by, on: 'unreadable', text: `a ${is} link` });
      else claims.push({ by, on: 'link', from: pair[0], to: pair[1], is });
    }
  };
  add(whole, 1, 'whole');
  add(cut, 4, 'cut');
  add(open, 4, 'open');
  // A link that is up in only one direction also draws its other direction as down.
  const opened = claims.flatMap((one) => (one.on === 'link' && one.is === 'open' ? [one] : []));
  const kept = claims.filter(
    (one) =>
      one.on !== 'link' || one.is !== 'cut' || !opened.some((link) => connectsSameNodes(link, one)),
  );
  for (const [d, skips] of [
    [step, false],
    [closed, true],
  ] as const) {
    for (const part of parseSubpaths(d)) {
      const pair = findLinkEndpoints(nodes, part.slice(0, 2), part.slice(2, 4));
      if (pair === null) kept.push({ by, on: 'unreadable', text: 'a step of the ring' });
      else kept.push({ by, on: 'step', from: pair[0], to: pair[1], skips });
    }
  }
  return [
    ...kept,
    {
      by,
      on: 'partitioned',
      is:
        `${cut}${open}${marks.links['partitionGap']}${marks.links['ground']}` !== '' ||
        figureTexts.some((text) => text.startsWith('Cut: ')),
    },
  ];
}

/** A lane starts within this distance of its node's center. */
const LANE_START_PX = 32;

/** A line can also end at a paper or a fold. That end is `*`, because it does not say which node it means. */
function findLaneEndpoints(
  { nodes, papers }: PageSnapshot,
  start: readonly number[],
  end: readonly number[],
): readonly [string, string] | null {
  const loose = nodes.filter((node) => !papers.some((paper) => isOnPaper(paper, node)));
  const find = ([x = 0, y = 0]: readonly number[]): string =>
    loose.find((node) => Math.hypot(node.x - x, node.y - y) < LANE_START_PX)?.id ?? '*';
  return papers.length > 0 ? [find(start), find(end)] : null;
}

interface Link {
  readonly from: string;
  readonly to: string;
}

const connectsSameNodes = (a: Link, b: Link): boolean =>
  (a.from === b.from && a.to === b.to) || (a.from === b.to && a.to === b.from);

/**
 * The maximum distance between a drawn link and the line through the node centers. The two
 * directions are drawn side by side.
 */
const MAX_LINK_OFFSET_PX = 6.5;

/** Returns the two nodes that a line connects, or null if there are none. */
function findLinkEndpoints(
  nodes: readonly RenderedNodeSnapshot[],
  [x1 = 0, y1 = 0]: readonly number[],
  [x2 = 0, y2 = 0]: readonly number[],
): readonly [string, string] | null {
  const length = Math.hypot(x2 - x1, y2 - y1);
  // If several nodes lie on the line, pick the pair closest to its ends. A short line matches both
  // directions, so keep the better fit.
  let best: { readonly fit: number; readonly pair: readonly [string, string] } | null = null;
  for (const a of nodes) {
    for (const b of nodes) {
      const distance = Math.hypot(b.x - a.x, b.y - a.y);
      if (a === b || distance < length) continue;
      const rim = (distance - length) / 2 / distance;
      const at = (share: number): readonly [number, number] => [
        a.x + (b.x - a.x) * share,
        a.y + (b.y - a.y) * share,
      ];
      const [sx, sy] = at(rim);
      const [ex, ey] = at(1 - rim);
      const off = Math.max(Math.hypot(sx - x1, sy - y1), Math.hypot(ex - x2, ey - y2));
      const fit = Math.round(distance) * 100 + off;
      if (off <= MAX_LINK_OFFSET_PX && (best === null || fit < best.fit))
        best = { fit, pair: [a.id, b.id] };
    }
  }
  return best?.pair ?? null;
}

/** Extracts the leader statuses that the legend explains, and what its other entries imply. */
export function readLegendClaims({
  marks,
  playing,
  nodes,
  labels,
}: PageSnapshot): readonly UiClaim[] {
  const by = 'legend';
  // During playback, obsolete legend entries remain for a while.
  if (playing || marks.legend.length === 0) return [];
  const crowns = marks.legend.filter(({ look }) => /\bis-crowned\b/.test(look));
  // A crown whose label names it needs no entry.
  const titled = nodes.filter(
    ({ id, glyph }) => glyph === 'crown' && labels.some((one) => one.id === id && one.title !== ''),
  );
  const looks = [
    ...crowns.map(({ look }) => look.split(' ')),
    ...titled.map(({ classes }) => classes),
  ];
  const are = [...new Set(looks.map(getLeaderStatus))];
  // Detect an election from the legend's icons. The word "candidate" is not enough, because it also
  // labels a service's clients when no election is running.
  const asks = marks.legend.some(({ look }) => /\bis-asking\b/.test(look));
  const cut = marks.legend.some(({ words }) =>
    /^(network partition|link down|one-way link)/.test(words),
  );
  return [
    { by, on: 'crowns', are },
    ...(asks ? [{ by, on: 'asked', is: true } as const] : []),
    ...(cut ? [{ by, on: 'partitioned', is: true } as const] : []),
  ];
}

/** Extracts the cut network links from the screen reader description. */
export function readCutLinkTextClaims({ marks }: PageSnapshot): readonly UiClaim[] {
  const by = 'text twin';
  const cuts: string[] = [];
  let all = true;
  const between = marks.linksInWords
    .map((line) => /^Reachable from every group: (.*)$/.exec(line)?.[1]?.split(', '))
    .find(Boolean);
  for (const line of marks.linksInWords) {
    const [, a = '', b = ''] =
      /^The link between (\w+) and (\w+) is down$/.exec(line) ??
      /^One-way link from (\w+) to (\w+)$/.exec(line) ??
      [];
    const groups = /^Partitioned into \d+ groups: (.*)$/.exec(line)?.[1]?.split(' | ');
    if (groups !== undefined) {
      // The list of cut links may be incomplete, because links on the same side of a partition can
      // also be cut.
      all = false;
      for (const group of groups) {
        for (const from of group.split(' ')) {
          const others = groups.filter((one) => one !== group).flatMap((one) => one.split(' '));
          for (const to of others) {
            if (!between?.includes(from) && !between?.includes(to)) cuts.push(`${from}|${to}`);
          }
        }
      }
    } else if (a !== '') {
      cuts.push(`${b}>${a}`);
      if (line.endsWith('is down')) cuts.push(`${a}>${b}`);
    } else if (/^and \d+ more/.test(line)) all = false;
  }
  return [{ by, on: 'cuts', are: cuts, all }];
}

export function readPageHeaderClaims({ marks }: PageSnapshot): readonly UiClaim[] {
  return [{ by: 'title row', on: 'setup', is: marks.title }];
}
