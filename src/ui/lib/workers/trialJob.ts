/** The job that tries a user's program in a worker, before the page itself runs it. */
import type { ProgramErrorDetails } from '../../../lib/programs/programError';
import type { ProgramLanguage } from '../../../lib/programs/programLanguage';
import { loadProgramWithWorkload, loadScenarioAlgorithm } from '../../../scenario/loadWorkload';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';

/** A source is only loaded. A scenario is also run. */
export type TrialJob =
  | { readonly source: string; readonly language: ProgramLanguage }
  | { readonly scenario: Scenario };

/** The trial ends at the first of these limits. The time counts from the scenario's last command. */
const TRIAL_MS = 10_000;
const MAX_EVENTS = 20_000;
const MAX_REAL_MS = 1000;
const EVENTS_PER_SLICE = 20;

/** Returns the program's first error, or null. */
export async function runTrialJob(job: TrialJob): Promise<ProgramErrorDetails | null> {
  if ('source' in job) {
    const loaded = await loadProgramWithWorkload(job.source, { language: job.language });
    return loaded.ok ? null : (loaded.problems[0]?.programError ?? null);
  }
  const { scenario } = job;
  const session = createSession(scenario, await loadScenarioAlgorithm(scenario), 0, () => []);
  const endUs = Math.max(0, ...session.commands.map(({ us }) => us)) + TRIAL_MS * 1000;
  const deadline = performance.now() + MAX_REAL_MS;
  while (!session.computeTo(endUs, EVENTS_PER_SLICE) && session.ended === null) {
    if (session.frontier.event > MAX_EVENTS || performance.now() > deadline) break;
  }
  return session.ended?.programError ?? null;
}
