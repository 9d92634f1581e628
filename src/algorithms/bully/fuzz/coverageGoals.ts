/**
 * Coverage goals for fuzzing Bully: concurrent elections, a restart of the highest node, a late OK
 * and split brain.
 */
import type { Step } from '../../../engine/protocol';
import type { RunFacts } from '../../../properties/types';
import { Roles, applied, sight, together } from '../../../fuzz/coverage/lookouts';
import type { Lookout, Sights } from '../../../fuzz/coverage/types';

/** True if the highest node restarts in this step while another node is the leader. */
function isDeposed(run: RunFacts, step: Step): boolean {
  const ranked = run.candidates.slice().sort((a, b) => run.rank(b) - run.rank(a));
  const isBack = step.event.kind === 'restart' && step.node === ranked[0];
  return isBack && step.world.seats.some(({ node }) => node !== step.node);
}

const ofBully: Lookout = (run, saw) => {
  const roles = new Roles();
  return (step, facts) => {
    if (isDeposed(run, step)) saw('highest-returns');
    for (const fact of facts) roles.note(fact);
    const asking = run.candidates.filter((id) => roles.of(id) === 'electing');
    if (facts.length > 0 && asking.length > 1) saw('elections-at-once');
    const late = applied(step, 'OK2') && roles.of(step.node) === 'leader';
    if (late) saw('answer-too-late');
  };
};

export const sights: Sights = {
  lookouts: [together, ofBully],
  own: [
    sight('elections-at-once', 'Two nodes hold elections at the same time'),
    sight('highest-returns', 'The highest node restarts while another node is the coordinator'),
    sight('answer-too-late', 'An OK reaches a node that has already declared itself coordinator'),
    sight('two-leaders', 'Two leaders at the same time'),
  ],
};
