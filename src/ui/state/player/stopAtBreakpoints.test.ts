/** Tests that playback stops exactly at a breakpoint, regardless of speed and step size. */
import { expect, it } from 'vitest';
import { loadAlgorithm } from '../../../algorithms/registry';
import { loadProperties } from '../../../properties/registry';
import type { Scenario } from '../../../scenario/types';
import type {
  EventCondition,
  EventConditionMatch,
} from '../../../session/goals/findMatchingEvents';
import { createSession } from '../../../session/createSession';
import type { Session } from '../../../session/types';
import { createBreakpointChecker } from './stopAtBreakpoints';

const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '7',
  commands: [{ atMs: 1200, do: 'crash', node: 'leader' }],
};
const LEADER_ESTABLISHED: EventCondition = { when: 'seated' };
const PROPERTY_VIOLATED: EventCondition = { when: 'broken' };

async function setUp(stops: readonly EventCondition[], scenario = SCENARIO) {
  await loadProperties(scenario.algorithm);
  const session: Session = createSession(scenario, (await loadAlgorithm(scenario.algorithm))!);
  const met: EventConditionMatch[] = [];
  const gate = createBreakpointChecker({
    session,
    getBreakpoints: () => stops,
    onHit: (one) => void met.push(one),
  });
  return { session, gate, met };
}

it('stops just after the matching event in a one-minute advance, and simulates no further', async () => {
  const { session, gate, met } = await setUp([LEADER_ESTABLISHED]);
  expect(gate.advanceTo(60_000_000, 100_000)).toBe(false);
  expect(session.world.leaderships).toHaveLength(1);
  expect(session.playhead.event).toBe(session.leadershipPeriods[0]!.fromEvent + 1);
  expect(session.frontier.event).toBe(session.playhead.event);
  expect(met).toEqual([
    { condition: LEADER_ESTABLISHED, event: session.leadershipPeriods[0]!.fromEvent },
  ]);
  expect(gate.advanceTo(60_000_000, 100_000)).toBe(false);
  expect(session.playhead.event).toBe(session.leadershipPeriods[1]!.fromEvent + 1);
  expect(met).toHaveLength(2);
});

it('stops at the same event for any step size, and in an already simulated run', async () => {
  const stopEvents: number[] = [];
  for (const strideUs of [500, 16_000, 5_000_000]) {
    const { session, gate } = await setUp([LEADER_ESTABLISHED]);
    let us = 0;
    while (gate.advanceTo((us += strideUs), 2000));
    stopEvents.push(session.playhead.event);
  }
  const { session, gate } = await setUp([LEADER_ESTABLISHED]);
  session.seekUs(5_000_000);
  session.seekEvent(0);
  expect(gate.advanceTo(5_000_000, 100_000)).toBe(false);
  stopEvents.push(session.playhead.event);
  expect(new Set(stopEvents).size).toBe(1);
});

it('respects the event limit and resumes where it stopped', async () => {
  const { session, gate, met } = await setUp([LEADER_ESTABLISHED]);
  let calls = 0;
  while (met.length === 0 && calls++ < 1000) {
    const from = session.playhead.event;
    gate.advanceTo(10_000_000, 7);
    expect(session.playhead.event - from).toBeLessThanOrEqual(7);
  }
  expect(session.playhead.event).toBe(session.leadershipPeriods[0]!.fromEvent + 1);
});

it('behaves like the session when no breakpoint matches', async () => {
  const { session, gate, met } = await setUp([{ when: 'crashes', node: 'n9' }]);
  const plain = await setUp([]);
  for (const us of [3000, 250_000, 1_300_000, 1_300_000]) {
    expect(gate.advanceTo(us, 2000)).toBe(plain.session.advanceTo(us, 2000));
    expect(session.playhead).toEqual(plain.session.playhead);
    expect(session.frontier).toEqual(plain.session.frontier);
  }
  expect(session.hashAt()).toBe(plain.session.hashAt());
  expect(met).toEqual([]);
});

it('stops at the event that violates a property', async () => {
  const { session, gate } = await setUp([PROPERTY_VIOLATED], {
    v: 2,
    algorithm: 'bully',
    nodes: 5,
    seed: '3',
    commands: [{ atMs: 1500, do: 'partition', groups: [['n4', 'n5'], ['rest']] }],
  });
  expect(gate.advanceTo(10_000_000, 100_000)).toBe(false);
  const { event } = session.playhead;
  expect(session.findings().some(({ breach }) => breach?.event === event - 1)).toBe(true);
  const before = await setUp([]);
  before.session.seekEvent(event - 1);
  expect(before.session.findings().every(({ breach }) => breach === null)).toBe(true);
});
