/**
 * Simulates a run and records its events, property results and snapshots. It only moves forward,
 * except when the user changes the past.
 */
import { Kernel } from '../../engine/kernel';
import { createParamTable } from '../../engine/nodes/nodeParams';
import type { Fact, Micros, NodeId, Step } from '../../engine/protocol';
import type { CommandSpec, RunSpec } from '../../engine/types/runSpec';
import { getNetworkDelayBounds } from '../../engine/network/networkDelay';
import { Trace } from '../../engine/packedTrace';
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { ProgramError } from '../../lib/programs/programError';
import { NO_LEADER, listCrowned } from '../../measure/clusterStatus';
import { StatusRecorder, countChanges } from '../../measure/statusHistory';
import { PropertyMonitor } from '../../properties/propertyMonitor';
import type { PropertyResult, Property, CheckerRunInfo } from '../../properties/types';
import { KeyframeStore } from './keyframeStore';
import { markElectionMessages } from '../../measure/markElectionMessages';
import { markNotableEvent } from '../../measure/markNotableEvent';
import type { SidePanels } from '../../engine/protocol';
import { getReplication } from '../logs/logGrid';
import type { JournalChange, TriggeredModelDeviation, RunEndInfo } from '../types';

/** Returns the minimum, typical and maximum one-way delay over a run's links. */
export function getRunNetworkDelayBounds({ link, links }: RunSpec): {
  min: Micros;
  mean: Micros;
  max: Micros;
} {
  const bounds = [link, ...links.values()].map((rules) => getNetworkDelayBounds(rules.delay));
  return {
    min: Math.min(...bounds.map((bound) => bound.min)),
    mean: getNetworkDelayBounds(link.delay).mean,
    max: Math.max(...bounds.map((bound) => bound.max)),
  };
}

/** Returns the static information about a run that checkers may use. */
export function buildCheckerRunInfo(spec: RunSpec): CheckerRunInfo {
  const { link, links } = spec;
  const inUse = createParamTable(spec).byNode;
  const ranks = new Map(spec.actors.map((actor) => [actor.id, actor.priority]));
  return {
    algorithm: spec.algorithm.id,
    candidates: spec.actors.filter((actor) => actor.candidate).map((actor) => actor.id),
    // Use a set that some node has, even if all nodes override the shared parameters.
    params: inUse.includes(spec.params) ? spec.params : (inUse[0] as object),
    ...(spec.topology && { graph: getGraphSize(spec.actors.length, spec.topology) }),
    delayUs: getRunNetworkDelayBounds(spec),
    writeUsMax: spec.disk.hiUs,
    timeUnit: spec.timeUnit,
    rank: (id) => ranks.get(id) ?? 0,
    keepsOrder: (from, to) => (links.size === 0 ? link : (links.get(`${from}>${to}`) ?? link)).fifo,
  };
}

/** Creates the monitor that runs all checkers. `trace` must be the trace that the run writes to. */
export function createPropertyMonitorForRun(
  spec: RunSpec,
  properties: readonly Property[],
  trace: Trace,
): PropertyMonitor {
  const clockPpm = [...spec.clocks.values()].map((clock) => clock.ppm);
  // Liveness relies on failure detectors and retries, which textbook timing turns off.
  const checked =
    spec.backgroundTimers === undefined
      ? properties
      : properties.filter((one) => !one.liveness && !one.needsTimers);
  return new PropertyMonitor(buildCheckerRunInfo(spec), clockPpm, checked, trace);
}

/** Describes an error that ended the run. The event in which it occurred is discarded. */
function describeFailure(error: unknown, us: Micros, event: number): RunEndInfo {
  const detail = error instanceof Error ? error.message : String(error);
  if (!(error instanceof ProgramError)) return { reason: 'error', us, detail };
  return {
    reason: 'programError',
    us,
    detail,
    programError: { ...error.details, event, atMs: us / 1000 },
  };
}

export class RunRecorder {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly facts: Fact[] = [];
  readonly statuses: StatusRecorder;
  readonly journalChanges: JournalChange[] = [];
  deviations: readonly TriggeredModelDeviation[] = [];
  readonly keyframes: KeyframeStore;
  /** The virtual time up to which the run has been computed. It can lie between two events. */
  reachedUs: Micros = 0;
  private failed: RunEndInfo | null = null;
  private readonly monitor: PropertyMonitor;

  constructor(
    readonly spec: RunSpec,
    properties: readonly Property[],
  ) {
    this.kernel = new Kernel(spec);
    this.trace = new Trace(
      spec.actors.map((actor) => actor.id),
      spec.untilUs,
    );
    this.keyframes = new KeyframeStore(spec.untilUs);
    this.monitor = createPropertyMonitorForRun(spec, properties, this.trace);
    this.statuses = new StatusRecorder(spec.algorithm);
    this.kernel.observe({
      onLeadershipCheck: this.statuses.record,
      trace: this.trace,
      facts: this.facts,
      onStep: (step) => {
        markElectionMessages(spec.algorithm, step, this.trace);
        markNotableEvent(spec.algorithm, step, this.facts, this.trace);
        this.monitor.see(step, this.facts);
        this.recordDeviations(step);
        this.recordJournal(step);
      },
    });
    this.takeKeyframe();
  }

  get events(): number {
    return this.kernel.events;
  }

  /** The reason the run has ended; null while it can continue. */
  get ended(): RunEndInfo | null {
    if (this.failed !== null) return this.failed;
    const ended = this.kernel.ended;
    return ended === null ? null : { ...ended, detail: '' };
  }

  /** Returns the result of every property for the part of the run simulated so far. */
  findings(): readonly PropertyResult[] {
    const { kernel, reachedUs } = this;
    return this.monitor.findings(kernel.view, reachedUs, kernel.oldestFlightUs());
  }

  /**
   * Handles one event, or returns false if there is none up to `limitUs`. An error in a handler
   * ends the run with the reason `error` or `programError`.
   */
  step(limitUs: Micros = Infinity): boolean {
    if (this.failed !== null) return false;
    const { events } = this.kernel;
    try {
      if (!this.kernel.step(limitUs)) return false;
    } catch (error) {
      const failed = describeFailure(error, this.kernel.us, events);
      // The event was only partly applied, so end the run just before it.
      this.rewindTo(events);
      this.failed = failed;
      this.reachedUs = failed.us;
      return false;
    }
    if (this.kernel.us > this.reachedUs) this.reachedUs = this.kernel.us;
    // Take the snapshot now, because looking ahead to the next event can change the kernel's state.
    if (this.keyframes.wants(this.kernel.events)) this.takeKeyframe();
    return true;
  }

  /**
   * Computes all events up to and including time `us`, but at most `eventsMax`. Returns true if it
   * reached `us`.
   */
  reach(us: Micros, eventsMax: number): boolean {
    let left = eventsMax;
    while (left > 0 && this.step(us)) left--;
    const next = this.failed === null ? this.kernel.nextUs() : null;
    if (next !== null && next <= us) return false;
    this.reachedUs = Math.max(this.reachedUs, this.clamp(us));
    return true;
  }

  /** Computes the run up to a total of `events` events. Returns false if the run ends earlier. */
  reachEvent(events: number): boolean {
    while (this.kernel.events < events) if (!this.step()) return false;
    return true;
  }

  /**
   * Limits a time to the end of the run. A run that is only idle, or whose events are held back,
   * has not ended.
   */
  clamp(us: Micros): Micros {
    const ended = this.ended;
    const isIdle = ended?.reason === 'quiet' || ended?.reason === 'held';
    return ended === null || isIdle ? us : Math.min(us, ended.us);
  }

  /** Discards everything after `events` events, and continues with a new command list. */
  fork(events: number, us: Micros, commands: readonly CommandSpec[]): void {
    // Always restore from a snapshot, because the kernel may have looked ahead using the old
    // commands. The commands executed so far are the same in both lists.
    this.failed = null;
    this.kernel.setCommands(commands);
    this.rewindTo(events);
    this.reachedUs = Math.max(us, this.kernel.us);
  }

  /** Restores the state after `events` events by replaying from the nearest keyframe. */
  private rewindTo(events: number): void {
    const frame = this.keyframes.before(events);
    this.kernel.restore(frame.snapshot);
    this.trace.truncate(frame.events);
    this.statuses.truncate(frame.events);
    this.journalChanges.length = countChanges(this.journalChanges, frame.events);
    const kept = this.facts.findIndex((fact) => fact.event >= frame.events);
    if (kept >= 0) this.facts.length = kept;
    this.deviations = this.deviations.filter(({ event }) => event < frame.events);
    this.monitor.rewind(frame.mark);
    this.keyframes.truncate(frame.events);
    while (this.kernel.events < events) {
      if (!this.kernel.step()) {
        throw new Error(`The run lost events after ${this.kernel.events} of ${events}`);
      }
      if (this.keyframes.wants(this.kernel.events)) this.takeKeyframe();
    }
  }

  private recordJournal(step: Step): void {
    const { algorithm } = this.spec;
    const replication = getReplication(algorithm);
    const keeper: Omit<SidePanels, 'list'> | undefined =
      replication ?? algorithm.presentation.panels;
    if (keeper === undefined) return;
    // A commit travels in routine messages: an acknowledgment to the leader, and a heartbeat to a follower.
    if (
      replication &&
      step.before &&
      step.after &&
      replication.read(step.before).commitIndex !== replication.read(step.after).commitIndex
    )
      this.trace.markNotable(step.event.number);
    const before = this.journalChanges.at(-1)?.journal ?? keeper.emptyJournal;
    // A node that has lost its grant is still active until it notices, but its work is stale.
    const isEntitled = (id: NodeId): boolean =>
      algorithm.leadershipRule !== 'granted' ||
      step.world.leaderships.some(({ node }) => node === id);
    const journal = keeper.record(before, step, () =>
      listCrowned(step.world, this.statuses.changes.at(-1) ?? NO_LEADER).filter(isEntitled),
    );
    if (journal === before) return;
    this.journalChanges.push({ event: step.event.number, journal });
    // A client's answer can also wait for a disk write.
    if (replication) this.trace.markNotable(step.event.number);
  }

  private recordDeviations(step: Step): void {
    const { deviations, texts } = this.spec.algorithm.presentation;
    if (deviations === undefined) return;
    for (const { key, appliesTo, isRoutine = false } of deviations) {
      if (this.hasDeviation(key) || !appliesTo(step, this.facts)) continue;
      const { number: event, us } = step.event;
      this.deviations = [
        ...this.deviations,
        { key, text: texts.en[key] ?? key, isRoutine, event, us },
      ];
    }
  }

  private hasDeviation(key: string): boolean {
    return this.deviations.length > 0 && this.deviations.some((one) => one.key === key);
  }

  private takeKeyframe(): void {
    const { events } = this.kernel;
    this.keyframes.add({ events, snapshot: this.kernel.snapshot(), mark: this.monitor.mark() });
  }
}
