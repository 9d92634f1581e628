/** Tests the leader bar's segments, time axis and markers. */
import { describe, expect, it } from 'vitest';
import { runScenarioDocument } from '../../session/testing/runScenarioDocument';
import type { RunView } from '../../session/types';
import {
  groupNearbyEventMarkers,
  EVENT_MARKER_MERGE_DISTANCE_PX,
  getScrubSensitivity,
  MARKER_ICON_WIDTH_PX,
  getLeaderBarSpanUs,
  buildLeaderBarLayout,
  getMarkerLabelKey,
  layOutTimeAxis,
} from './leaderBarLayout';
import type { KeyEventMarkerGroup, KeyEventMarker } from './leaderBarTypes';
import type { BarSegment } from './statusBarLayout';
import { getBarEndUs, layOutStatusBar } from './statusBarLayout';

const SECOND_US = 1_000_000;

const RUN = await runScenarioDocument({
  algorithm: 'raft',
  nodes: 5,
  initial: { leader: 'n1' },
  commands: [
    { atMs: 1000, do: 'crash', node: 'n1' },
    { atMs: 2500, do: 'restart', node: 'n1' },
  ],
  untilMs: 4000,
});

type Change = [seconds: number, working: string | null, conflicting?: string[], stale?: string[]];

/** The bar has 100 px per second. */
function layOut(changes: readonly Change[], seconds = 4) {
  const statusChanges: RunView['statusChanges'] = changes.map(
    ([at, working, conflicting = [], stale = []], event) => ({
      event,
      us: at * SECOND_US,
      working,
      conflicting,
      stale,
    }),
  );
  const playhead = {
    event: statusChanges.filter(({ us }) => us <= seconds * SECOND_US).length,
    us: seconds * SECOND_US,
  };
  const { scenario, algorithm, world } = RUN;
  return layOutStatusBar(
    { scenario, algorithm, world, statusChanges, playhead } as RunView,
    4 * SECOND_US,
    400,
  );
}

const describeAll = (segments: readonly BarSegment[]) =>
  segments
    .toSorted((a, b) => a.x - b.x)
    .map(({ kind, nodes, x, shownWidth }) => `${kind} ${nodes} ${x}+${shownWidth}`);

it('fills an exercise’s bar up to the marker, which is at the start of the shown round', async () => {
  const run = await runScenarioDocument({
    algorithm: 'raft',
    nodes: 3,
    timing: 'textbook',
    commands: [{ atMs: 0, do: 'timeout', node: 'n1' }],
  });
  const ends = [999, 1999, 2999].map((us) => {
    run.seekUs(us);
    const { segments, headX } = layOutStatusBar(run, 10_000, 10_000);
    const fillX = Math.max(...segments.map(({ x, shownWidth }) => x + shownWidth));
    return [getBarEndUs(run, 10_000), fillX, headX];
  });
  expect(ends).toEqual([0, 1000, 2000].map((us) => [us, us, us]));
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
  expect(layOutTimeAxis(4 * SECOND_US, 400).map(({ us }) => us / SECOND_US)).toEqual([0, 1, 2, 3]);
  const ticks = layOutTimeAxis(4096 * SECOND_US, 1200);
  expect(ticks.map(({ us }) => us / SECOND_US / 60)).toEqual(
    Array.from({ length: 14 }, (_, k) => 5 * k),
  );
});

describe('the status bar', () => {
  const SPLIT: readonly Change[] = [
    [0, 'n5'],
    [1, null],
    [1.5, null, ['n4', 'n5']],
    [2, 'n4', ['n4', 'n5']],
    [3, 'n4', [], ['n5']],
  ];

  it('shows leaders, outages and conflicts, and an outage during a conflict as a strip', () => {
    const { segments, strips, stale } = layOut(SPLIT);
    expect(describeAll(segments)).toEqual([
      'leader n5 0+100',
      'outage  100+50',
      'conflict n4,n5 150+150',
      'leader n4 300+100',
    ]);
    expect(describeAll(strips)).toEqual(['outage  150+50']);
    expect(describeAll(stale)).toEqual(['leader n5 300+100']);
  });

  it('marks a stale leader for as long as it is stale, also during an outage', () => {
    const { stale } = layOut([
      [0, 'n5'],
      [1, null, [], ['n5']],
      [2, 'n4', [], ['n5']],
      [3, 'n4'],
    ]);
    expect(describeAll(stale)).toEqual(['outage n5 100+100', 'leader n5 200+100']);
  });

  it('shows nothing beyond the playhead, and no strip of 8 px or less', () => {
    const { segments, strips } = layOut(SPLIT, 1.5625);
    expect(describeAll(segments)).toEqual([
      'leader n5 0+100',
      'outage  100+50',
      'conflict n4,n5 150+6.25',
    ]);
    expect(strips).toEqual([]);
  });

  it('draws a very short outage on top, and wide enough to see', () => {
    expect(
      layOut([
        [0, 'n1'],
        [1, null],
        [1.001, 'n2'],
      ]).segments.at(-1),
    ).toMatchObject({ kind: 'outage', width: 2 });
  });

  it('bounds the number of shapes, however often the leader changes', () => {
    const { segments, crowds } = layOut(
      Array.from({ length: 20_000 }, (_, k) => [k / 5000, `n${(k % 5) + 1}`]),
    );
    expect(crowds).toMatchObject([{ count: 20_000 }]);
    expect(segments.length).toBeLessThan(20);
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
    expect(
      buildLeaderBarLayout(RUN, 4 * SECOND_US, 400).marks.map(({ signs, labelSpace }) => [
        signs[0]?.kind,
        labelSpace.width,
      ]),
    ).toEqual([
      ['crash', 127],
      ['repair', 139],
    ]);
  });

  it.each([
    ['raft', false],
    ['bully', true],
  ])('warn of a cut-off leader of %s only if it can act', async (algorithm, isAlarm) => {
    const commands = [{ atMs: 100, do: 'partition', groups: [['n5'], ['rest']] }];
    const run = await runScenarioDocument({
      algorithm,
      nodes: 5,
      initial: { leader: 'n5' },
      commands,
      untilMs: 3000,
    });
    const { marks } = buildLeaderBarLayout(run, 4 * SECOND_US, 400);
    expect(
      marks.some(({ moments }) => moments.some(({ eventKind }) => eventKind === 'twoLeaders')),
    ).toBe(isAlarm);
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
