/**
 * One-click fault actions for presenters: resume a node, send a write, crash the leader, partition the network and heal it.
 */
import type { LucideIcon } from 'lucide-react';
import { Bandage, Play, PowerOff, Scissors, Send } from 'lucide-react';
import type { CommandAction } from '../../../engine/protocol';
import { getReplication } from '../../../session/logs/logGrid';
import type { RunView } from '../../../session/types';
import { getPageAction } from '../../state/actions/pageActions';
import { listWriteTargets } from '../../state/actions/sendWrite';
import type { App } from '../../state/context/appContext';
import { getComparison } from '../../state/context/currentMode';
import { chooseNodesToPartitionOff } from '../../state/player/chooseNodesToPartitionOff';
import { hasCutLinksOrBlockedMessages, getQuickAction } from '../../state/player/quickNodeActions';
import { canBranch } from '../../state/actions/branchActions';
import { getLessonStore } from '../../state/stores/lessonStore';

export type PresenterFaultActionId = 'resume' | 'write' | 'crash' | 'cut' | 'heal';

export interface PresenterFaultAction {
  readonly id: PresenterFaultActionId;
  readonly icon: LucideIcon;
  /** Returns the command to issue, or null if there is nothing to apply the action to. */
  readonly getCommand: (run: RunView) => CommandAction | null;
  /** The i18n key that explains why the action has no target. */
  readonly unavailableKey: string;
}

const crash = getQuickAction('crash');

export const findPausedNode = ({ world }: RunView): string | undefined =>
  world.ids.find((id) => world.node(id).paused);

export const PRESENTER_FAULT_ACTIONS: readonly PresenterFaultAction[] = [
  {
    id: 'resume',
    icon: Play,
    getCommand: (run) => getQuickAction('resume').createCommand(run, findPausedNode(run)!),
    unavailableKey: '',
  },
  {
    id: 'write',
    icon: Send,
    getCommand: (run) => {
      const [leader] = listWriteTargets(run.world);
      return leader === undefined ? null : getQuickAction('request').createCommand(run, leader);
    },
    unavailableKey: 'write.noLeader',
  },
  {
    id: 'crash',
    icon: PowerOff,
    getCommand: (run) => (crash.appliesTo(run, null) ? crash.createCommand(run, null) : null),
    unavailableKey: 'present.noLeader',
  },
  {
    id: 'cut',
    icon: Scissors,
    getCommand: createLeaderMinorityPartition,
    unavailableKey: 'present.oneNode',
  },
  {
    id: 'heal',
    icon: Bandage,
    getCommand: (run) => (hasCutLinksOrBlockedMessages(run) ? { do: 'heal' } : null),
    unavailableKey: 'notice.nothingCut',
  },
];

/** Compared clusters differ in both, so they get neither a write nor Resume. The bar has room for only one of these. */
export function listPresenterActions(app: App): readonly PresenterFaultAction[] {
  const { session } = app;
  const extra = findPausedNode(session) ? 'resume' : getReplication(session.algorithm) && 'write';
  return PRESENTER_FAULT_ACTIONS.filter(
    ({ id }) => !['resume', 'write'].includes(id) || (id === extra && !getComparison(app)),
  );
}

/**
 * Partitions the cluster with the leader in the largest possible minority, so that the majority
 * elects a new leader.
 */
export function createLeaderMinorityPartition(run: RunView): CommandAction | null {
  if (run.world.candidates.length < 2) return null;
  return { do: 'partition', groups: [chooseNodesToPartitionOff(run), ['rest']] };
}

/**
 * Returns the i18n key of the reason that the action is unavailable, or null if it is available.
 */
export function getPresenterActionBlockReason(
  app: App,
  { getCommand, unavailableKey }: PresenterFaultAction,
): string | null {
  const { active } = getLessonStore(app).getState();
  if (active?.loaded.lesson.scenes[active.at]?.textOnly) return 'present.noRun';
  // Without a branch, the effects of a fault at the end of a scene could not be shown.
  const atEnd = canBranch(app) ? null : getPageAction('toggle').blocked?.(app);
  return atEnd ?? (getCommand(app.session) === null ? unavailableKey : null);
}

export function runPresenterFaultAction(app: App, id: PresenterFaultActionId): void {
  const action = listPresenterActions(app).find((one) => one.id === id);
  if (action === undefined || getPresenterActionBlockReason(app, action) !== null) return;
  const command = action.getCommand(app.session);
  if (command === null) return;
  app.controls.act(command);
}
