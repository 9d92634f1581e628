/**
 * One-click fault actions for presenters: crash the leader, partition the network and heal it.
 * Playback resumes after each.
 */
import type { LucideIcon } from 'lucide-react';
import { Bandage, PowerOff, Scissors } from 'lucide-react';
import type { Deed } from '../../../scenario/types';
import type { RunView } from '../../../session/types';
import { pageAct } from '../../state/actions/pageActs';
import type { App } from '../../state/context/app';
import { canHeal, intervention, leaderNow } from '../../state/player/interventions';
import { isAsked } from '../../state/stores/lessonStore';

export type RoomActId = 'crash' | 'cut' | 'heal';

export interface RoomAct {
  readonly id: RoomActId;
  readonly icon: LucideIcon;
  /** The keyboard shortcut for this action. */
  readonly key: string;
  /** Returns null if the action has no target. */
  readonly deed: (run: RunView) => Deed | null;
  /** The i18n key that explains why the action has no target. */
  readonly why: string;
}

const crash = intervention('crash');

export const ROOM_ACTS: readonly RoomAct[] = [
  {
    id: 'crash',
    icon: PowerOff,
    key: 'c',
    deed: (run) => (crash.appliesTo(run, null) ? crash.deed(run, null) : null),
    why: 'present.noLeader',
  },
  { id: 'cut', icon: Scissors, key: 'x', deed: cutInTwo, why: 'present.oneNode' },
  {
    id: 'heal',
    icon: Bandage,
    key: 'h',
    deed: (run) => (canHeal(run) ? { do: 'heal' } : null),
    why: 'notice.nothingCut',
  },
];

/**
 * Partitions the cluster with the leader in the largest possible minority, so that the majority
 * elects a new leader.
 */
export function cutInTwo({ world }: RunView): Deed | null {
  const { candidates } = world;
  if (candidates.length < 2) return null;
  const first = Math.max(0, candidates.indexOf(leaderNow(world) ?? ''));
  const fewer = Math.max(1, Math.ceil(candidates.length / 2) - 1);
  const side = [...candidates.slice(first), ...candidates.slice(0, first)].slice(0, fewer);
  return { do: 'partition', groups: [side, ['rest']] };
}

/**
 * Returns the i18n key of the reason that the action is unavailable, or null if it is available.
 */
export function blockedNow(app: App, { deed, why }: RoomAct): string | null {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null && isAsked(standing)) return 'present.asked';
  // At the end of a scene playback is blocked, so the effects of a fault could not be shown.
  return pageAct('toggle').blocked?.(app) ?? (deed(app.session) === null ? why : null);
}

export function doInRoom(app: App, id: RoomActId): void {
  const act = ROOM_ACTS.find((one) => one.id === id);
  if (act === undefined || blockedNow(app, act) !== null) return;
  const deed = act.deed(app.session);
  if (deed === null) return;
  app.controls.act(deed);
  app.controls.play();
}
