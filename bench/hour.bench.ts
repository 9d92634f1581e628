/**
 * One simulated hour of five nodes, about a million events. Measures the memory after 1, 10 and 60 minutes, and the
 * time to simulate, to seek and to find the key events. Needs `--expose-gc`.
 */
import { algorithm as raft } from '../src/algorithms/raft/index';
import { getKeyEvents } from '../src/narration/key-events/keyEventList';
import { loadProperties } from '../src/properties/registry';
import type { Scenario } from '../src/scenario/types';
import { createSession } from '../src/session/createSession';
import type { Session } from '../src/session/types';
import { measureCpuMs } from './measure';
import { measureSeekP95Ms } from './seek.bench';
import type { Bench, BenchResult } from './types';

const MINUTE_US = 60_000_000;
const MINUTES = 60;
/** Events per call. The page also simulates in batches. */
const BATCH_EVENTS = 1000;

/** A 30 ms heartbeat gives a million events. A crash and a restart every 30 s give 119 leadership periods. */
const SCENARIO: Scenario = {
  v: 2,
  algorithm: 'raft',
  nodes: 5,
  seed: '1',
  untilMs: 60_000 * MINUTES,
  params: { heartbeatMs: 30 },
  commands: Array.from({ length: 2 * MINUTES - 1 }, (_, k) => [
    { atMs: 30_000 * (k + 1), do: 'crash', node: 'leader' } as const,
    { atMs: 30_000 * (k + 1) + 10_000, do: 'restart', node: 'crashed' } as const,
  ]).flat(),
};

interface MemoryUsage {
  readonly objects: number;
  readonly arrays: number;
}

/** In MB, for heap objects and typed arrays. */
function measureMemory(shouldCollect: boolean): MemoryUsage {
  if (shouldCollect) {
    const { gc } = globalThis as { readonly gc?: () => void };
    if (gc === undefined) throw new Error('Run Node with --expose-gc.');
    gc();
    gc();
  }
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return { objects: heapUsed / 1e6, arrays: arrayBuffers / 1e6 };
}

const sum = ({ objects, arrays }: MemoryUsage): number => objects + arrays;

function createMemoryResult(name: string, value: number, atMost?: number): BenchResult {
  const id = `hour/raft-5/${name}`;
  return { id, value, unit: 'MB', ...(atMost !== undefined && { atMost }) };
}

function createTimeResult(name: string, value: number, atMost?: number): BenchResult {
  return { id: `hour/raft-5/${name}`, value, unit: 'ms', ...(atMost !== undefined && { atMost }) };
}

/** Simulates up to `minute`, and returns the peak memory in MB, including garbage. */
function compute(session: Session, minute: number): number {
  let peak = 0;
  let batches = 0;
  while (!session.computeTo(minute * MINUTE_US, BATCH_EVENTS)) {
    if (batches++ % 16 === 0) peak = Math.max(peak, sum(measureMemory(false)));
  }
  return peak;
}

function measure(): BenchResult[] {
  const before = sum(measureMemory(true));
  const session = createSession(SCENARIO, raft);
  const results: BenchResult[] = [];
  let ms = 0;
  let peak = 0;
  for (const minute of [1, 10, MINUTES]) {
    ms += measureCpuMs(() => {
      peak = Math.max(peak, compute(session, minute));
    });
    const now = measureMemory(true);
    results.push(createMemoryResult(`objects after ${minute} min`, sum(now) - now.arrays - before));
    results.push(createMemoryResult(`trace after ${minute} min`, now.arrays));
  }
  const { length } = session.trace;
  if (length < 950_000) throw new Error(`the hour has only ${length} events`);
  if (session.leadershipPeriods.length < 100)
    throw new Error(`the hour has only ${session.leadershipPeriods.length} leadership periods`);
  results.push(createMemoryResult('peak while simulating', peak - before));
  results.push(createTimeResult('time to simulate', ms));
  results.push({
    id: 'hour/raft-5/checked event',
    value: (1e6 * ms) / length,
    unit: 'ns/event',
    atMost: 70,
  });
  results.push(createTimeResult('seek p95', measureSeekP95Ms(session), 120_000));
  const beforeKeyEvents = sum(measureMemory(true));
  let keyEvents = 0;
  const keyEventMs = measureCpuMs(() => {
    keyEvents = getKeyEvents(session).all.length;
  });
  if (keyEvents < 300) throw new Error(`the hour has only ${keyEvents} key events`);
  const total = sum(measureMemory(true));
  results.push(createTimeResult('time to find key events', keyEventMs, 1.5e6));
  results.push(createMemoryResult('memory of key events', total - beforeKeyEvents));
  results.push(createMemoryResult('total without the UI', total, 200));
  // Using the session here also keeps it from being garbage collected before the last measurement.
  if (session.frontier.us !== MINUTES * MINUTE_US)
    throw new Error('the run ended before the full hour');
  return results;
}

export const bench: Bench = {
  name: 'hour',
  run: async () => {
    await loadProperties('raft');
    return measure();
  },
};
