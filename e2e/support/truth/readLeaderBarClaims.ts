/** Extracts claims from the leader bar: its bands, and its accessible text. */
import { parseFirstDisplayedTimeMs } from '../parseDisplayedTime';
import type { UiArea, UiClaim } from './uiClaimTypes';
import type { PageSnapshot } from './capturePageSnapshot';

/** A band is drawn at least 2 px wide, and the playhead's position is rounded. */
const EDGE_PX = 3;

/** Parses sentences such as `Active leaders: n1 and n2` or `Leader: n3 (term 2)`. */
export function readStatusClaim(by: UiArea, parts: readonly string[]): UiClaim {
  return { by, on: 'status', is: parts.map(normalizeStatus) };
}

const normalizeStatus = (text: string): string =>
  text.replaceAll(/ \(\w+ \d+\)/g, '').replace(' and ', ', ');

export function readLeaderBarClaims({ strip, nodes }: PageSnapshot): readonly UiClaim[] {
  const by = 'strip';
  const { bands, crowds, headX, shownWidth } = strip;
  const errors: string[] = [];
  const current: string[] = [];
  if (Number.isNaN(shownWidth) || Math.abs(shownWidth - headX) > EDGE_PX)
    errors.push('the bar does not end at the playhead');
  for (const { x, width, tip, label } of bands) {
    const [, status = '', when] = /^(.*), (since|from) /.exec(tip) ?? [];
    const isCurrent = when === 'since';
    const isPlaced = isCurrent
      ? x <= headX + EDGE_PX && x + width >= headX - EDGE_PX
      : x + width <= headX + EDGE_PX;
    if (!isPlaced)
      errors.push(`${tip}, from ${x} to ${x + width} px with the playhead at ${headX}`);
    const outageEnd = /^No working .* to (.*) \(/.exec(tip)?.[1];
    const full = outageEnd === undefined ? status : `${status} until ${outageEnd}`;
    const labels = ['', full, status.split(': ')[1] ?? 'Outage'];
    if (when === undefined || !labels.includes(label)) errors.push(`${tip}, labeled ${label}`);
    if (isCurrent) current.push(normalizeStatus(status));
  }
  for (const label of strip.labels)
    if (!bands.some((band) => band.label === label)) errors.push(`${label}, on no band`);
  const claims = errors.map((text): UiClaim => ({ by, on: 'unreadable', text }));
  for (const { toX, label } of strip.stale) {
    // Only a mark that still holds reaches beyond the playhead.
    if (toX <= headX + EDGE_PX) continue;
    const named = nodes.map(({ id }) => id).filter((id) => label.split(/\W+/).includes(id));
    claims.push({ by, on: 'staleMark', named });
  }
  // At the bar's end, a status that has only just begun has no band yet.
  const isHidden =
    headX >= strip.box.width - EDGE_PX ||
    crowds.some(({ x, width }) => x <= headX + EDGE_PX && x + width >= headX - EDGE_PX);
  return isHidden ? claims : [...claims, { by, on: 'bands', are: current }];
}

/** Parses a text such as `612 ms, Leader: n3. Stale leader: n1`. */
export function readLeaderBarTextClaims({ strip }: PageSnapshot): readonly UiClaim[] {
  const by = 'strip in words';
  const [, time = '', status = ''] = /^((?:\d+ min )?\S+ \w+), (.*)$/.exec(strip.words) ?? [];
  const ms = parseFirstDisplayedTimeMs(time);
  if (ms === null) return [{ by, on: 'unreadable', text: strip.words }];
  return [{ by, on: 'instant', ms, within: 0.051 }, readStatusClaim(by, status.split('. '))];
}
