/**
 * Tracks the network link settings of a run as commands change them: delay bounds, and which links
 * are FIFO.
 */
import type { Fact, LinkName, NodeId, Step, Micros } from '../../engine/protocol';
import { createRewindableValue, createRewindableMap } from '../rewindableState';
import type { Rewindable } from '../rewindableState';
import type { CheckerRunInfo } from '../types';

export interface LinkSettingsTracker {
  readonly memory: readonly Rewindable[];
  see(step: Step, facts: readonly Fact[]): void;
  /** Returns the delay bounds for all messages sent so far. The range only widens. */
  delayUs(): { readonly min: Micros; readonly max: Micros };
  /** True if this message must be delivered after every earlier message on its link. */
  keepsOrder(from: NodeId, to: NodeId, sent: number): boolean;
}

function listAllLinks(ids: readonly NodeId[]): readonly LinkName[] {
  return ids.flatMap((from) => ids.map((to) => `${from}>${to}`));
}

export function createLinkSettingsTracker(run: CheckerRunInfo): LinkSettingsTracker {
  const delay = createRewindableMap<'min' | 'max', Micros>();
  /**
   * For each link, the index of the first message that must be delivered in FIFO order. Infinity if
   * the link is not FIFO.
   */
  const since = createRewindableMap<LinkName, number>();
  /** True once a command has changed link settings. Most runs never do, and skip the lookups. */
  const changed = createRewindableValue(false);

  const set = (step: Step, { links, rules, delayUs }: Fact & { readonly fact: 'rules' }): void => {
    changed.now = true;
    if (delayUs !== undefined) {
      delay.set('min', Math.min(delay.get('min') ?? run.delayUs.min, delayUs.min));
      delay.set('max', Math.max(delay.get('max') ?? run.delayUs.max, delayUs.max));
    }
    if (rules.fifo === undefined) return;
    const [, first] = step.event.sends;
    for (const link of links ?? listAllLinks(step.world.ids)) {
      since.set(link, rules.fifo ? first : Infinity);
    }
  };

  return {
    memory: [delay, since, changed],
    see: (step, facts) => {
      for (const fact of facts) {
        if (fact.fact === 'rules') set(step, fact);
      }
    },
    delayUs: () =>
      changed.now
        ? { min: delay.get('min') ?? run.delayUs.min, max: delay.get('max') ?? run.delayUs.max }
        : run.delayUs,
    keepsOrder: (from, to, sent) => {
      const first = changed.now ? since.get(`${from}>${to}`) : undefined;
      return first === undefined ? run.keepsOrder?.(from, to) === true : sent >= first;
    },
  };
}
