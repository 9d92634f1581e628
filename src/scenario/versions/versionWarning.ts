/**
 * Warns that a saved scenario may no longer run as it did when it was saved. Shared by the web app
 * and the CLI.
 */
import type { LoadedScenario } from '../loadScenario';
import type { Problem } from '../types';
import { getCurrentVersions } from './simulatorVersions';

const MAY_DIFFER = 'so the run may differ from the one that was saved.';
const SAVE_AGAIN = 'Check the run, then save it again.';

/**
 * Returns a warning if the scenario was saved by different simulator versions, or else null. A
 * format 2 document that records no versions gets no warning, because it may be handwritten.
 */
export function findVersionWarning({ algorithm, made, isFormat1 }: LoadedScenario): Problem | null {
  const now = getCurrentVersions(algorithm);
  const changes = [
    {
      name:
        algorithm.program === undefined
          ? `the ${algorithm.id} algorithm`
          : 'the sandbox for programs',
      from: made?.algorithm,
      to: now.algorithm,
    },
    { name: `the ${algorithm.workload?.id} workload`, from: made?.workload, to: now.workload },
    { name: 'the simulation engine', from: made?.engine, to: now.engine },
  ].flatMap(({ name, from, to }) =>
    from === undefined || to === undefined || from === to
      ? []
      : [{ text: `${name} (version ${from}, now ${to})`, isNewer: from > to }],
  );
  if (changes.some(({ isNewer }) => isNewer)) {
    const problem = `This scenario was saved by a newer version of Conclave, ${MAY_DIFFER}`;
    return { path: '', problem, hint: 'Update Conclave, or reload the page.' };
  }
  if (changes.length > 0) {
    const list = changes.map(({ text }) => text).join(' and ');
    const verb = changes.length === 1 ? 'has' : 'have';
    const problem = `This scenario was saved by an older version of Conclave. Since then, ${list} ${verb} been corrected, ${MAY_DIFFER}`;
    return { path: '', problem, hint: SAVE_AGAIN };
  }
  if (isFormat1 !== true) return null;
  const problem = `This scenario has format version 1, from an older version of Conclave. Since then, algorithms and the simulation engine have been corrected, ${MAY_DIFFER}`;
  return { path: '', problem, hint: SAVE_AGAIN };
}
