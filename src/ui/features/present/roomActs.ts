/** What a lecturer does to the cluster before a room, each at one press; what follows is played. */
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
  /** The key that does the same. */
  readonly key: string;
  /** Null: there is nothing to do it to. */
  readonly deed: (run: RunView) => Deed | null;
  /** Key of the text that says why there is nothing. */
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

/** The leader with as many others as are no majority, and everyone else: the larger side elects anew. */
export function cutInTwo({ world }: RunView): Deed | null {
  const { candidates } = world;
  if (candidates.length < 2) return null;
  const first = Math.max(0, candidates.indexOf(leaderNow(world) ?? ''));
  const fewer = Math.max(1, Math.ceil(candidates.length / 2) - 1);
  const side = [...candidates.slice(first), ...candidates.slice(0, first)].slice(0, fewer);
  return { do: 'partition', groups: [side, ['rest']] };
}

/** Key of the text that says why it cannot be done now; null: it can. */
export function blockedNow(app: App, { deed, why }: RoomAct): string | null {
  const { standing } = app.stores.lesson.getState();
  if (standing !== null && isAsked(standing)) return 'present.asked';
  // At its end a scene shows nothing that would follow.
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
