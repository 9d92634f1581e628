/**
 * A test oracle for the session. It caches nothing and recomputes each run from the start with the
 * session's commands.
 */
import { Kernel } from '../../engine/kernel';
import type { Fact, Step } from '../../engine/protocol';
import { Trace } from '../../engine/packedTrace';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Session } from '../types';

/** The state of a fresh run after a given number of events. */
export interface FreshRun {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly facts: readonly Fact[];
  readonly steps: readonly Step[];
}

/**
 * Runs the session's scenario from the start for `events` events. Throws if the run ends earlier.
 */
export function runFromStart(session: Session, events: number): FreshRun {
  const spec = buildRunSpec(session.toScenario(), session.algorithm);
  const kernel = new Kernel(spec);
  const trace = new Trace(spec.actors.map(({ id }) => id));
  const facts: Fact[] = [];
  const steps: Step[] = [];
  kernel.observe({ trace, facts, reasons: true, onStep: (step) => steps.push(step) });
  while (kernel.events < events) {
    if (!kernel.step()) throw new Error(`The run has ${kernel.events} events, not ${events}`);
  }
  return { kernel, trace, facts, steps };
}

/** Converts a kernel's world to plain values for comparison. */
export function serializeKernelWorld({ kernel }: { readonly kernel: Kernel }): unknown {
  return serializeWorld(kernel.view);
}

/** Converts a world view to plain values for comparison. */
export function serializeWorld(world: Session['world']): unknown {
  return {
    us: world.us,
    events: world.events,
    leaderships: world.leaderships,
    groups: world.groups,
    nodes: world.ids.map((id) => {
      const { role, up, paused, belief, state, durable, timers, incarnation } = world.node(id);
      return { id, role, up, paused, belief, state, durable, timers, incarnation };
    }),
  };
}

/** Converts all events and sends of a trace to plain values for comparison. */
export function serializeTrace(trace: Session['trace']): unknown {
  return {
    events: Array.from({ length: trace.length }, (_, event) => trace.event(event)),
    sends: Array.from({ length: trace.sends }, (_, sent) => trace.sent(sent)),
  };
}
