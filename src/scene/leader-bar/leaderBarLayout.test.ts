/**
 * Tests that the leader bar shows single leaders, overlapping leaders, leaderless gaps and
 * self-declared leaders.
 */
import { describe, expect, it } from 'vitest';
import { algorithm as raft } from '../../algorithms/raft/index';
import type { Scenario } from '../../scenario/types';
import { getRunMetricsEndUs } from '../../session/runEndReasonAndTime';
import { runToEnd } from '../../session/runToEnd';
import { buildRunSummary } from '../../session/runSummary';
import type { LeadershipPeriod, LeadershipClaim } from '../../session/types';
import { placeSelfDeclaredLeaderLabels } from './selfDeclaredLeaderMarks';
import {
  groupNearbyEventMarkers,
  EVENT_MARKER_MERGE_DISTANCE_PX,
  getScrubSensitivity,
  MARKER_ICON_WIDTH_PX,
  getLeaderBarSpanUs,
  buildLeaderBarLayout,
  getMarkerLabelKey,
} from './leaderBarLayout';
import type { KeyEventMarkerGroup, KeyEventMarker, LeaderBarInput } from './leaderBarTypes';

const SECOND_US = 1_000_000;
const createPeriod = (
  leader: string,
  from: number,
  to: number | null,
  attempt = 1,
): LeadershipPeriod => ({
  leader,
  attempt,
  fromEvent: 0,
  fromUs: from * SECOND_US,
  toEvent: null,
  toUs: to === null ? null : to * SECOND_US,
  why: null,
});
const createBelief = (node: string, from: number, to: number | null): LeadershipClaim => ({
  node,
  attempt: 1,
  fromUs: from * SECOND_US,
  toUs: to === null ? null : to * SECOND_US,
});
const buildLayout = (more: Partial<LeaderBarInput>) =>
  buildLeaderBarLayout({
    leadershipPeriods: [],
    selfBeliefs: [],
    moments: [],
    spanUs: 4 * SECOND_US,
    frontierUs: 4 * SECOND_US,
    widthPx: 400,
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    ...more,
  });

describe('time span', () => {
  it('doubles exactly when the run reaches its end', () => {
    expect(getLeaderBarSpanUs(0)).toBe(SECOND_US / 2);
    expect(getLeaderBarSpanUs(2 * SECOND_US - 1)).toBe(2 * SECOND_US);
    expect(getLeaderBarSpanUs(2 * SECOND_US)).toBe(4 * SECOND_US);
    expect(getLeaderBarSpanUs(9 * SECOND_US)).toBe(16 * SECOND_US);
  });
});

it('puts ticks at round times, in whole minutes for an hour-long run', () => {
  expect(buildLayout({}).ticks.map(({ us }) => us / SECOND_US)).toEqual([0, 1, 2, 3]);
  const spanUs = 4096 * SECOND_US;
  const { ticks } = buildLayout({ spanUs, frontierUs: spanUs, widthPx: 1200 });
  expect(ticks.map(({ us }) => us / SECOND_US / 60)).toEqual(
    Array.from({ length: 14 }, (_, k) => 5 * k),
  );
});

describe('leadership periods', () => {
  it('shows one full-width gap before any leader is elected', () => {
    expect(buildLayout({}).gaps).toEqual([{ x: 0, width: 400, fromUs: 0, toUs: null, said: true }]);
  });

  it('draws a period, the gap after it, and an ongoing period to the end', () => {
    const { bands, gaps } = buildLayout({
      leadershipPeriods: [createPeriod('n2', 0.5, 1), createPeriod('n3', 2, null)],
    });
    expect(bands.map(({ node, x, width, rows }) => [node, x, width, rows])).toEqual([
      ['n2', 50, 50, 1],
      ['n3', 200, 200, 1],
    ]);
    expect(gaps).toEqual([
      { x: 0, width: 50, fromUs: 0, toUs: 0.5 * SECOND_US, said: false },
      { x: 100, width: 100, fromUs: SECOND_US, toUs: 2 * SECOND_US, said: true },
    ]);
  });

  it('splits into two rows only where two periods overlap', () => {
    const { bands, gaps } = buildLayout({
      leadershipPeriods: [createPeriod('n1', 0, 3), createPeriod('n5', 1, 2)],
    });
    expect(bands.map(({ node, x, width, row, rows }) => [node, x, width, row, rows])).toEqual([
      ['n1', 0, 100, 0, 1],
      ['n1', 100, 100, 0, 2],
      ['n5', 100, 100, 1, 2],
      ['n1', 200, 100, 0, 1],
    ]);
    expect(gaps).toMatchObject([{ x: 300, width: 100, said: true }]);
    expect(bands.filter(({ label }) => label === 'n1')).toHaveLength(1);
  });

  it('names simultaneous leaders and adds an explanation if it fits', () => {
    const at = (from: number) =>
      buildLayout({
        leadershipPeriods: [createPeriod('n1', 0, null), createPeriod('n2', from, null)],
      }).shared;
    expect(at(1)).toMatchObject([
      { nodes: ['n1', 'n2'], x: 100, width: 300, toUs: null, said: true },
    ]);
    expect(at(3)).toMatchObject([{ nodes: ['n1', 'n2'], said: false }]);
    expect(at(3.8)).toEqual([]);
  });

  it("labels a self-declared leader in the actual leader's band if it fits", () => {
    const two = (to: number | null, knownX: number) => {
      const { lines, bands } = buildLayout({
        widthPx: 800,
        leadershipPeriods: [createPeriod('n1', 0, 1), createPeriod('n2', 1, null)],
        selfBeliefs: [createBelief('n1', 0, to)],
      });
      return placeSelfDeclaredLeaderLabels(lines, bands, knownX);
    };
    expect(two(null, 800)).toEqual([{ node: 'n1', x: 340, endX: 800 }]);
    expect(two(1.5, 800)).toEqual([]);
    expect(two(null, 400)).toEqual([]);
  });

  it('keeps a very short period visible, without a name', () => {
    const { bands } = buildLayout({ leadershipPeriods: [createPeriod('n4', 1, 1.001)] });
    expect(bands[0]).toMatchObject({ width: 3, label: null });
  });

  it('shows a name only once it fits within the simulated time', () => {
    const leadershipPeriods = [createPeriod('n4', 1, null)];
    expect(
      buildLayout({ leadershipPeriods, frontierUs: 1.2 * SECOND_US }).bands[0]?.label,
    ).toBeNull();
    expect(buildLayout({ leadershipPeriods, frontierUs: 1.3 * SECOND_US }).bands[0]).toMatchObject({
      label: 'n4',
      said: false,
    });
    // A longer leadership period has space for explanatory text as well as the leader's name.
    expect(buildLayout({ leadershipPeriods, frontierUs: 2.4 * SECOND_US }).bands[0]?.said).toBe(
      true,
    );
  });
});

describe('leader churn regions', () => {
  it('replace three or more periods that start within the minimum band width', () => {
    // Creates four leadership periods within 10 ms, which is only 1 px on the bar.
    const short = [1, 1.002, 1.004, 1.006].map((from, k) =>
      createPeriod(`n${k + 1}`, from, from + 0.001),
    );
    const { bands, gaps, crowds } = buildLayout({
      leadershipPeriods: [createPeriod('n5', 0, 0.5), ...short, createPeriod('n2', 2, null)],
    });
    expect(crowds).toEqual([{ x: 99, width: 3, count: 4 }]);
    expect(bands.map(({ node }) => node)).toEqual(['n5', 'n2']);
    // The leaderless gaps before and after the rapid leader changes are still shown.
    expect(gaps.map(({ x, width }) => [x, width].map((px) => Number(px.toFixed(3))))).toEqual([
      [50, 50],
      [100.7, 99.3],
    ]);
  });

  it('do not absorb two simultaneous leaders or a period that outlasts the region', () => {
    expect(
      buildLayout({ leadershipPeriods: [createPeriod('n1', 1, 3), createPeriod('n5', 1.001, 2)] })
        .crowds,
    ).toEqual([]);
    const { bands } = buildLayout({
      leadershipPeriods: [
        createPeriod('n1', 1, 3),
        createPeriod('n2', 1.001, 1.002),
        createPeriod('n3', 1.003, 1.004),
      ],
    });
    expect(bands.filter(({ node }) => node === 'n1').at(-1)).toMatchObject({ label: 'n1' });
  });

  it('bound the number of shapes, however many periods there are', () => {
    const leadershipPeriods = Array.from({ length: 20_000 }, (_, k) =>
      createPeriod(`n${(k % 5) + 1}`, k / 5000, (k + 0.5) / 5000, k),
    );
    const selfBeliefs = leadershipPeriods.map(({ leader, fromUs, toUs }) =>
      createBelief(leader, fromUs / SECOND_US, (toUs ?? 0) / SECOND_US + 0.00001),
    );
    const { bands, gaps, crowds, lines } = buildLayout({ leadershipPeriods, selfBeliefs });
    expect(crowds).toHaveLength(1);
    expect(crowds[0]?.count).toBe(20_000);
    expect(bands.length + gaps.length + lines.length).toBeLessThan(20);
  });

  it('hide no band outside them, compared with a naive implementation', () => {
    const leadershipPeriods = Array.from({ length: 300 }, (_, k) => {
      const from = ((k * 7919) % 3989) / 1000;
      return createPeriod(`n${(k % 5) + 1}`, from, from + (k % 11) / 40, k);
    });
    const naive = new Set(
      leadershipPeriods.flatMap(({ fromUs, toUs }) => [fromUs, Math.min(4 * SECOND_US, toUs!)]),
    );
    const cuts = [...naive].sort((a, b) => a - b);
    const { bands, crowds } = buildLayout({ leadershipPeriods });
    for (const [at, us] of cuts.entries()) {
      const middle = (us + (cuts[at + 1] ?? us)) / 2 / 10_000;
      const active = leadershipPeriods.filter(
        ({ fromUs, toUs }) => fromUs <= middle * 10_000 && toUs! > middle * 10_000,
      );
      if (crowds.some(({ x, width }) => middle >= x && middle <= x + width)) continue;
      const drawn = bands.filter(({ x, width }) => middle >= x && middle <= x + width);
      for (const { leader } of active) expect(drawn.map(({ node }) => node)).toContain(leader);
    }
  });
});

describe('self-declared leaders', () => {
  it('draws no line for an established leader', () => {
    expect(
      buildLayout({
        leadershipPeriods: [createPeriod('n1', 1, 2)],
        selfBeliefs: [createBelief('n1', 1, 2)],
      }).lines,
    ).toEqual([]);
  });

  it('draws a line where the belief extends beyond the leadership period', () => {
    const { lines } = buildLayout({
      leadershipPeriods: [createPeriod('n1', 1, 2)],
      selfBeliefs: [createBelief('n1', 0.9, 3)],
    });
    expect(lines.map(({ x, width }) => [x, width])).toEqual([
      [90, 10],
      [200, 100],
    ]);
  });

  it('draws no line for the moment between winning and being established', () => {
    const { lines } = buildLayout({
      leadershipPeriods: [createPeriod('n1', 1, 2)],
      selfBeliefs: [createBelief('n1', 0.99, 2)],
    });
    expect(lines).toEqual([]);
  });
});

describe('key event markers', () => {
  const x = (us: number): number => us;
  const createMarker = (
    kind: KeyEventMarker['kind'],
    us: number,
    always = true,
  ): KeyEventMarker => ({
    kind,
    us,
    event: us,
    always,
    phrase: { key: kind },
  });

  it('leaves out what the bar itself shows, and measures the space for labels', () => {
    const moments = (['crash', 'lost', 'leader', 'repair'] as const).map((kind, at) =>
      createMarker(kind, (1 + at / 2) * SECOND_US),
    );
    expect(
      buildLayout({ moments }).marks.map(({ signs, labelSpace }) => [
        signs[0]?.kind,
        labelSpace.width,
      ]),
    ).toEqual([
      ['crash', 127],
      ['repair', 139],
    ]);
  });

  it('labels a symbol with the most specific word that is true of all its events', () => {
    const conflict = { ...createMarker('violation', 0), eventKind: 'twoLeaders' } as const;
    const violation = { ...conflict, eventKind: 'broken' } as const;
    expect(getMarkerLabelKey('violation', [conflict])).toBe('twoLeaders');
    expect(getMarkerLabelKey('violation', [conflict, violation])).toBe('violation');
    expect(getMarkerLabelKey('crash', [conflict])).toBeNull();
  });

  const getIconCounts = (
    mark: KeyEventMarkerGroup | undefined,
  ): readonly (readonly [string, number])[] | undefined =>
    mark?.signs.map(({ kind, count }) => [kind, count]);

  it('merge within 12 px, with a count for one kind and a generic icon for mixed kinds', () => {
    const at = (
      ...kinds: readonly KeyEventMarker['kind'][]
    ): readonly (readonly [string, number])[] => {
      const [mark, ...others] = groupNearbyEventMarkers(
        kinds.map((kind, index) => createMarker(kind, 100 + 2 * index)),
        x,
        400,
      );
      expect(others).toEqual([]);
      return getIconCounts(mark) ?? [];
    };
    expect(at('leader', 'leader')).toEqual([['leader', 2]]);
    expect(at('lost', 'repair', 'repair')).toEqual([['other', 3]]);
    // A crash grouped with two other events must not be shown as three crashes.
    expect(at('lost', 'crash', 'repair')).toEqual([
      ['other', 2],
      ['crash', 1],
    ]);
  });

  it('never hide a fault, an election, a leader or a violation', () => {
    const [mark] = groupNearbyEventMarkers(
      [
        createMarker('leader', 50),
        createMarker('election', 52),
        createMarker('fault', 53),
        createMarker('violation', 55),
      ],
      x,
      400,
    );
    expect(getIconCounts(mark)).toEqual([
      ['leader', 1],
      ['election', 1],
      ['fault', 1],
      ['violation', 1],
    ]);
  });

  it('do not overlap, including their icons and counts', () => {
    const kinds = ['crash', 'election', 'leader', 'partition', 'repair', 'violation'] as const;
    for (let step = 1; step < 40; step++) {
      const crowd = kinds.flatMap((kind, k) => [
        createMarker(kind, 20 + k * step),
        createMarker(kind, 140 + k * step * 1.7),
      ]);
      const marks = groupNearbyEventMarkers(crowd, x, 4000);
      const counts = marks.flatMap(({ signs }) => signs.map(({ count }) => count));
      expect(counts.reduce((sum, count) => sum + count, 0)).toBe(crowd.length);
      marks.forEach((mark, at) => {
        const next = marks[at + 1];
        const last = mark.signs.at(-1);
        const room = MARKER_ICON_WIDTH_PX + (last?.dx ?? 0) + (last?.counted === true ? 16 : 0);
        if (next !== undefined) expect(next.x - mark.x).toBeGreaterThanOrEqual(room);
        for (const severeKind of ['crash', 'partition', 'election', 'violation'] as const) {
          const holds = mark.moments.some(({ kind }) => kind === severeKind);
          const isSeen = mark.signs.some(({ kind }) => kind === severeKind);
          expect(isSeen, `${severeKind} at ${step}`).toBe(holds);
        }
      });
    }
  });

  it('omit the icons of election attempts next to a more important event', () => {
    const [mark] = groupNearbyEventMarkers(
      [createMarker('election', 50, false), createMarker('leader', 55)],
      x,
      400,
    );
    expect(getIconCounts(mark)).toEqual([['leader', 1]]);
    const [won] = groupNearbyEventMarkers(
      [createMarker('fault', 48), createMarker('election', 50, false)],
      x,
      400,
    );
    expect(getIconCounts(won)).toEqual([['fault', 1]]);
  });

  it('are not clipped at either end of the bar', () => {
    const marks = groupNearbyEventMarkers(
      [createMarker('fault', 0), createMarker('fault', 400)],
      x,
      400,
    );
    expect(marks.map((mark) => mark.x)).toEqual([
      EVENT_MARKER_MERGE_DISTANCE_PX / 2,
      400 - EVENT_MARKER_MERGE_DISTANCE_PX / 2,
    ]);
  });
});

it('scrubs more finely as the pointer moves above the bar', () => {
  expect(getScrubSensitivity(0)).toBe(1);
  expect(getScrubSensitivity(24)).toBe(1);
  expect(getScrubSensitivity(56)).toBe(0.5);
  expect(getScrubSensitivity(300)).toBeLessThan(0.12);
});

it("shows leaderless gaps that add up to the summary's leaderless time", () => {
  const scenario: Scenario = {
    v: 2,
    algorithm: 'raft',
    nodes: 3,
    seed: '4',
    untilMs: 9000,
    commands: [
      { atMs: 1000, do: 'partition', groups: [['follower'], ['rest']] },
      { atMs: 4000, do: 'heal' },
      { atMs: 6000, do: 'crash', node: 'leader' },
      { atMs: 8000, do: 'crash', node: 'leader' },
    ],
  };
  const session = runToEnd(scenario, raft, () => []);
  const { leadershipPeriods, frontier } = session;
  const { gaps } = buildLayout({
    leadershipPeriods,
    frontierUs: frontier.us,
    spanUs: getLeaderBarSpanUs(frontier.us),
  });
  expect(gaps.at(-1)?.toUs).toBeNull();
  const shownUs = gaps.reduce(
    (sum, { fromUs, toUs }) => sum + (toUs ?? getRunMetricsEndUs(session)) - fromUs,
    0,
  );
  expect(shownUs).toBe(Math.round(1000 * buildRunSummary(session).leaderlessMs));
});
