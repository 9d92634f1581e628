/**
 * Extracts claims from the leader bar: what is drawn under the playhead, and its accessible text.
 */
import { parseFirstDisplayedTimeMs } from '../parseDisplayedTime';
import type { UiClaim } from './uiClaimTypes';
import type { HorizontalPixelRange, PageSnapshot } from './capturePageSnapshot';

/**
 * The leader bar draws each leadership period at least 3 px wide. Within this distance of a
 * period's edge, the leader cannot be read reliably.
 */
const EDGE_PX = 3.6;

export function readLeaderBarClaims({ strip, nodes }: PageSnapshot): readonly UiClaim[] {
  const by = 'strip';
  const { bands, gaps, crowds, lines, headX } = strip;
  if (crowds.some((crowd) => touches(crowd, headX))) return [];
  const ids = nodes.map(({ id }) => id);
  const claims: UiClaim[] = [];
  const sure: string[] = [];
  const maybe: string[] = [];
  for (const band of bands) {
    const { leader, label } = band;
    if (!ids.includes(leader) || (label !== '' && label !== leader)) {
      claims.push({ by, on: 'unreadable', text: `a band of ${leader}, labeled ${label}` });
    } else if (covers(band, headX)) sure.push(leader);
    else if (touches(band, headX)) maybe.push(leader);
  }
  claims.push({ by, on: 'leaders', sure: unique(sure), maybe: unique(maybe) });
  // When a second leader appears, the leader bar keeps drawing the first leader at half height and
  // without a label.
  const continuesToPlayhead = ({ leader }: (typeof bands)[number]): boolean =>
    bands.some((one) => one.leader === leader && one.x + one.width > headX - EDGE_PX);
  for (const { said, ...box } of bands.filter((band) => !continuesToPlayhead(band))) {
    const isOver = box.x + box.width <= headX - EDGE_PX;
    const isWrong = isOver ? said === 'is' : covers(box, headX) && said === 'was';
    if (isWrong)
      claims.push({
        by,
        on: 'unreadable',
        text: `“${said}” of what is ${isOver ? '' : 'not '}over`,
      });
  }
  const isLeaderless = gaps.some((gap) => covers(gap, headX)) && maybe.length === 0;
  if (isLeaderless) claims.push({ by, on: 'leaders', sure: [], maybe: [] });
  const parseNodeId = (tip: string): string => /^(\w+) believe/.exec(tip)?.[1] ?? tip;
  // The leader bar omits very short lines, so a missing line is not treated as an error.
  const sureIds = lines.filter((line) => covers(line, headX)).map(({ tip }) => parseNodeId(tip));
  claims.push({ by, on: 'pretenders', sure: unique(sureIds), maybe: ids });
  return claims;
}

/**
 * Parses a time such as `612 ms, ` followed by `n3 is the leader`, `n1, n3 are leaders`, `n3 is the
 * leader (stale: n1)` or `no leader`.
 */
export function readLeaderBarTextClaims({ strip }: PageSnapshot): readonly UiClaim[] {
  const by = 'strip in words';
  const [, time = '', who = ''] = /^(\S+ \w+), (.*)$/.exec(strip.words) ?? [];
  const ms = parseFirstDisplayedTimeMs(time);
  if (ms === null) return [{ by, on: 'unreadable', text: strip.words }];
  const instant: UiClaim = { by, on: 'instant', ms, within: 0.051 };
  if (who === 'no leader') return [instant, { by, on: 'leaders', sure: [], maybe: [] }];
  // Treat a stale leader as one of the established leaders.
  const seated = who.replace(/ is the leader \(stale: (.*)\)$/, ', $1 are leaders');
  const leaders = /^(.*) (?:is the leader|are leaders)$/.exec(seated)?.[1];
  if (leaders === undefined) return [instant, { by, on: 'unreadable', text: strip.words }];
  return [instant, { by, on: 'leaders', sure: leaders.split(', '), maybe: [] }];
}

function covers({ x, width }: HorizontalPixelRange, at: number): boolean {
  return x <= at - EDGE_PX && x + width >= at + EDGE_PX;
}

function touches({ x, width }: HorizontalPixelRange, at: number): boolean {
  return !covers({ x, width }, at) && x <= at + EDGE_PX && x + width >= at - EDGE_PX;
}

const unique = (ids: readonly string[]): readonly string[] => [...new Set(ids)];
