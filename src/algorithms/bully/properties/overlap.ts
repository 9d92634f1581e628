/**
 * Property B3: two leaders may coexist even when all assumptions hold, but for at most one message
 * delay. A restarted node announces itself immediately, and the lower leader steps down when the
 * announcement arrives.
 */
import type { Fact, NodeId, Step, Micros } from '../../../engine/protocol';
import { breach, history, remembering } from '../../../properties/history';
import type { Property } from '../../../properties/types';
import { ASSUMES, assumedOf, surroundings } from './assumptions';
import { delayAllowedUs } from './view';
import type { Params } from './view';

/** A node that believes it is the leader, and the time since which it has believed so. */
interface Leading {
  readonly node: NodeId;
  readonly since: Micros;
}

/** Two simultaneous leaders and the duration of their overlap. */
interface Overlap {
  readonly pair: readonly [NodeId, NodeId];
  readonly us: Micros;
  readonly event: number;
  readonly atUs: Micros;
}

const NOBODY: readonly Leading[] = [];

/** Returns the leaders after applying the facts. The list normally has one entry. */
function leadingAfter(
  leading: readonly Leading[],
  facts: readonly Fact[],
  us: Micros,
): readonly Leading[] {
  let now = leading;
  for (const fact of facts) {
    if (fact.fact !== 'belief' && fact.fact !== 'crashed') continue;
    const leads = fact.fact === 'belief' && fact.leader === fact.node;
    const led = now.some((one) => one.node === fact.node);
    if (leads && !led) now = [...now, { node: fact.node, since: us }];
    if (!leads && led) now = now.filter((one) => one.node !== fact.node);
  }
  return now;
}

/** Returns the two leaders that have overlapped the longest as of this step. */
function longestOverlap(leading: readonly Leading[], step: Step): Overlap | null {
  const { us, number } = step.event;
  const [first, second] = leading.slice().sort((a, b) => a.since - b.since);
  if (first === undefined || second === undefined) return null;
  return { pair: [first.node, second.node], us: us - second.since, event: number, atUs: us };
}

function claimBroken({ pair, us }: Overlap, limitUs: Micros): string {
  return `${pair[0]} and ${pair[1]} were both coordinators for ${us / 1000} ms, longer than the ${limitUs / 1000} ms bound on message delay`;
}

export const shortOverlap: Property = {
  id: 'B3',
  kind: 'IF',
  claim: 'Two coordinators never coexist for longer than one message delay.',
  assumes: ASSUMES,
  source:
    'Coulouris et al., bully algorithm: a restarted node with the highest ID announces itself immediately',
  start: (run) => {
    const params = run.params as Params;
    const allowedUs = delayAllowedUs(params);
    const around = surroundings(params);
    const who = history<'leads', readonly Leading[]>();
    const longest = history<'overlap', Overlap>();
    return remembering([...around.memory, who, longest], {
      see: (step, facts) => {
        around.see(step);
        const before = who.get('leads') ?? NOBODY;
        // Use the leaders from before the step, because an overlap that ends in this step lasted
        // until now.
        const found = before.length < 2 ? null : longestOverlap(before, step);
        if (found !== null && found.us > (longest.get('overlap')?.us ?? 0)) {
          longest.set('overlap', found);
        }
        if (facts.length > 0) who.set('leads', leadingAfter(before, facts, step.event.us));
        if (found === null || found.us <= allowedUs) return null;
        return breach(step, claimBroken(found, allowedUs), found.pair);
      },
      judge: (_world, ledger) => {
        const found = longest.get('overlap');
        const limitUs = ledger.delayUsMax;
        if (found === undefined || found.us <= limitUs) return null;
        const why = claimBroken(found, limitUs);
        return { event: found.event, us: found.atUs, why, nodes: found.pair };
      },
      assumed: (ledger) => assumedOf(ledger, around),
    });
  },
};
