/**
 * The coverage goals that fuzzing must reach at least once: every rule, message and timer, a
 * restart from every role, and each algorithm's own goals.
 */
import { findModuleByFolderId } from '../../lib/findGlobbedModule';
import type { Algorithm } from '../../engine/protocol';
import { listAlgorithmVariants } from '../../engine/algorithmVariants';
import {
  getAlgorithmTimerNames,
  listMessageTypeNames,
} from '../../scenario/editing/algorithmCompatibility';
import { NodeRoleTracker, createCoverageGoal } from './coverageObserverHelpers';
import type { CoverageObserver, CoverageGoal, AlgorithmCoverageGoals } from './types';

const files = import.meta.glob<{ readonly coverageGoals: AlgorithmCoverageGoals }>(
  '../../{algorithms,workloads}/*/fuzz/coverageGoals.ts',
  {
    eager: true,
  },
);

function getAlgorithmCoverage({ id }: Algorithm): AlgorithmCoverageGoals {
  return findModuleByFolderId(files, id)?.coverageGoals ?? {};
}

/** Observes the goals that all algorithms share: messages, timers, rules and restarts. */
const observeCommonGoals: CoverageObserver = (_run, markReached) => {
  const roles = new NodeRoleTracker();
  return (step, facts) => {
    const { kind, timer } = step.event;
    if (kind === 'deliver' && step.message !== null) markReached(`handled:${step.message.type}`);
    if (kind === 'timer' && timer !== null) markReached(`rings:${timer.name}`);
    for (const effect of step.effects) if (effect.do === 'rule') markReached(`rule:${effect.id}`);
    for (const fact of facts) {
      const crashedRole = roles.note(fact);
      if (crashedRole !== null) markReached(`restart:${crashedRole}`);
    }
  };
};

export function listCoverageGoals(algorithm: Algorithm): readonly CoverageGoal[] {
  const { goals = [], scenarioOverrides } = getAlgorithmCoverage(algorithm);
  const variants = listAlgorithmVariants(algorithm);
  const all = (names: (variant: Algorithm) => readonly string[]): readonly string[] => [
    ...new Set(variants.flatMap(names)),
  ];
  const roles = all(({ presentation }) =>
    Object.keys(presentation.roles).filter((role) => presentation.roles[role]?.isOptional !== true),
  );
  return [
    ...all(({ rules }) => rules.map(({ id }) => id)).map((id) =>
      createCoverageGoal(`rule:${id}`, `Rule ${id} is applied`, {
        where: scenarioOverrides?.[`rule:${id}`] ?? 'swarm',
      }),
    ),
    ...all(listMessageTypeNames).map((type) =>
      createCoverageGoal(`handled:${type}`, `${type} is handled`, {
        where: scenarioOverrides?.[`handled:${type}`] ?? 'swarm',
      }),
    ),
    ...all(getAlgorithmTimerNames).map((name) =>
      createCoverageGoal(`rings:${name}`, `Timer ${name} fires`),
    ),
    ...roles.map((role) =>
      createCoverageGoal(`restart:${role}`, `A node in the ${role} role crashes and restarts`, {
        where: scenarioOverrides?.[`restart:${role}`] ?? 'crashes',
      }),
    ),
    ...goals,
  ];
}

export function listCoverageObservers(algorithm: Algorithm): readonly CoverageObserver[] {
  return [observeCommonGoals, ...(getAlgorithmCoverage(algorithm).observers ?? [])];
}
