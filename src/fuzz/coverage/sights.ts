/**
 * The coverage goals that fuzzing must reach at least once: every rule, message and timer, a
 * restart from every role, and each algorithm's own goals.
 */
import { findInFolder } from '../../lib/findInFolder';
import type { Algorithm } from '../../engine/protocol';
import { variantsOf } from '../../engine/variants';
import { timerNames, wireNames } from '../../scenario/fitting';
import { Roles, sight } from './lookouts';
import type { Lookout, Sight, Sights } from './types';

const files = import.meta.glob<{ readonly sights: Sights }>(
  '../../{algorithms,workloads}/*/fuzz/coverageGoals.ts',
  {
    eager: true,
  },
);

function sightsFor({ id }: Algorithm): Sights {
  return findInFolder(files, id)?.sights ?? {};
}

/** Observes the goals that all algorithms share: messages, timers, rules and restarts. */
const everything: Lookout = (_run, saw) => {
  const roles = new Roles();
  return (step, facts) => {
    const { kind, timer } = step.event;
    if (kind === 'deliver' && step.message !== null) saw(`handled:${step.message.type}`);
    if (kind === 'timer' && timer !== null) saw(`rings:${timer.name}`);
    for (const effect of step.effects) if (effect.do === 'rule') saw(`rule:${effect.id}`);
    for (const fact of facts) {
      const lost = roles.note(fact);
      if (lost !== null) saw(`restart:${lost}`);
    }
  };
};

export function sightsOf(algorithm: Algorithm): readonly Sight[] {
  const { own = [], elsewhere } = sightsFor(algorithm);
  // The order of the roles affects only the order of the report's rows.
  const variants = variantsOf(algorithm);
  const all = (names: (variant: Algorithm) => readonly string[]): readonly string[] => [
    ...new Set(variants.flatMap(names)),
  ];
  const roles = all(({ face }) =>
    Object.keys(face.roles).filter((role) => face.roles[role]?.isOptional !== true),
  );
  return [
    ...all(({ rules }) => rules.map(({ id }) => id)).map((id) =>
      sight(`rule:${id}`, `Rule ${id} is applied`, {
        where: elsewhere?.[`rule:${id}`] ?? 'swarm',
      }),
    ),
    ...all(wireNames).map((type) =>
      sight(`handled:${type}`, `${type} is handled`, {
        where: elsewhere?.[`handled:${type}`] ?? 'swarm',
      }),
    ),
    ...all(timerNames).map((name) => sight(`rings:${name}`, `Timer ${name} fires`)),
    ...roles.map((role) =>
      sight(`restart:${role}`, `A node in the ${role} role crashes and restarts`, {
        where: elsewhere?.[`restart:${role}`] ?? 'crashes',
      }),
    ),
    ...own,
  ];
}

export function lookoutsOf(algorithm: Algorithm): readonly Lookout[] {
  return [everything, ...(sightsFor(algorithm).lookouts ?? [])];
}
