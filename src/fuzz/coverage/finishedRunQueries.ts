/**
 * Helper queries about a finished run, such as whether it had split brain. Fault experiments use
 * them to detect a fault's effect.
 */
import type { Attempt, Fact, NodeId, Micros } from '../../engine/protocol';
import type { PropertyCheckedRun } from '../propertyCheckedRun';

/** Tracks which nodes believe that they lead during a run, and in which term or ballot. */
export class SelfDeclaredLeaderTracker {
  private readonly attempts = new Map<NodeId, Attempt>();

  note(fact: Fact): void {
    if (fact.fact === 'crashed') this.attempts.delete(fact.node);
    if (fact.fact !== 'belief') return;
    if (fact.leader === fact.node) this.attempts.set(fact.node, fact.attempt ?? 0);
    else this.attempts.delete(fact.node);
  }

  get count(): number {
    return this.attempts.size;
  }

  /** True if at least two nodes believe that they lead in different terms or ballots. */
  get hasDistinctAttempts(): boolean {
    return new Set(this.attempts.values()).size > 1;
  }
}

/** True if two live nodes both believed that they led at any time. */
export function hadSplitBrain({ facts }: PropertyCheckedRun): boolean {
  const believers = new SelfDeclaredLeaderTracker();
  return facts.some((fact) => {
    believers.note(fact);
    return believers.count > 1;
  });
}

/** Returns the live nodes that believe that they lead at the end of the run. */
export function getSelfDeclaredLeadersAtEnd({
  kernel: { view },
}: PropertyCheckedRun): readonly NodeId[] {
  return view.candidates.filter((id) => view.node(id).up && view.node(id).belief.leader === id);
}

/** Counts how often an established leader stepped down, from `fromUs` on. */
export function countStepDowns(
  { facts }: PropertyCheckedRun,
  fromUs: Micros = 0,
  node?: NodeId,
): number {
  return facts.filter(
    (fact) =>
      fact.fact === 'unseated' &&
      fact.why === 'steppedDown' &&
      fact.us >= fromUs &&
      (node === undefined || fact.node === node),
  ).length;
}

/** Counts the election attempts of all nodes from `fromUs` on. */
export function countElectionAttempts({ facts }: PropertyCheckedRun, fromUs: Micros = 0): number {
  return facts.filter((fact) => fact.fact === 'attempt' && fact.us >= fromUs).length;
}

/** True if there is no established leader at the end of the run. */
export function isLeaderlessAtEndOfRun({ kernel }: PropertyCheckedRun): boolean {
  return kernel.view.leaderships.length === 0;
}

/** True if the run violated the property, whether or not its assumptions held. */
export function violatesProperty(run: PropertyCheckedRun, id: string): boolean {
  return run.findings(run.kernel.us).some((found) => found.id === id && found.breach !== null);
}
