/**
 * The shared memory in which worker threads record the program handler that they are running. A thread that is stuck
 * cannot send messages, but the watchdog can still read this.
 */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { setCallMonitor } from '../../programs/callMonitor';
import type { CallSite } from '../../programs/callMonitor';

const KEY = 'conclave:watchdog';
/** Each thread takes the next slot. Threads of a pool that has finished make room for later ones. */
const SLOTS = 512;
/** A slot holds a counter that is odd during a call, a counter of progress in calls, the length of a text, and the text: the `CallSite` as JSON. */
const SLOT_WORDS = 128;

const getSlot = (memory: Int32Array, index: number): Int32Array =>
  memory.subarray(1 + index * SLOT_WORDS, 1 + (index + 1) * SLOT_WORDS);

/** Creates the memory for the thread that `start` starts, and for the threads which that one starts. */
export function shareWatchdogMemory<T>(start: () => T): { memory: Int32Array; started: T } {
  const memory = new Int32Array(new SharedArrayBuffer(4 * (1 + SLOTS * SLOT_WORDS)));
  const inherited = getEnvironmentData(KEY);
  setEnvironmentData(KEY, memory);
  try {
    return { memory, started: start() };
  } finally {
    setEnvironmentData(KEY, inherited);
  }
}

/** Call this once in a worker thread. Does nothing if no watchdog is watching the thread. */
export function reportCallsToWatchdog(): void {
  const memory = getEnvironmentData(KEY) as Int32Array | undefined;
  if (memory === undefined) return;
  const slot = getSlot(memory, Atomics.add(memory, 0, 1) % SLOTS);
  setCallMonitor({
    enter(site) {
      const text = JSON.stringify(site);
      slot[2] = text.length;
      for (let index = 0; index < text.length; index++) slot[3 + index] = text.charCodeAt(index);
      Atomics.add(slot, 0, 1);
    },
    progress: () => void Atomics.add(slot, 1, 1),
    leave: () => void Atomics.add(slot, 0, 1),
  });
}

/** Returns a counter for each thread. It is odd during a call, and changes with each call and, optionally, its progress. */
export function readCallCounters(memory: Int32Array, includesProgress: boolean): number[] {
  const length = Math.min(Atomics.load(memory, 0), SLOTS);
  return Array.from({ length }, (_, index) => {
    const slot = getSlot(memory, index);
    return Atomics.load(slot, 0) + (includesProgress ? 2 * Atomics.load(slot, 1) : 0);
  });
}

/** Call this only after the thread has stopped. */
export function readCallSite(memory: Int32Array, index: number): CallSite {
  const slot = getSlot(memory, index);
  return JSON.parse(String.fromCharCode(...slot.subarray(3, 3 + (slot[2] ?? 0)))) as CallSite;
}
