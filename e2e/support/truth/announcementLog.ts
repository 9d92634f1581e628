/** Works out whether the news that a node has won is still in flight. */
import { Kernel } from '../../../src/engine/kernel';
import { Trace } from '../../../src/engine/packedTrace';
import type { Fact, InFlightMessage, NodeId } from '../../../src/engine/protocol';
import type { RunSpec } from '../../../src/engine/types/runSpec';
import { MAX_ANNOUNCEMENT_STEPS } from '../../../src/narration/key-events/newlyElectedLeader';

/** Has its own kernel, because a kernel that is rewound cannot record a trace. */
export class AnnouncementLog {
  private readonly kernel: Kernel;
  private readonly trace: Trace;
  private readonly facts: Fact[] = [];

  constructor(spec: RunSpec) {
    this.kernel = new Kernel(spec);
    this.trace = new Trace(spec.actors.map(({ id }) => id));
    this.kernel.observe({ trace: this.trace, facts: this.facts, onStep: () => undefined });
  }

  /**
   * True if one of `flights`, the messages in flight after `events` events, was caused by the event
   * in which `node` last changed its belief.
   */
  isInFlight(node: NodeId, events: number, flights: readonly InFlightMessage[]): boolean {
    const { kernel, trace } = this;
    while (kernel.events < events && kernel.step());
    const win = this.facts.findLast(
      (fact) => fact.fact === 'belief' && fact.node === node && fact.event < events,
    );
    if (win === undefined) return false;
    const caused = new Set([win.event]);
    let steps = 0;
    for (let index = trace.event(win.event).sends[0]; index < trace.sends; index++) {
      const { sentBy, endedBy } = trace.sent(index);
      if (!caused.has(sentBy) || endedBy < 0 || endedBy >= events) continue;
      caused.add(endedBy);
      steps += 1;
    }
    const isNews = ({ sent }: InFlightMessage): boolean => caused.has(trace.sent(sent).sentBy);
    return steps < MAX_ANNOUNCEMENT_STEPS && flights.some(isNews);
  }
}
