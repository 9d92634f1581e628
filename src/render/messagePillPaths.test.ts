/**
 * Tests that a message pill's arrow tip lies on its line of travel and points toward the receiver.
 */
import { describe, expect, it } from 'vitest';
import type { MessageShape } from '../engine/protocol';
import { getDistanceToLeadingEdge } from '../scene/messageRoutes';
import type { MessageDrawingData } from '../scene/types';
import { buildMessagePillPath } from './messagePillPaths';

const SHAPES: readonly MessageShape[] = [
  'request',
  'grant',
  'refusal',
  'answer',
  'announce',
  'routine',
];

function createMark(
  shape: MessageShape,
  angle: number,
  shift: number,
  w = 104,
  h = 24,
): MessageDrawingData {
  const [ux, uy] = [Math.cos(angle), Math.sin(angle)];
  const path = { ux, uy, outX: uy, outY: -ux } as Parameters<typeof getDistanceToLeadingEdge>[0];
  const edge = getDistanceToLeadingEdge(path, w, h, shift);
  const line = { lineX: -path.outX * shift + ux * edge, lineY: -path.outY * shift + uy * edge };
  return { shape, angle, w, h, x: 0, y: 0, ...line } as MessageDrawingData;
}

function parsePoints(d: string): readonly (readonly [number, number])[] {
  return d
    .slice(1, -1)
    .split('L')
    .map((pair) => pair.split(' ').map(Number) as [number, number]);
}

describe('buildMessagePillPath', () => {
  it('points in the direction of travel for every angle and shape', () => {
    for (const shape of SHAPES) {
      for (let degrees = 0; degrees < 360; degrees += 7) {
        const angle = (degrees * Math.PI) / 180;
        const mark = createMark(shape, angle, 0);
        const [tip = [0, 0]] = parsePoints(buildMessagePillPath(mark));
        // The tip must lie on the line of travel, beyond the edge of the pill's body.
        const along = tip[0] * Math.cos(angle) + tip[1] * Math.sin(angle);
        const across = tip[0] * Math.sin(angle) - tip[1] * Math.cos(angle);
        expect(Math.abs(across), `${shape} at ${degrees}`).toBeLessThan(0.2);
        const edge = mark.lineX * Math.cos(angle) + mark.lineY * Math.sin(angle);
        if (shape !== 'announce' && shape !== 'answer' && shape !== 'grant') {
          expect(along - edge, `${shape} at ${degrees}`).toBeGreaterThan(0.5);
        }
        expect(along).toBeGreaterThan(10);
      }
    }
  });

  it('keeps the tip on the line when the pill is shifted sideways', () => {
    for (let degrees = 5; degrees < 360; degrees += 10) {
      const angle = (degrees * Math.PI) / 180;
      for (const shift of [-20, -8, 8, 20]) {
        const half = (Math.abs(Math.sin(angle)) * 104 + Math.abs(Math.cos(angle)) * 24) / 2;
        if (Math.abs(shift) > half - 11) continue;
        const mark = createMark('request', angle, shift);
        const [tip = [0, 0]] = parsePoints(buildMessagePillPath(mark));
        const dx = tip[0] - mark.lineX;
        const dy = tip[1] - mark.lineY;
        expect(Math.abs(dx * Math.sin(angle) - dy * Math.cos(angle))).toBeLessThan(0.3);
        expect(dx * Math.cos(angle) + dy * Math.sin(angle)).toBeGreaterThan(8);
      }
    }
  });

  it('gives every message shape a distinct outline', () => {
    const outlines = SHAPES.map((shape) => buildMessagePillPath(createMark(shape, 0.3, 0)));
    // Every message shape must have a distinct outline. A routine message differs from a request
    // only in its dashes and the size of its arrow tip.
    expect(new Set(outlines).size).toBe(SHAPES.length);
  });
});
