/**
 * Tests that seeking to a time gives the same state as playing up to that time, for random times
 * visited in any order.
 *
 * @module-tag full
 */
import { expect, it } from 'vitest';
import { Kernel } from '../../engine/kernel';
import type { Fact, InFlightMessage, PendingEvent } from '../../engine/protocol';
import type { RunSpec } from '../../engine/types/runSpec';
import { Trace } from '../../engine/packedTrace';
import { GOLDEN_SCENARIOS } from '../../tests/golden/scenarios';
import { RandomStream } from '../../lib/seededRandomStream';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';
import { withProgramsAllowed } from '../../programs/testing/withProgramsAllowed';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { createSession } from '../createSession';
import { serializeWorld } from '../testing/freshRunOracle';
import type { Session } from '../types';

const PAIRS = 1000;
const TIMES_EACH = Math.ceil(PAIRS / GOLDEN_SCENARIOS.length);

/** Everything observable at one time. */
interface ObservedState {
  readonly us: number;
  readonly events: number;
  readonly hash: string;
  readonly world: unknown;
  readonly flights: readonly InFlightMessage[];
  readonly pending: readonly PendingEvent[];
  readonly facts: readonly Fact[];
}

/** Returns the number of events up to each of the given times. */
function countEventsUpTo(spec: RunSpec, times: readonly number[]): number[] {
  const kernel = new Kernel(spec);
  return times.map((us) => {
    for (let next = kernel.nextUs(); next !== null && next <= us; next = kernel.nextUs()) {
      kernel.step();
    }
    return kernel.events;
  });
}

/** Returns the kernel's state at each of the given times, in a single pass from start to end. */
function observeByPlaying(
  scenario: Scenario,
  session: Session,
  times: readonly number[],
): ObservedState[] {
  const spec = buildRunSpec(scenario, session.algorithm);
  const counts = countEventsUpTo(spec, times);
  // Use a separate kernel, because the lookahead for counting events has side effects.
  const kernel = new Kernel(spec);
  const facts: Fact[] = [];
  const trace = new Trace(spec.actors.map(({ id }) => id));
  kernel.observe({ trace, facts, onStep: () => undefined });
  return times.map((us, index) => {
    while (kernel.events < (counts[index] ?? 0)) kernel.step();
    // Clone the state, so that later steps cannot change it.
    return structuredClone({
      us,
      events: kernel.events,
      hash: kernel.hash(),
      world: serializeWorld(kernel.view),
      flights: kernel.flights(),
      pending: kernel.pending(),
      facts: [...facts],
    });
  });
}

/** Seeks the session to `us` and returns the state at its playhead. */
function observeBySeeking(session: Session, us: number): ObservedState {
  session.seekUs(us);
  const { event } = session.playhead;
  return {
    us,
    events: event,
    hash: session.hashAt(),
    world: serializeWorld(session.world),
    flights: session.flights(),
    pending: session.pending(),
    facts: session.facts.filter((fact) => fact.event < event),
  };
}

/** Shuffles a list deterministically. */
function shuffle<T>(list: readonly T[], draws: RandomStream): T[] {
  const rest = [...list];
  return list.map(() => rest.splice(draws.between(0, rest.length - 1), 1)[0] as T);
}

it('gives the same state by seeking as by replaying, at any time', async () => {
  const draws = new RandomStream('seek');
  let pairs = 0;
  for (const { name, scenario } of GOLDEN_SCENARIOS) {
    const loaded = await withProgramsAllowed(() => loadScenarioDocument(scenario, 'link'));
    if (!loaded.ok) throw new Error(`Invalid scenario ${name}`);
    const session = createSession(
      loaded.value.scenario,
      loaded.value.algorithm,
      undefined,
      () => [],
    );
    // Choose the range so that about 10% of the random times are past the end of the run.
    const lastUs = Math.floor((scenario.untilMs ?? 0) * 1100);
    const times = Array.from({ length: TIMES_EACH }, () => draws.between(0, lastUs));
    const expected = observeByPlaying(
      loaded.value.scenario,
      session,
      [...times].sort((a, b) => a - b),
    );
    for (const state of shuffle(expected, draws)) {
      expect(observeBySeeking(session, state.us), `${name} at ${state.us} us`).toEqual(state);
      pairs += 1;
    }
  }
  expect(pairs).toBeGreaterThanOrEqual(PAIRS);
});
