/**
 * What V8's compiler is told. It changes only how fast code is; a V8 that does not know a flag says so on
 * stderr and goes on.
 */
import { availableParallelism } from 'node:os';
import { setFlagsFromString } from 'node:v8';

/**
 * Lets it put more functions into the one that calls them. An event of the engine goes through many small ones,
 * and by default it stops half-way: a trial of the lab takes a fifth longer. For all threads of the process; to be
 * called before anything that takes long.
 */
export function inlineMore(): void {
  setFlagsFromString('--max-inlined-bytecode-size=1000');
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=4000');
}

/**
 * Does work that starts so many threads. A thread has its code compiled on the side and runs the slow code meanwhile;
 * where the threads leave no core for that, it is quicker for each to stop and compile.
 */
export async function withThreads<T>(threads: number, work: () => Promise<T>): Promise<T> {
  if (threads < availableParallelism()) return work();
  // Read by a thread when it starts.
  setFlagsFromString('--no-concurrent-recompilation');
  try {
    return await work();
  } finally {
    setFlagsFromString('--concurrent-recompilation');
  }
}
