/** Loads and runs programs in tests. */
import type { ProgramErrorDetails } from '../../lib/programs/programError';
import { loadProperties } from '../../properties/registry';
import { loadScenarioDocument } from '../../scenario/loadScenario';
import { runToEnd } from '../../session/runToEnd';
import type { Session } from '../../session/types';
import { withProgramsAllowed } from './withProgramsAllowed';

export function loadProgramDocument(program: string, settings: object = {}) {
  const document = { v: 2, algorithm: 'custom', program, nodes: 3, untilMs: 1000, ...settings };
  return withProgramsAllowed(() => loadScenarioDocument(document, 'link'));
}

export async function runProgram(program: string, settings?: object): Promise<Session> {
  const loaded = await loadProgramDocument(program, settings);
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  await loadProperties(loaded.value.algorithm);
  return runToEnd(loaded.value.scenario, loaded.value.algorithm);
}

/** Returns the error from loading the program, or else from running it. */
export async function findProgramError(program: string): Promise<ProgramErrorDetails | undefined> {
  const loaded = await loadProgramDocument(program);
  return loaded.ok
    ? (await runProgram(program)).ended?.programError
    : loaded.problems[0]?.programError;
}

/** A program whose `onStart` has this body, on line 4. `top` is line 1. */
export const withOnStart = (body: string, top = ''): string => `${top}
export default { init: () => ({ leader: null }),
  onStart(state, node) {
    ${body}
  },
  onMessage: { PING(state, node, message) { state.received = message; } },
  onTimer: { tick() {} },
};`;
