/**
 * Paints the ring that shows a candidate's votes. The ring has one segment per voter, or is a
 * progress gauge in a large cluster. It is rewritten only when a vote changes.
 */
import type { NodeRingMark } from '../drawing/types';
import type { SvgElementFactory, CachedSvgElement } from './cachedSvgElements';
import { appendSvgChild, roundToTenth } from './cachedSvgElements';
import { buildQuorumNotchPath } from './nodeIconPaths';
import { buildArcPath, buildRingSegmentPath, buildRingHatchPath } from './stageSvgPaths';

const TOP_ANGLE = -Math.PI / 2;
const FULL_TURN = 2 * Math.PI;

type VoteRingMark = Extract<NodeRingMark, { kind: 'voters' }>;

export class VoteRingPainter {
  private readonly root: CachedSvgElement;
  private readonly pending: CachedSvgElement;
  private readonly yes: CachedSvgElement;
  private readonly no: CachedSvgElement;
  private readonly hatch: CachedSvgElement;
  private readonly track: CachedSvgElement;
  private readonly gauge: CachedSvgElement;
  private readonly notch: CachedSvgElement;
  private shown = '';

  constructor(make: SvgElementFactory, parent: CachedSvgElement) {
    this.root = appendSvgChild(make, parent, 'g', 'votes').show(false);
    const part = (name: string): CachedSvgElement => appendSvgChild(make, this.root, 'path', name);
    this.pending = part('vote-pending');
    this.yes = part('vote-yes');
    this.no = part('vote-no');
    this.hatch = part('vote-hatch');
    this.track = part('gauge-track');
    this.gauge = part('gauge');
    this.notch = part('vote-notch');
  }

  /** `outer` is the ring's outer radius. */
  paint(votes: VoteRingMark | null, nodeRadius: number, outer: number): void {
    this.root.show(votes !== null);
    if (votes === null) return;
    const inner = nodeRadius + (outer - nodeRadius) * 0.3;
    let key = `${roundToTenth(outer)} ${votes.notch} `;
    for (const { vote, node } of votes.segments) key += `${node}${vote[0]}`;
    if (this.shown === key) return;
    this.shown = key;
    const draw = { yes: '', no: '', pending: '' };
    let strokes = '';
    for (const segment of votes.crowd ? [] : votes.segments) {
      draw[segment.vote] += buildRingSegmentPath(inner, outer, segment.from, segment.to);
      if (segment.vote === 'no')
        strokes += buildRingHatchPath(inner, outer, segment.from, segment.to);
    }
    this.yes.set('d', draw.yes);
    this.no.set('d', draw.no);
    this.pending.set('d', draw.pending);
    this.hatch.set('d', strokes);
    const gaugeRadius = (inner + outer) / 2;
    this.track
      .set('d', votes.crowd ? buildArcPath(gaugeRadius, 0, FULL_TURN) : '')
      .set('stroke-width', outer - inner);
    this.gauge
      .set('d', votes.crowd ? buildArcPath(gaugeRadius, TOP_ANGLE, votes.filled) : '')
      .set('stroke-width', outer - inner);
    this.notch.set('d', votes.crowd ? buildQuorumNotchPath(gaugeRadius, votes.notch, 5.5) : '');
  }
}
