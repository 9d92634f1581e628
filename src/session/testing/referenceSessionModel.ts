/**
 * A reference model for testing fork, undo and redo: a plain command list and a position, evaluated
 * by a fresh run. It uses no keyframes, snapshots or truncation.
 */
import { Kernel } from '../../engine/kernel';
import type { Algorithm, Command, CommandAction, Fact } from '../../engine/protocol';
import { buildRunSpec } from '../../scenario/buildRunSpec';
import type { Scenario } from '../../scenario/types';

/** The recorded result of a complete run of one command list. */
export interface ReferenceRun {
  /** Hash after 0, 1, 2 ... events. */
  readonly hashes: readonly string[];
  /** Time of each event. */
  readonly times: readonly number[];
  readonly facts: readonly Fact[];
}

interface ModelPosition {
  readonly scenario: Scenario;
  readonly commands: readonly Command[];
  readonly event: number;
  readonly us: number;
}

interface Change {
  readonly before: ModelPosition;
  readonly after: ModelPosition;
}

/** Runs are deterministic, so identical scenarios are computed once and cached. */
const MAX_CACHED_RUNS = 400;
const runCache = new Map<string, ReferenceRun>();

function getCachedRun(scenario: Scenario, algorithm: Algorithm): ReferenceRun {
  const key = JSON.stringify(scenario);
  let run = runCache.get(key);
  if (run === undefined) {
    if (runCache.size >= MAX_CACHED_RUNS) runCache.clear();
    run = computeReferenceRun(scenario, algorithm);
    runCache.set(key, run);
  }
  return run;
}

/** Computes a fresh run from start to end. */
export function computeReferenceRun(scenario: Scenario, algorithm: Algorithm): ReferenceRun {
  const kernel = new Kernel(buildRunSpec(scenario, algorithm));
  const facts: Fact[] = [];
  kernel.observe({ trace: null, facts, onStep: null });
  const hashes = [kernel.hash()];
  const times: number[] = [];
  while (kernel.step()) {
    hashes.push(kernel.hash());
    times.push(kernel.us);
  }
  return { hashes, times, facts };
}

export class ReferenceSessionModel {
  position: ModelPosition;
  readonly done: Change[] = [];
  readonly undone: Change[] = [];
  /**
   * Reference runs keyed by command list. Lists are replaced rather than mutated, so identity is a
   * safe key.
   */
  private readonly runs = new Map<readonly Command[], ReferenceRun>();

  constructor(
    readonly algorithm: Algorithm,
    scenario: Scenario,
  ) {
    this.position = { scenario, commands: scenario.commands ?? [], event: 0, us: 0 };
  }

  get referenceRun(): ReferenceRun {
    const { scenario, commands } = this.position;
    let run = this.runs.get(commands);
    if (run === undefined) {
      run = getCachedRun({ ...scenario, commands }, this.algorithm);
      this.runs.set(commands, run);
    }
    return run;
  }

  seekUs(us: number): void {
    const event = this.referenceRun.times.filter((time) => time <= us).length;
    this.position = { ...this.position, event, us };
  }

  seekEvent(wanted: number): void {
    const { times } = this.referenceRun;
    const event = Math.min(wanted, times.length);
    this.position = { ...this.position, event, us: times[event - 1] ?? 0 };
  }

  forward(): void {
    if (this.position.event < this.referenceRun.times.length)
      this.seekEvent(this.position.event + 1);
  }

  back(): void {
    if (this.position.event > 0) this.seekEvent(this.position.event - 1);
  }

  /**
   * Adds a manual command at the current position, dropping later manual commands and keeping
   * scripted ones.
   */
  act(action: CommandAction): void {
    const { scenario, commands, event, us } = this.position;
    const { times, facts } = this.referenceRun;
    const firedAt = new Map<number, number>();
    for (const fact of facts) if (fact.fact === 'command') firedAt.set(fact.index, fact.event);
    let kept = commands.length;
    while (commands[kept - 1]?.origin === 'hand' && (firedAt.get(kept - 1) ?? Infinity) >= event) {
      kept--;
    }
    const after = times.slice(0, event).filter((time) => time === us).length;
    const command: Command = {
      atMs: us / 1000,
      ...(after > 0 && { after }),
      ...action,
      origin: 'hand',
    };
    const before = this.position;
    this.position = { scenario, commands: [...commands.slice(0, kept), command], event, us };
    // Scripted commands at the same position run first, so move to just after the new command.
    const fired = this.referenceRun.facts.find(
      (fact) => fact.fact === 'command' && fact.index === kept,
    );
    if (fired !== undefined) this.seekEvent(fired.event + 1);
    this.remember(before);
  }

  /**
   * Replaces the manual commands. The position stays at the same time, after all events at that
   * time.
   */
  amend(changed: readonly Command[]): void {
    const before = this.position;
    const { commands, us } = before;
    const isSame =
      changed.length === commands.length && changed.every((one, at) => one === commands[at]);
    if (isSame) return;
    this.position = { ...before, commands: changed };
    this.seekUs(us);
    this.remember(before);
  }

  open(scenario: Scenario): void {
    const before = this.position;
    // Copy the list, so that opening the same scenario twice gives distinct lists.
    this.position = { scenario, commands: [...(scenario.commands ?? [])], event: 0, us: 0 };
    this.remember(before);
  }

  private remember(before: ModelPosition): void {
    this.done.push({ before, after: this.position });
    this.undone.length = 0;
  }

  undo(): void {
    const last = this.done.pop();
    if (last === undefined) return;
    this.undone.push({ before: last.before, after: this.position });
    this.position = last.before;
  }

  redo(): void {
    const next = this.undone.pop();
    if (next === undefined) return;
    this.done.push(next);
    this.position = next.after;
  }
}
