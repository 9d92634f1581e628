/** The differences from client-go that can decide a run. */
import type { Deviation, Fact, Step } from '../../engine/protocol';
import { findNewFacts } from '../shared/deviations';

/** A process leads again although it has given up leadership since it last started. */
function leadsAgain(step: Step, facts: readonly Fact[]): boolean {
  return findNewFacts(step, facts).some((fresh) => {
    if (fresh.fact !== 'role' || fresh.role !== 'leader') return false;
    const last = facts.findLast(
      (fact) =>
        fact.event < fresh.event &&
        (fact.fact === 'crashed' || (fact.fact === 'role' && fact.role === 'leader')) &&
        fact.node === fresh.node,
    );
    return last?.fact === 'role';
  });
}

export const deviations: readonly Deviation[] = [{ key: 'about.differs.2', appliesTo: leadsAgain }];
