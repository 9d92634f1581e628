/**
 * The simulation cost of one animation frame, with 25 nodes at 60 frames per second, at Auto speed, 1:10 and real
 * time. Rendering is measured in e2e/bench and needs most of a frame, so the simulation may use only 5%.
 */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { advanceAutoPlayback } from '../src/narration/advanceAutoPlayback';
import type { AutoPlaybackState } from '../src/narration/advanceAutoPlayback';
import { loadProperties } from '../src/properties/registry';
import type { Scenario } from '../src/scenario/types';
import { createSession } from '../src/session/createSession';
import type { Session } from '../src/session/types';
import type { Bench, BenchResult } from './types';

const FRAME_MS = 1000 / 60;
const GOAL_MS = 0.05 * FRAME_MS;
const EVENTS_PER_FRAME = 4000;
/** Ten seconds of playback, after one second of warm-up. */
const FRAMES = 600;
const WARMUP_FRAMES = 60;

/** An initial election, a crash and a restart. At every speed, some of these fall within the measured frames. */
const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 25,
  seed: '1',
  commands: [
    { atMs: 400, do: 'crash', node: 'leader' },
    { atMs: 900, do: 'restart', node: 'crashed' },
  ],
};

/** Returns a function that advances by one frame, at `msPerSecond` simulated ms per second, or at Auto speed if null. */
function createFrameStepper(session: Session, msPerSecond: number | null): () => void {
  let at: AutoPlaybackState = { exactUs: 0, msPerSecond: 50 };
  return () => {
    if (msPerSecond === null) {
      at = advanceAutoPlayback(session, at, FRAME_MS / 1000, EVENTS_PER_FRAME);
    } else {
      at = { ...at, exactUs: at.exactUs + msPerSecond * FRAME_MS };
      session.advanceTo(Math.floor(at.exactUs), EVENTS_PER_FRAME);
    }
  };
}

interface Cost {
  readonly meanMs: number;
  readonly p95Ms: number;
}

/** Includes the kernel, the trace, the checkers, the records and the lookahead of Auto speed. */
function measureFrameCost(msPerSecond: number | null): Cost {
  const session = createSession(SCENARIO, raft);
  const frame = createFrameStepper(session, msPerSecond);
  const durationsMs: number[] = [];
  for (let n = -WARMUP_FRAMES; n < FRAMES; n += 1) {
    const startMs = performance.now();
    frame();
    if (n >= 0) durationsMs.push(performance.now() - startMs);
  }
  if (session.playhead.event < 100) throw new Error(`only ${session.playhead.event} events played`);
  durationsMs.sort((a, b) => a - b);
  const meanMs = durationsMs.reduce((sum, ms) => sum + ms, 0) / FRAMES;
  return { meanMs, p95Ms: durationsMs[Math.floor(0.95 * FRAMES)] ?? Infinity };
}

/** Takes the best of three runs to reduce noise from other processes. */
function measureBestCost(msPerSecond: number | null): Cost {
  const costs = [1, 2, 3].map(() => measureFrameCost(msPerSecond));
  return {
    meanMs: Math.min(...costs.map((cost) => cost.meanMs)),
    p95Ms: Math.min(...costs.map((cost) => cost.p95Ms)),
  };
}

export const bench: Bench = {
  name: 'frame',
  run: async () => {
    await loadProperties('raft');
    const speeds = [
      ['auto', null],
      ['1:10', 100],
      ['1:1', 1000],
    ] as const;
    return speeds.flatMap(([name, speed]): BenchResult[] => {
      const { meanMs, p95Ms } = measureBestCost(speed);
      const goal = { atMost: GOAL_MS };
      return [
        { id: `frame/raft-25/${name}/mean`, value: meanMs, unit: 'ms', goal },
        { id: `frame/raft-25/${name}/p95`, value: p95Ms, unit: 'ms', goal },
      ];
    });
  },
};
