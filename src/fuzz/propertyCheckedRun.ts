/**
 * A lightweight, forward-only simulation run that checks properties on every event. Extra checkers
 * can be started partway through, as if the run began there.
 */
import { getGraphSize } from '../lib/graphs/graphSearch';
import { Kernel } from '../engine/kernel';
import type { Fact, Step, Micros, WorldView } from '../engine/protocol';
import type { RunSpec } from '../engine/types/runSpec';
import { Trace } from '../engine/packedTrace';
import { PropertyMonitor } from '../properties/propertyMonitor';
import type { PropertyResult, Property } from '../properties/types';
import { createPropertyMonitorForRun, buildCheckerRunInfo } from '../session/replay/runRecorder';

export class PropertyCheckedRun {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly facts: Fact[] = [];
  /** The IDs of the protocol rules applied so far. */
  readonly rules = new Set<string>();
  readonly handled = new Set<string>();
  private readonly monitor: PropertyMonitor;
  private late: PropertyMonitor | null = null;

  constructor(
    readonly spec: RunSpec,
    properties: readonly Property[],
    private readonly onStep?: (step: Step) => void,
    onLeadershipCheck?: (world: WorldView) => void,
  ) {
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map((actor) => actor.id));
    this.monitor = createPropertyMonitorForRun(spec, properties, this.trace);
    this.kernel.observe({
      trace: this.trace,
      facts: this.facts,
      onStep: (step) => this.see(step),
      ...(onLeadershipCheck && { onLeadershipCheck }),
    });
  }

  /** The number of messages that the network has duplicated so far. */
  get duplicated(): number {
    return this.monitor.mark().faultStats.stats.duplicated;
  }

  private see(step: Step): void {
    this.monitor.see(step, this.facts);
    this.late?.see(step, this.facts);
    this.onStep?.(step);
    if (step.event.kind === 'deliver' && step.message !== null) this.handled.add(step.message.type);
    for (const effect of step.effects) if (effect.do === 'rule') this.rules.add(effect.id);
  }

  /**
   * Starts checking these properties on these nodes from the next event on, as if the run began
   * there.
   */
  startLateMonitor(candidates: readonly string[], properties: readonly Property[]): void {
    const monitor = new PropertyMonitor(
      { ...buildCheckerRunInfo(this.spec), candidates },
      [],
      properties,
      this.trace,
    );
    monitor.rewind({ ...monitor.mark(), facts: this.facts.length });
    this.late = monitor;
  }

  /** Returns a function that goes back to this moment. The kernel's commands, `rules` and `handled` stay as they are. */
  checkpoint(): () => void {
    const [snapshot, mark] = [this.kernel.snapshot(), this.monitor.mark()];
    const [events, facts] = [this.kernel.events, this.facts.length];
    return () => {
      this.kernel.restore(snapshot);
      this.monitor.rewind(mark);
      this.trace.truncate(events);
      this.facts.length = facts;
    };
  }

  /** Evaluates every property over the whole run up to `us`. */
  findings(us: Micros): readonly PropertyResult[] {
    const { kernel } = this;
    return this.monitor.findings(kernel.view, us, kernel.oldestFlightUs());
  }

  /** Evaluates the properties passed to `startLateMonitor`. Empty if it was not called. */
  lateFindings(us: Micros): readonly PropertyResult[] {
    const { kernel } = this;
    return this.late?.findings(kernel.view, us, kernel.oldestFlightUs()) ?? [];
  }
}

/** Returns how long after the last fault the slowest property begins to apply. */
export function getLongestTimeLimitUs(
  { params, actors, topology }: RunSpec,
  properties: readonly Property[],
): Micros {
  const graph = getGraphSize(actors.filter(({ candidate }) => candidate).length, topology);
  return Math.max(0, ...properties.map((one) => one.timeLimitUs?.(params, graph) ?? 0));
}
