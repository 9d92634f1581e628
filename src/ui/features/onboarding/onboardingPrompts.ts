/**
 * The sequence of onboarding prompts for new users. One is shown at a time until it is completed or
 * dismissed. The choice depends only on the run and the completed steps.
 */
import type { NodeId } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';

export const ONBOARDING_STEPS = ['lesson', 'crash', 'why', 'cut', 'share'] as const;

export type OnboardingStepId = (typeof ONBOARDING_STEPS)[number];

export interface OnboardingPrompt {
  readonly id: OnboardingStepId;
  /** The node that the prompt's text names, if any. */
  readonly node: NodeId | null;
  /** A prerequisite: restart a node, or continue until there is a leader. */
  readonly first?: { readonly do: 'restart'; readonly node: NodeId } | { readonly do: 'goOn' };
}

/**
 * True if the run's commands show that the user has done this step, through the prompt or
 * otherwise.
 */
function isStepDoneInRun(id: OnboardingStepId, run: RunView): boolean {
  const manualCommands = run.commands.filter(
    ({ origin, outcome }) => origin === 'hand' && outcome?.effect === 'done',
  );
  switch (id) {
    case 'crash':
      return manualCommands.some(({ command }) => command.do === 'crash');
    case 'cut':
      return manualCommands.some(
        ({ command }) => command.do === 'partition' || command.do === 'cut',
      );
    case 'lesson':
    case 'why':
    case 'share':
      return false;
  }
}

/** Adds the steps completed in this run. Returns the same array if there are none. */
export function updateCompletedSteps(
  done: readonly OnboardingStepId[],
  run: RunView,
): readonly OnboardingStepId[] {
  const fresh = ONBOARDING_STEPS.filter((id) => !done.includes(id) && isStepDoneInRun(id, run));
  return fresh.length === 0 ? done : [...done, ...fresh];
}

/** Returns the most recently established of the current leaders, if any. */
function findNewestLeadership(run: RunView): { node: NodeId; sinceUs: number } | null {
  return run.world.leaderships.reduce<{ node: NodeId; sinceUs: number } | null>(
    (newest, leadership) =>
      newest === null || leadership.sinceUs > newest.sinceUs ? leadership : newest,
    null,
  );
}

/**
 * Suggests crashing or isolating the leader if the others still form a majority, and otherwise
 * restarting a node first. Returns null while scripted commands are pending or the network is
 * partitioned.
 */
function createFaultPrompt(
  id: 'crash' | 'cut',
  node: NodeId,
  run: RunView,
): OnboardingPrompt | null {
  const { world, commands, playhead } = run;
  const hasPendingScript = commands.some(
    ({ origin, us }) => origin === 'script' && us > playhead.us,
  );
  if (hasPendingScript || world.groups.length > 1) return null;
  const others = world.candidates.filter((one) => one !== node);
  const running = others.filter((one) => world.node(one).up && !world.node(one).paused);
  if (running.length * 2 > world.candidates.length) return { id, node };
  const down = others.find((one) => !world.node(one).up);
  return down === undefined ? null : { id, node, first: { do: 'restart', node: down } };
}

/** Returns the prompt for the first incomplete step, or null if it does not apply now. */
export function getCurrentOnboardingPrompt(
  done: readonly OnboardingStepId[],
  run: RunView,
): OnboardingPrompt | null {
  const id = ONBOARDING_STEPS.find((step) => !done.includes(step));
  const leadership = findNewestLeadership(run);
  switch (id) {
    case undefined:
      return null;
    case 'lesson':
      return { id, node: null };
    case 'crash':
      return leadership === null ? null : createFaultPrompt(id, leadership.node, run);
    case 'cut':
      // The user has just stepped back to before the election.
      if (leadership === null) return { id, node: null, first: { do: 'goOn' } };
      return createFaultPrompt(id, leadership.node, run);
    case 'why': {
      const crash = run.commands.findLast(
        ({ command, outcome }) => command.do === 'crash' && outcome !== null,
      );
      if (leadership === null || (crash !== undefined && leadership.sinceUs <= crash.us))
        return null;
      return { id, node: leadership.node };
    }
    case 'share':
      return { id, node: null };
  }
}
