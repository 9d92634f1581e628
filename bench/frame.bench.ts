/**
 * The simulation cost of one animation frame, with 25 nodes at 60 frames per second, at Auto speed, 1:10 and real
 * time. Rendering is measured in e2e/bench.
 */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { advanceAutoPlayback } from '../src/narration/pacing/advanceAutoPlayback';
import type { AutoPlaybackState } from '../src/narration/pacing/advanceAutoPlayback';
import { loadProperties } from '../src/properties/registry';
import type { Scenario } from '../src/scenario/types';
import { createSession } from '../src/session/createSession';
import type { Session } from '../src/session/types';
import { getPercentile, measureBestOfEach, measureWallMs } from './measure';
import type { Bench, BenchResult } from './types';

const FRAME_MS = 1000 / 60;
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

/** Includes the kernel, the trace, the checkers, the records and the lookahead of Auto speed. */
function measureFramesMs(msPerSecond: number | null): readonly number[] {
  const session = createSession(SCENARIO, raft);
  const frame = createFrameStepper(session, msPerSecond);
  const durationsMs = Array.from({ length: WARMUP_FRAMES + FRAMES }, () => measureWallMs(frame));
  if (session.playhead.event < 100) throw new Error(`only ${session.playhead.event} events played`);
  return durationsMs.slice(WARMUP_FRAMES);
}

export const bench: Bench = {
  name: 'frame',
  run: async () => {
    await loadProperties('raft');
    const speeds = [
      ['auto', null, 500, 1000],
      ['1:10', 100, 400, 1800],
      ['1:1', 1000, 1200, 3500],
    ] as const;
    // Ten seconds of slow playback have too few events to warm up the engine.
    createSession(SCENARIO, raft).seekUs(100_000_000);
    return speeds.flatMap(([name, speed, maxMean, maxP95]): BenchResult[] => {
      const framesMs = measureBestOfEach(() => measureFramesMs(speed));
      const meanMs = framesMs.reduce((sum, ms) => sum + ms, 0) / FRAMES;
      const p95Ms = getPercentile(framesMs, 0.95);
      return [
        { id: `frame/raft-25/${name}/mean`, value: meanMs, unit: 'ms', atMost: maxMean },
        { id: `frame/raft-25/${name}/p95`, value: p95Ms, unit: 'ms', atMost: maxP95 },
      ];
    });
  },
};
