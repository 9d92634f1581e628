/**
 * Tests that seeking equals replaying. At random times in the golden scenarios, visited in any
 * order, a session must show the same world, hash, in-flight messages and facts as a run played up
 * to that time.
 */
import { expect, it } from 'vitest';
import { Kernel } from '../engine/kernel';
import type { Fact, Flight, Pending } from '../engine/protocol';
import type { RunSpec } from '../engine/spec';
import { Trace } from '../engine/trace';
import { GOLDEN } from '../tests/golden/scenarios';
import { Stream } from '../lib/random';
import { assemble } from '../scenario/assemble';
import type { Scenario } from '../scenario/types';
import { loadDocument } from '../scenario/load';
import { createSession } from './createSession';
import { portrait } from './testing/oracle';
import type { Session } from './types';
import { isWhole } from '../lib/testing/amount';

const PAIRS = isWhole ? 1000 : 200;
const TIMES_EACH = Math.ceil(PAIRS / GOLDEN.length);

/** Everything observable at one time. */
interface Sight {
  readonly us: number;
  readonly events: number;
  readonly hash: string;
  readonly world: unknown;
  readonly flights: readonly Flight[];
  readonly pending: readonly Pending[];
  readonly facts: readonly Fact[];
}

/** Returns the number of events up to each of the given times. */
function eventsUpTo(spec: RunSpec, times: readonly number[]): number[] {
  const kernel = new Kernel(spec);
  return times.map((us) => {
    for (let next = kernel.nextUs(); next !== null && next <= us; next = kernel.nextUs()) {
      kernel.step();
    }
    return kernel.events;
  });
}

/** Returns the kernel's state at each of the given times, in a single pass from start to end. */
function played(scenario: Scenario, session: Session, times: readonly number[]): Sight[] {
  const spec = assemble(scenario, session.algorithm);
  const counts = eventsUpTo(spec, times);
  // Use a separate kernel, because the lookahead for counting events has side effects.
  const kernel = new Kernel(spec);
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  kernel.observe({ trace, facts, onStep: () => undefined });
  return times.map((us, place) => {
    while (kernel.events < (counts[place] ?? 0)) kernel.step();
    // Clone the state, so that later steps cannot change it.
    return structuredClone({
      us,
      events: kernel.events,
      hash: kernel.hash(),
      world: portrait(kernel.view),
      flights: kernel.flights(),
      pending: kernel.pending(),
      facts: [...facts],
    });
  });
}

/** Seeks the session to `us` and returns the state at its playhead. */
function sought(session: Session, us: number): Sight {
  session.seekUs(us);
  const { event } = session.playhead;
  return {
    us,
    events: event,
    hash: session.hashAt(),
    world: portrait(session.world),
    flights: session.flights(),
    pending: session.pending(),
    facts: session.facts.filter((fact) => fact.event < event),
  };
}

/** Shuffles a list deterministically. */
function shuffled<T>(list: readonly T[], draws: Stream): T[] {
  const rest = [...list];
  return list.map(() => rest.splice(draws.between(0, rest.length - 1), 1)[0] as T);
}

it("gives the same state by seeking as by replaying, at any time", { timeout: 60_000 }, async () => {
  const draws = new Stream('seek');
  let pairs = 0;
  for (const { name, scenario } of GOLDEN) {
    const loaded = await loadDocument(scenario, 'link');
    if (!loaded.ok) throw new Error(`${name} is refused`);
    const session = createSession(
      loaded.value.scenario,
      loaded.value.algorithm,
      undefined,
      () => [],
    );
    // About one in ten times lies past the end of the run.
    const lastUs = Math.floor((scenario.untilMs ?? 0) * 1100);
    const times = Array.from({ length: TIMES_EACH }, () => draws.between(0, lastUs));
    const truth = played(
      loaded.value.scenario,
      session,
      [...times].sort((a, b) => a - b),
    );
    for (const sight of shuffled(truth, draws)) {
      expect(sought(session, sight.us), `${name} at ${sight.us} us`).toEqual(sight);
      pairs += 1;
    }
  }
  expect(pairs).toBeGreaterThanOrEqual(PAIRS);
});
