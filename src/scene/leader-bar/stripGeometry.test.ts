/**
 * Tests that the leader bar shows single leaders, overlapping leaders, leaderless gaps and
 * self-declared leaders.
 */
import { describe, expect, it } from 'vitest';
import type { Fact } from '../../engine/protocol';
import { algorithm as raft } from '../../algorithms/raft/index';
import type { Scenario } from '../../scenario/types';
import { countedUsOf } from '../../session/runEnd';
import { runToEnd } from '../../session/runToEnd';
import { summarise } from '../../session/summary';
import type { Reign, SelfBelief } from '../../session/types';
import { believersOf } from './stripBeliefs';
import { mergeMarks, MERGE_PX, scrubShare, SIGN_PX, spanFor, stripPicture } from './stripGeometry';
import type { Mark, Moment, StripInput } from './stripTypes';

const S = 1_000_000;
const reign = (leader: string, from: number, to: number | null, attempt = 1): Reign => ({
  leader,
  attempt,
  fromEvent: 0,
  fromUs: from * S,
  toEvent: null,
  toUs: to === null ? null : to * S,
  why: null,
});
const belief = (node: string, from: number, to: number | null): SelfBelief => ({
  node,
  attempt: 1,
  fromUs: from * S,
  toUs: to === null ? null : to * S,
});
const picture = (more: Partial<StripInput>) =>
  stripPicture({
    reigns: [],
    selfBeliefs: [],
    facts: [],
    moments: [],
    spanUs: 4 * S,
    frontierUs: 4 * S,
    widthPx: 400,
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    ...more,
  });

describe("time span", () => {
  it("doubles exactly when the run reaches its end", () => {
    expect(spanFor(0)).toBe(2 * S);
    expect(spanFor(2 * S - 1)).toBe(2 * S);
    expect(spanFor(2 * S)).toBe(4 * S);
    expect(spanFor(9 * S)).toBe(16 * S);
  });
});

it("puts ticks at round times, in whole minutes for an hour-long run", () => {
  expect(picture({}).ticks.map(({ us }) => us / S)).toEqual([0, 1, 2, 3]);
  const spanUs = 4096 * S;
  const { ticks } = picture({ spanUs, frontierUs: spanUs, widthPx: 1200 });
  expect(ticks.map(({ us }) => us / S / 60)).toEqual(Array.from({ length: 14 }, (_, k) => 5 * k));
});

describe("leadership periods", () => {
  it("shows one full-width gap before any leader is elected", () => {
    expect(picture({}).gaps).toEqual([{ x: 0, width: 400, fromUs: 0, toUs: null, said: true }]);
  });

  it("draws a period, the gap after it, and an ongoing period to the end", () => {
    const { bands, gaps } = picture({ reigns: [reign('n2', 0.5, 1), reign('n3', 2, null)] });
    expect(bands.map(({ node, x, width, rows }) => [node, x, width, rows])).toEqual([
      ['n2', 50, 50, 1],
      ['n3', 200, 200, 1],
    ]);
    expect(gaps).toEqual([
      { x: 0, width: 50, fromUs: 0, toUs: 0.5 * S, said: false },
      { x: 100, width: 100, fromUs: S, toUs: 2 * S, said: true },
    ]);
  });

  it("splits into two rows only where two periods overlap", () => {
    const { bands, gaps } = picture({ reigns: [reign('n1', 0, 3), reign('n5', 1, 2)] });
    expect(bands.map(({ node, x, width, row, rows }) => [node, x, width, row, rows])).toEqual([
      ['n1', 0, 100, 0, 1],
      ['n1', 100, 100, 0, 2],
      ['n5', 100, 100, 1, 2],
      ['n1', 200, 100, 0, 1],
    ]);
    expect(gaps).toMatchObject([{ x: 300, width: 100, said: true }]);
    expect(bands.filter(({ label }) => label === 'n1')).toHaveLength(1);
  });

  it("names simultaneous leaders and adds an explanation if it fits", () => {
    const at = (from: number) =>
      picture({ reigns: [reign('n1', 0, null), reign('n2', from, null)] }).shared;
    expect(at(1)).toMatchObject([
      { nodes: ['n1', 'n2'], x: 100, width: 300, toUs: null, said: true },
    ]);
    expect(at(3)).toMatchObject([{ nodes: ['n1', 'n2'], said: false }]);
    expect(at(3.8)).toEqual([]);
  });

  it("labels a self-declared leader in the actual leader's band if it fits", () => {
    const two = (to: number | null, knownX: number) => {
      const { lines, bands } = picture({
        widthPx: 800,
        reigns: [reign('n1', 0, 1), reign('n2', 1, null)],
        selfBeliefs: [belief('n1', 0, to)],
      });
      return believersOf(lines, bands, knownX);
    };
    expect(two(null, 800)).toEqual([{ node: 'n1', x: 340, endX: 800 }]);
    expect(two(1.5, 800)).toEqual([]);
    expect(two(null, 400)).toEqual([]);
  });

  it("keeps a very short period visible, without a name", () => {
    const { bands } = picture({ reigns: [reign('n4', 1, 1.001)] });
    expect(bands[0]).toMatchObject({ width: 3, label: null });
  });

  it("shows a name only once it fits within the simulated time", () => {
    const reigns = [reign('n4', 1, null)];
    expect(picture({ reigns, frontierUs: 1.2 * S }).bands[0]?.label).toBeNull();
    expect(picture({ reigns, frontierUs: 1.3 * S }).bands[0]).toMatchObject({
      label: 'n4',
      said: false,
    });
    // The explanatory text appears once there is space for it too.
    expect(picture({ reigns, frontierUs: 2.4 * S }).bands[0]?.said).toBe(true);
  });

  it("gives each of five nodes a distinct color and pattern", () => {
    const { bands } = picture({
      reigns: ['n1', 'n2', 'n3', 'n4', 'n5'].map((node, k) => reign(node, k * 0.5, k * 0.5 + 0.5)),
    });
    expect(new Set(bands.map(({ tint, pattern }) => `${tint}/${pattern}`)).size).toBe(5);
  });
});

describe("leader churn regions", () => {
  it("replace three or more periods that start within the minimum band width", () => {
    // Four periods within 10 ms, which is 1 px on this bar, between two long periods.
    const short = [1, 1.002, 1.004, 1.006].map((from, k) => reign(`n${k + 1}`, from, from + 0.001));
    const { bands, gaps, crowds } = picture({
      reigns: [reign('n5', 0, 0.5), ...short, reign('n2', 2, null)],
    });
    expect(crowds).toEqual([{ x: 99, width: 3, count: 4 }]);
    expect(bands.map(({ node }) => node)).toEqual(['n5', 'n2']);
    // The leaderless gaps around the churn region are still shown.
    expect(gaps.map(({ x, width }) => [x, width].map((px) => Number(px.toFixed(3))))).toEqual([
      [50, 50],
      [100.7, 99.3],
    ]);
  });

  it("do not absorb two simultaneous leaders or a period that outlasts the region", () => {
    expect(picture({ reigns: [reign('n1', 1, 3), reign('n5', 1.001, 2)] }).crowds).toEqual([]);
    const { bands } = picture({
      reigns: [reign('n1', 1, 3), reign('n2', 1.001, 1.002), reign('n3', 1.003, 1.004)],
    });
    expect(bands.filter(({ node }) => node === 'n1').at(-1)).toMatchObject({ label: 'n1' });
  });

  it("bound the number of shapes, however many periods there are", () => {
    const reigns = Array.from({ length: 20_000 }, (_, k) =>
      reign(`n${(k % 5) + 1}`, k / 5000, (k + 0.5) / 5000, k),
    );
    const selfBeliefs = reigns.map(({ leader, fromUs, toUs }) =>
      belief(leader, fromUs / S, (toUs ?? 0) / S + 0.00001),
    );
    const { bands, gaps, crowds, lines } = picture({ reigns, selfBeliefs });
    expect(crowds).toHaveLength(1);
    expect(crowds[0]?.count).toBe(20_000);
    expect(bands.length + gaps.length + lines.length).toBeLessThan(20);
  });

  it("hide no band outside them, compared with a naive implementation", () => {
    const reigns = Array.from({ length: 300 }, (_, k) => {
      const from = ((k * 7919) % 3989) / 1000;
      return reign(`n${(k % 5) + 1}`, from, from + (k % 11) / 40, k);
    });
    const naive = new Set(reigns.flatMap(({ fromUs, toUs }) => [fromUs, Math.min(4 * S, toUs!)]));
    const cuts = [...naive].sort((a, b) => a - b);
    const { bands, crowds } = picture({ reigns });
    for (const [at, us] of cuts.entries()) {
      const middle = (us + (cuts[at + 1] ?? us)) / 2 / 10_000;
      const standing = reigns.filter(
        ({ fromUs, toUs }) => fromUs <= middle * 10_000 && toUs! > middle * 10_000,
      );
      if (crowds.some(({ x, width }) => middle >= x && middle <= x + width)) continue;
      const drawn = bands.filter(({ x, width }) => middle >= x && middle <= x + width);
      for (const { leader } of standing) expect(drawn.map(({ node }) => node)).toContain(leader);
    }
  });
});

describe("self-declared leaders", () => {
  it("draws no line for an established leader", () => {
    expect(
      picture({ reigns: [reign('n1', 1, 2)], selfBeliefs: [belief('n1', 1, 2)] }).lines,
    ).toEqual([]);
  });

  it("draws a line where the belief extends beyond the leadership period", () => {
    const { lines } = picture({ reigns: [reign('n1', 1, 2)], selfBeliefs: [belief('n1', 0.9, 3)] });
    expect(lines.map(({ x, width, down }) => [x, width, down])).toEqual([
      [90, 10, false],
      [200, 100, false],
    ]);
  });

  it("hatches the line from a crash until the restart", () => {
    const facts: Fact[] = [
      { event: 5, us: 3 * S, fact: 'crashed', node: 'n1' },
      { event: 9, us: 3.5 * S, fact: 'up', node: 'n1' },
    ];
    const { lines } = picture({
      reigns: [reign('n1', 1, 2)],
      selfBeliefs: [belief('n1', 1, 3)],
      facts,
    });
    expect(lines.map(({ x, width, down }) => [x, width, down])).toEqual([
      [200, 100, false],
      [300, 50, true],
    ]);
  });

  it("does not hatch the line if the node restarts at the time of the crash", () => {
    const facts: Fact[] = [
      { event: 5, us: 3 * S, fact: 'crashed', node: 'n1' },
      { event: 6, us: 3 * S, fact: 'up', node: 'n1' },
    ];
    const { lines } = picture({ selfBeliefs: [belief('n1', 1, 3)], facts });
    expect(lines.map(({ x, width, down }) => [x, width, down])).toEqual([[100, 200, false]]);
  });
});

describe("key event markers", () => {
  const x = (us: number): number => us;
  const moment = (kind: Moment['kind'], us: number, always = true): Moment => ({
    kind,
    us,
    event: us,
    always,
    phrase: { key: kind },
  });

  const shown = (mark: Mark | undefined): readonly (readonly [string, number])[] | undefined =>
    mark?.signs.map(({ kind, count }) => [kind, count]);

  it("merge within 12 px, with a count for one kind and a generic icon for mixed kinds", () => {
    const at = (...kinds: readonly Moment['kind'][]): readonly (readonly [string, number])[] => {
      const [mark, ...others] = mergeMarks(
        kinds.map((kind, index) => moment(kind, 100 + 2 * index)),
        x,
        400,
      );
      expect(others).toEqual([]);
      return shown(mark) ?? [];
    };
    expect(at('leader', 'leader')).toEqual([['leader', 2]]);
    expect(at('lost', 'mend', 'mend')).toEqual([['other', 3]]);
    // A crash grouped with two other events must not be shown as three crashes.
    expect(at('lost', 'crash', 'mend')).toEqual([
      ['crash', 1],
      ['other', 2],
    ]);
  });

  it('never hide a fault, an election, a leader or a violation', () => {
    const [mark] = mergeMarks(
      [moment('leader', 50), moment('election', 52), moment('fault', 53), moment('violation', 55)],
      x,
      400,
    );
    expect(shown(mark)).toEqual([
      ['violation', 1],
      ['fault', 1],
      ['election', 1],
      ['leader', 1],
    ]);
  });

  it("do not overlap, including their icons and counts", () => {
    const kinds = ['crash', 'election', 'leader', 'tear', 'mend', 'violation'] as const;
    for (let step = 1; step < 40; step++) {
      const crowd = kinds.flatMap((kind, k) => [
        moment(kind, 20 + k * step),
        moment(kind, 140 + k * step * 1.7),
      ]);
      const marks = mergeMarks(crowd, x, 4000);
      const counts = marks.flatMap(({ signs }) => signs.map(({ count }) => count));
      expect(counts.reduce((sum, count) => sum + count, 0)).toBe(crowd.length);
      marks.forEach((mark, at) => {
        const next = marks[at + 1];
        const last = mark.signs.at(-1);
        const room = SIGN_PX + (last?.dx ?? 0) + (last?.counted === true ? 16 : 0);
        if (next !== undefined) expect(next.x - mark.x).toBeGreaterThanOrEqual(room);
        for (const grave of ['crash', 'tear', 'election', 'violation'] as const) {
          const holds = mark.moments.some(({ kind }) => kind === grave);
          const isSeen = mark.signs.some(({ kind }) => kind === grave);
          expect(isSeen, `${grave} at ${step}`).toBe(holds);
        }
      });
    }
  });

  it("omit the icons of election attempts next to a more important event", () => {
    const [mark] = mergeMarks([moment('election', 50, false), moment('leader', 55)], x, 400);
    expect(shown(mark)).toEqual([['leader', 1]]);
    const [won] = mergeMarks([moment('fault', 48), moment('election', 50, false)], x, 400);
    expect(shown(won)).toEqual([['fault', 1]]);
  });

  it("are not clipped at either end of the bar", () => {
    const marks = mergeMarks([moment('fault', 0), moment('fault', 400)], x, 400);
    expect(marks.map((mark) => mark.x)).toEqual([MERGE_PX / 2, 400 - MERGE_PX / 2]);
  });
});

it("scrubs more finely as the pointer moves above the bar", () => {
  expect(scrubShare(0)).toBe(1);
  expect(scrubShare(24)).toBe(1);
  expect(scrubShare(56)).toBe(0.5);
  expect(scrubShare(300)).toBeLessThan(0.12);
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
  const { reigns, frontier } = session;
  const { gaps } = picture({ reigns, frontierUs: frontier.us, spanUs: spanFor(frontier.us) });
  expect(gaps.at(-1)?.toUs).toBeNull();
  const shownUs = gaps.reduce(
    (sum, { fromUs, toUs }) => sum + (toUs ?? countedUsOf(session)) - fromUs,
    0,
  );
  expect(shownUs).toBe(Math.round(1000 * summarise(session).leaderlessMs));
});
