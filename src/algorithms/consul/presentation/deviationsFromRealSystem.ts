/** Differences from real Consul that can change the outcome of a run. */
import type { DeviationFromSource } from '../../../engine/protocol';
import {
  didStepBlockOnDisk,
  getFactsEmittedByStep,
  didStepWipeLog,
} from '../../shared/stepPredicates';
import type { ConsulParams } from '../protocol/types';

export const deviationsFromConsul: readonly DeviationFromSource[] = [
  {
    key: 'about.differs.disk',
    appliesTo: (step) => {
      const { replicas, heartbeatUs } = step.params as ConsulParams;
      if (replicas === 1 || step.node === null) return false;
      return didStepBlockOnDisk(step, heartbeatUs) && step.world.node(step.node).kind === 'replica';
    },
  },
  {
    key: 'about.differs.2',
    appliesTo: (step, facts) =>
      step.event.kind === 'command' &&
      getFactsEmittedByStep(step, facts).some(
        (fact) => fact.fact === 'unseated' && (fact.why === 'crashed' || fact.why === 'linksLost'),
      ),
  },
  { key: 'about.differs.wipe', appliesTo: didStepWipeLog },
];
