/** Extracts claims from a node description such as `n1: follower, term 1, follows n3, paused`. */
import type { UiClaim, UiArea } from './uiClaimTypes';

type Phrases = readonly (readonly [
  RegExp,
  (id: string, match: RegExpExecArray) => readonly ClaimWithoutArea[],
])[];
type ClaimWithoutArea = UiClaim extends infer C
  ? C extends UiClaim
    ? Omit<C, 'by'>
    : never
  : never;

const BELIEFS: Phrases = [
  [
    /^is the leader$/,
    (node) => [
      { on: 'seated', node, is: true },
      { on: 'believes', node, is: node },
    ],
  ],
  [
    /^claims leadership$/,
    (node) => [
      { on: 'seated', node, is: false },
      { on: 'believes', node, is: node },
    ],
  ],
  [/^believes it is the (leader|master)$/, (node) => [{ on: 'believes', node, is: node }]],
  [/^follows (\w+)$/, (node, [, is = '']) => [{ on: 'believes', node, is }]],
  [/^no known (leader|master)$/, (node) => [{ on: 'believes', node, is: null }]],
];

const VOTES = /^has (\d+ of \d+)\b/;
const BADGE = /^[a-z]+ \d+$/;
const CONDITION = /^(has \d|writing|disk stalled|timer on hold|(fast|slow) clock|clock \d|paused)/;

/**
 * Parses a node's description, without its leading name, into checkable statements. For a crashed
 * node, the only statement is that it is down.
 */
export function parseNodeDescriptionClaims(
  by: UiArea,
  node: string,
  description: string,
): readonly UiClaim[] {
  const parts = description.split(', ');
  if (/^(crashed|down)$/.test(parts[0] ?? '')) return [{ by, on: 'up', node, is: false }];
  const claims: UiClaim[] = [
    { by, on: 'up', node, is: true },
    { by, on: 'paused', node, is: parts.includes('paused') },
  ];
  const believes = parts.flatMap((part) => readBelief(by, node, part));
  // A service's servers, clients without a session and workload nodes (bank, customers) may follow
  // no leader.
  const mayFollowNobody = /^[abcdsu]\d+$/.test(node);
  if (believes.length === 0 && !mayFollowNobody)
    claims.push(
      // The master of a lock service is one of its servers.
      parts[0] === 'master'
        ? { by, on: 'glyph', node, is: 'keeps' }
        : { by, on: 'unreadable', text: `${node}: ${description}` },
    );
  // A role can itself contain a comma.
  const roleEnd = parts.findIndex(
    (part) => BADGE.test(part) || CONDITION.test(part) || readBelief(by, node, part).length > 0,
  );
  const role = (roleEnd < 0 ? parts : parts.slice(0, roleEnd)).join(', ');
  if (role === '') return [...claims, ...believes];
  const badge = parts.find((part) => BADGE.test(part));
  const votes = parts.map((part) => VOTES.exec(part)?.[1]).find(Boolean);
  claims.push({ by, on: 'role', node, is: role === 'starting' ? '' : role });
  claims.push({ by, on: 'badge', node, is: badge ?? '' });
  // The Node panel does not show the vote count.
  if (by !== 'panel') claims.push({ by, on: 'votes', node, is: votes ?? '' });
  return [...claims, ...believes];
}

function readBelief(by: UiArea, node: string, part: string): readonly UiClaim[] {
  for (const [pattern, claims] of BELIEFS) {
    const match = pattern.exec(part);
    if (match !== null) return claims(node, match).map((claim) => ({ ...claim, by }) as UiClaim);
  }
  return [];
}
