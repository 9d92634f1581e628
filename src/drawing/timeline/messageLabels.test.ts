/**
 * Tests that timeline labels overlap nothing, and that crowded messages of one kind share a label
 * such as "3 × OK".
 */
import { describe, expect, it } from 'vitest';
import { estimateTextWidth } from '../fontMetrics';
import { TIMELINE_LABEL_LINE_HEIGHT_PX, placeTimelineMessageLabels } from './messageLabels';
import { createCenteredBox, LabelObstacleMap } from './labelObstacleMap';
import type {
  TimelineMessageKind,
  TimelineMessageLine,
  TimelinePlotArea,
  TimelineLabel,
} from './types';

const ROW = 40;
const PLOT: TimelinePlotArea = {
  width: 1200,
  height: 250,
  left: 72,
  top: 26,
  right: 1188,
  bottom: 226,
  rowPx: ROW,
  window: { fromUs: 0, spanUs: 1_000_000 },
};

const place = (lines: readonly TimelineMessageLine[]) =>
  placeTimelineMessageLabels(lines, PLOT, ({ kind }) => kind.type);

function createKind(word: string, routine = false): TimelineMessageKind {
  const face = { word, initial: word[0] ?? '', shape: 'request', color: 'ask' } as const;
  return { key: word, type: word, face, routine } as TimelineMessageKind;
}

const VOTE = createKind('Vote for me?');
const YES = createKind('Yes');
const HEARTBEAT = createKind('heartbeat', true);
const laneY = (lane: number): number => PLOT.top + (lane + 0.5) * ROW;

let sent = 0;
function line(
  kind: TimelineMessageKind,
  from: number,
  x1: number,
  to: number,
  x2: number,
): TimelineMessageLine {
  return {
    sent: sent++,
    x1,
    y1: laneY(from),
    kneeX: x2,
    x2,
    y2: laneY(to),
    waitsX: x2,
    kind,
    end: 'delivered' as const,
  };
}

/**
 * Creates the timeline lines for a candidate that requests and receives four votes. Each line is
 * about `spread` px wide.
 */
function createElectionLines(spread: number): readonly TimelineMessageLine[] {
  const others = [0, 1, 2, 4];
  const asks = others.map((to, k) => line(VOTE, 3, 600, to, 600 + spread + k * 3));
  const answers = others.map((from, k) =>
    line(YES, from, 600 + spread + k * 3, 3, 600 + 2 * spread + k * 5),
  );
  return [...asks, ...answers];
}

const getLabelBox = ({ text, x, y }: TimelineLabel) =>
  createCenteredBox(x, y, estimateTextWidth(text, 13), TIMELINE_LABEL_LINE_HEIGHT_PX - 1);

function expectNoOverlaps(
  words: readonly TimelineLabel[],
  lines: readonly TimelineMessageLine[],
): void {
  const boxes = words.map(getLabelBox);
  boxes.forEach((a, at) => {
    for (const b of boxes.slice(at + 1)) {
      const apart =
        a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;
      expect(apart, words.map(({ text }) => text).join()).toBe(true);
    }
    for (const { x2, y2 } of lines) {
      const isOnHead = x2 > a.left && x2 < a.right && y2 > a.top && y2 < a.bottom;
      expect(isOnHead, words[at]?.text).toBe(false);
    }
    for (let lane = 0; lane < 5; lane++) {
      expect(a.top < laneY(lane) && a.bottom > laneY(lane), 'a word on a lane').toBe(false);
    }
  });
}

describe('timeline message labels', () => {
  it('are not cut off by the edge of the plot', () => {
    const lines = createElectionLines(20);
    const dx = PLOT.left + 10 - Math.min(...lines.map(({ x1 }) => x1));
    const { words } = place(
      lines.map((line) => ({
        ...line,
        x1: line.x1 + dx,
        kneeX: line.kneeX + dx,
        x2: line.x2 + dx,
        waitsX: line.waitsX + dx,
      })),
    );
    expect(words).not.toEqual([]);
    for (const { left, right } of words.map(getLabelBox))
      expect(left < PLOT.left && right > PLOT.left).toBe(false);
  });

  it('label each message separately when there is space', () => {
    const lines = createElectionLines(420);
    const { words } = place(lines);
    expect(words.map(({ text }) => text).sort()).toEqual([
      ...Array.from({ length: 4 }, () => 'Vote for me?'),
      ...Array.from({ length: 4 }, () => 'Yes'),
    ]);
    expectNoOverlaps(words, lines);
  });

  it('share a counted label when crowded, with a callout to the common endpoint', () => {
    const lines = createElectionLines(18);
    const { words } = place(lines);
    expect(words.map(({ text }) => text).sort()).toEqual(['4 × Vote for me?', '4 × Yes']);
    expectNoOverlaps(words, lines);
    const [asked] = words.filter(({ text }) => text.includes('Vote'));
    expect(asked?.tie).toEqual({ x: 600, y: laneY(3) });
    expect(asked?.sinceX).toBe(600);
  });

  it('count no message twice at any zoom level', () => {
    for (let spread = 6; spread < 300; spread += 7) {
      const lines = createElectionLines(spread);
      const { words } = place(lines);
      expectNoOverlaps(words, lines);
      for (const kind of ['Vote for me?', 'Yes']) {
        const labeledCount = words
          .filter(({ text }) => text.endsWith(kind))
          .reduce((sum, { text }) => sum + Number(/^(\d+) ×/.exec(text)?.[1] ?? 1), 0);
        expect(labeledCount, `${kind} at ${spread}`).toBeLessThanOrEqual(4);
        expect(labeledCount, `${kind} at ${spread}`).toBeGreaterThanOrEqual(kind === 'Yes' ? 2 : 3);
      }
    }
  });

  it('avoid the icon of a message that was lost between lanes', () => {
    const gapY = (laneY(0) + laneY(1)) / 2;
    const lost: TimelineMessageLine = {
      ...line(HEARTBEAT, 0, 600, 1, 700),
      kneeX: 650,
      x2: 650,
      y2: gapY,
      end: 'lost',
    };
    const lines = [lost, line(VOTE, 1, 500, 0, 800)];
    const { words } = place(lines);
    expect(words).toHaveLength(1);
    expectNoOverlaps(words, lines);
  });

  it('are omitted for routine messages', () => {
    expect(place([line(HEARTBEAT, 0, 100, 1, 160)]).words).toEqual([]);
  });

  it('do not move when later messages are added', () => {
    const early = createElectionLines(260);
    const late = [line(VOTE, 0, 1150, 2, 1180), line(YES, 2, 1160, 0, 1186)];
    const before = place(early).words;
    const after = place([...early, ...late]).words;
    for (const one of before) expect(after).toContainEqual(one);
  });
});

describe('LabelObstacleMap', () => {
  it('sums the weights of the lines that cross a box', () => {
    const obstacles = new LabelObstacleMap();
    obstacles.addLine({ owner: 1, x1: 0, y1: 0, x2: 100, y2: 100, weight: 1 });
    obstacles.addLine({ owner: 2, x1: 0, y1: 90, x2: 100, y2: 90, weight: 0.25 });
    expect(obstacles.getCrossingCost(createCenteredBox(50, 50, 20, 10))).toBe(1);
    expect(obstacles.getCrossingCost(createCenteredBox(50, 50, 20, 10), [1])).toBe(0);
    expect(obstacles.getCrossingCost(createCenteredBox(80, 20, 20, 10))).toBe(0);
    expect(obstacles.getCrossingCost(createCenteredBox(90, 90, 20, 10))).toBe(1.25);
    expect(obstacles.getCrossingCost(createCenteredBox(-30, 0, 20, 10))).toBe(0);
  });

  it('reports an occupied area as not free', () => {
    const obstacles = new LabelObstacleMap();
    obstacles.addBox(createCenteredBox(50, 50, 20, 10));
    expect(obstacles.isFree(createCenteredBox(60, 55, 20, 10))).toBe(false);
    expect(obstacles.isFree(createCenteredBox(70, 50, 20, 10))).toBe(true);
  });
});
