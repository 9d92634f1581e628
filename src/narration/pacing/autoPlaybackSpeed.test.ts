/**
 * Tests that the Auto speed is a pure function of the run and the time, slows down for notable
 * events, and plays an election in the intended duration. Wall-clock time is computed, not
 * measured.
 *
 * @module-tag full
 */
import { describe, expect, it } from 'vitest';
import { algorithm as bully } from '../../algorithms/bully/index';
import { algorithm as raft } from '../../algorithms/raft/index';
import type { Command } from '../../engine/protocol';
import type { Scenario } from '../../scenario/types';
import { advanceAutoPlayback } from './advanceAutoPlayback';
import {
  computeAutoPlaybackSpeed,
  easePlaybackSpeed,
  PLAYBACK_SPEED_EASE_SECONDS,
  SELECTABLE_PLAYBACK_SPEEDS,
  findSimulationTimeSecondsEarlier,
} from './autoPlaybackSpeed';
import { computeAutoPlaybackSeconds } from './playbackDuration';
import { RecordedRun, createTestScenario } from '../testing/recordedRun';

const CRASH: Command = { atMs: 1000, do: 'crash', node: 'leader' };

function createRun(seed: number, more: Partial<Scenario> = {}): RecordedRun {
  const commands = [CRASH];
  return new RecordedRun(createTestScenario(raft, { seed: String(seed), commands, ...more }), raft);
}

function median(numbers: readonly number[]): number {
  return [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? NaN;
}

describe('playback speeds', () => {
  it('form a 1-2-5 series from 1 to 100,000', () => {
    expect([
      SELECTABLE_PLAYBACK_SPEEDS[0],
      SELECTABLE_PLAYBACK_SPEEDS.at(-1),
      SELECTABLE_PLAYBACK_SPEEDS.length,
    ]).toEqual([1, 100_000, 16]);
  });

  it('drop immediately and rise within 300 ms, regardless of step size', () => {
    expect(easePlaybackSpeed(50, 8, 0.001)).toBe(8);
    expect(easePlaybackSpeed(8, 50, 0)).toBe(8);
    expect(easePlaybackSpeed(8, 50, PLAYBACK_SPEED_EASE_SECONDS)).toBeGreaterThan(8 + 0.94 * 42);
    let speed = 8;
    for (let i = 0; i < 10; i++) speed = easePlaybackSpeed(speed, 50, 0.01);
    expect(speed).toBeCloseTo(easePlaybackSpeed(8, 50, 0.1), 9);
  });
});

describe('computeAutoSpeed', () => {
  const run = createRun(1).runUntil(3e6);
  const [first, second] = run.leadershipPeriods;

  it('plays one routine period per second while the cluster is idle', () => {
    expect(computeAutoPlaybackSpeed(run, 9.5e5)).toEqual({ msPerSecond: 50, why: 'default' });
  });

  it('plays the longest detection timeout in 4 s while there is no leader', () => {
    const slow = createRun(1, { params: { heartbeatMs: 100 } }).runUntil(3e6);
    expect(computeAutoPlaybackSpeed(slow, 1.05e6)).toEqual({
      msPerSecond: 300 / 4,
      why: 'paceElection',
    });
    expect(computeAutoPlaybackSpeed(slow, 100_000).why).toBe('paceElection');
  });

  it('plays the shortest delay in 0.4 s while a notable message is in flight', () => {
    const us = (second?.fromUs ?? 0) - 1000;
    const slow = computeAutoPlaybackSpeed(run, us);
    expect(slow.why).toBe('paceMessage');
    expect(slow.msPerSecond).toBeCloseTo(5 / 0.4, 9);
    expect(computeAutoPlaybackSpeed(run, (first?.fromUs ?? 0) + 20_000).why).toBe('default');
  });

  it('gives the same speed live and in reverse order afterward', () => {
    const live: unknown[] = [];
    const growing = createRun(1);
    const instants = Array.from({ length: 900 }, (_, i) => i * 3331);
    for (const us of instants)
      live.push(computeAutoPlaybackSpeed(growing.runUntil(us).setPlayhead(us), us));
    expect(growing.replays).toBe(0);
    growing.setPlayhead(null);
    const fresh = createRun(1).runUntil(3e6);
    const back = instants.toReversed().map((us) => computeAutoPlaybackSpeed(fresh, us));
    expect(back.toReversed()).toEqual(live);
  });

  it('does not stall on near-zero delays or exceed the maximum speed', () => {
    const tiny = createRun(1, { network: { delayMs: [0.001, 20] } }).runUntil(1e6);
    for (let us = 0; us <= 1e6; us += 1009) {
      expect(computeAutoPlaybackSpeed(tiny, us).msPerSecond).toBeGreaterThan(4);
    }
    const long = createRun(1, {
      params: { electionTimeoutMs: [9e6, 1.4e7], heartbeatMs: 4e6 },
      untilMs: 1,
    }).runUntil(1e6);
    expect(computeAutoPlaybackSpeed(long, 0)).toEqual({ msPerSecond: 100_000, why: 'default' });
  });

  it('does not stay slow for a follower that is down, cut off or paused', () => {
    const faults: readonly Command[] = [
      { atMs: 1000, do: 'crash', node: 'follower' },
      { atMs: 1000, do: 'pause', node: 'follower' },
      { atMs: 1000, do: 'partition', groups: [['follower'], ['rest']] },
    ];
    for (const fault of faults) {
      const held = createRun(3, { commands: [fault] }).runUntil(1.14e6);
      for (let us = 1_020_000; us <= 1.14e6; us += 500) {
        expect(computeAutoPlaybackSpeed(held, us)).toEqual({ msPerSecond: 50, why: 'default' });
      }
    }
  });
});

describe('computeAutoSpeed during a partition', () => {
  it('slows down only for the first attempts of a node that is cut off', () => {
    const cut: Command = { atMs: 1000, do: 'partition', groups: [['follower'], ['rest']] };
    const heal: Command = { atMs: 3000, do: 'heal' };
    const run = createRun(3, { commands: [cut, heal] }).runUntil(4e6);
    const attempts = run.facts.filter(({ fact, us }) => fact === 'attempt' && us > 1e6);
    const why = attempts.map(({ us }) => computeAutoPlaybackSpeed(run, us + 1000).why);
    const healed = attempts.findIndex(({ us }) => us >= 3e6);
    const last = healed < 0 ? attempts.length : healed;
    expect(last).toBeGreaterThan(5);
    expect(why.slice(0, last)).toEqual(
      why.slice(0, last).map((_, i) => (i < 2 ? 'paceMessage' : 'default')),
    );
    expect(why.slice(last).every((one) => one === 'paceMessage')).toBe(true);
    expect(last).toBeLessThan(attempts.length);
  });
});

describe('rewindByWallSeconds', () => {
  const run = createRun(1).runUntil(3e6);

  it('matches the computed playback duration, apart from easing', () => {
    expect(findSimulationTimeSecondsEarlier(run, 9.9e5, 1.8)).toBeCloseTo(9.9e5 - 90_000, 6);
    const us = (run.leadershipPeriods[1]?.fromUs ?? 0) + 100_000;
    const from = findSimulationTimeSecondsEarlier(run, us, 2);
    const eased = computeAutoPlaybackSeconds(run, from, us);
    expect(eased).toBeGreaterThanOrEqual(2);
    expect(eased).toBeLessThan(2.5);
    expect(findSimulationTimeSecondsEarlier(run, 1000, 1.8)).toBe(0);
  });

  it('never decreases as time advances', () => {
    let last = 0;
    for (let us = 0; us <= 2e6; us += 491) {
      const from = findSimulationTimeSecondsEarlier(run, us, 1.8);
      expect(from).toBeGreaterThanOrEqual(last - 1e-6);
      last = from;
    }
    expect(last).toBeGreaterThan(1.8e6);
  });
});

describe('a Raft election at Auto speed', () => {
  const runs = Array.from({ length: 100 }, (_, i) => createRun(i + 1).runUntil(5e6));
  const spans = runs.flatMap((run) => {
    const period = run.leadershipPeriods.find(({ fromUs }) => fromUs > 1e6);
    return period === undefined ? [] : [computeAutoPlaybackSeconds(run, 1e6, period.fromUs)];
  });

  it('takes a median of 5 to 9 s from crash to new leader over 100 seeds', () => {
    expect(spans.length).toBe(100);
    expect(median(spans)).toBeGreaterThan(5);
    expect(median(spans)).toBeLessThan(9);
  });

  it('shows each vote message for at least 0.4 s', () => {
    let shortest = Infinity;
    for (const run of runs.slice(0, 30)) {
      for (let index = 0; index < run.trace.sends; index++) {
        const { type, sentUs, endedUs, fate } = run.trace.sent(index);
        if (!type.startsWith('RequestVote') || fate !== 'delivered') continue;
        shortest = Math.min(shortest, computeAutoPlaybackSeconds(run, sentUs, endedUs));
      }
    }
    expect(shortest).toBeGreaterThanOrEqual(0.4);
    expect(shortest).toBeLessThan(0.5);
  });

  it('takes the computed time when played frame by frame, without skipping any vote message', () => {
    const frame = 1 / 60;
    for (let seed = 1; seed <= 10; seed++) {
      const run = createRun(seed).runUntil(1e6).setPlayhead(1e6);
      let at = { exactUs: 1e6, msPerSecond: computeAutoPlaybackSpeed(run, 1e6).msPerSecond };
      const seen = new Map<number, number>();
      let frames = 0;
      while (run.leadershipPeriods.length < 2 && frames < 6000) {
        at = advanceAutoPlayback(run, at, frame, 1000);
        frames++;
        for (const { sent, message } of run.flights()) {
          if (message.type.startsWith('RequestVote')) seen.set(sent, (seen.get(sent) ?? 0) + frame);
        }
      }
      const computed = computeAutoPlaybackSeconds(run, 1e6, run.leadershipPeriods[1]?.fromUs ?? 0);
      expect(Math.abs(frames * frame - computed)).toBeLessThan(0.4);
      for (const [sent, seconds] of seen) {
        const { fate, endedUs } = run.trace.sent(sent);
        // The message must be visible for nearly its intended time. The margin allows for one lost
        // frame at each end and part of a playback substep.
        if (fate === 'delivered' && endedUs <= at.exactUs) expect(seconds).toBeGreaterThan(0.33);
      }
      expect(seen.size).toBeGreaterThan(3);
    }
  });
});

describe('advanceAutoPlayback', () => {
  it('keeps fractions of a microsecond and stops when the event budget runs out', () => {
    const run = createRun(1).runUntil(1e6).setPlayhead(1e6);
    let at = { exactUs: 1e6, msPerSecond: 50 };
    for (let i = 0; i < 1000; i++) at = advanceAutoPlayback(run, at, 1e-5, 10);
    expect(at.exactUs).toBeCloseTo(1e6 + 1000 * 1e-5 * 50_000, 3);
    const stuck = Object.create(run, { advanceTo: { value: () => false } }) as RecordedRun;
    expect(advanceAutoPlayback(stuck, at, 1, 10)).toMatchObject({
      arrived: false,
      exactUs: run.playhead.us,
    });
  });
});

describe('a Bully election at Auto speed', () => {
  const runs = Array.from({ length: 30 }, (_, i) =>
    new RecordedRun(
      createTestScenario(bully, { seed: String(i + 1), commands: [CRASH], untilMs: 5000 }),
      bully,
    ).runUntil(5e6),
  );

  it('shows each ELECTION, OK and COORDINATOR message for at least 0.4 s', () => {
    let shortest = Infinity;
    let shown = 0;
    for (const run of runs.slice(0, 10)) {
      for (let index = 0; index < run.trace.sends; index++) {
        const { type, sentUs, endedUs, fate } = run.trace.sent(index);
        if (!/ELECTION|OK|COORDINATOR/.test(type) || fate !== 'delivered') continue;
        shortest = Math.min(shortest, computeAutoPlaybackSeconds(run, sentUs, endedUs));
        shown++;
      }
    }
    expect(shown).toBeGreaterThan(100);
    expect(shortest).toBeGreaterThanOrEqual(0.4);
    expect(shortest).toBeLessThan(0.5);
  });

  it('takes a median of 3 to 9 s from crash to new leader', () => {
    const spans = runs.flatMap((run) => {
      const period = run.leadershipPeriods.find(({ fromUs }) => fromUs > 1e6);
      return period === undefined ? [] : [computeAutoPlaybackSeconds(run, 1e6, period.fromUs)];
    });
    expect(spans.length).toBe(30);
    expect(median(spans)).toBeGreaterThan(3);
    expect(median(spans)).toBeLessThan(9);
  });
});

describe('the reason shown next to the speed', () => {
  it('reports held events instead of a message in flight during a hold', () => {
    const held = createRun(1, { commands: [CRASH, { atMs: 1200, do: 'hold' }] }).runUntil(1.21e6);
    expect(computeAutoPlaybackSpeed(held, 1.205e6).why).toBe('paceHeld');
    expect(computeAutoPlaybackSpeed(held, 1.1e6).why).not.toBe('paceHeld');
  });
});
