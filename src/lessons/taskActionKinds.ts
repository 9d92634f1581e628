/** The actions that a scene offers, and those that it forbids. */
import type { CommandAction } from '../engine/protocol';

/** The kinds of command (`do`) that a task can offer, in the order in which the player shows them. */
export const TASK_ACTION_KINDS = [
  'crash',
  'restart',
  'pause',
  'resume',
  'timeout',
  'request',
  'act',
  'partition',
  'cut',
  'heal',
  'clock',
  'deliver',
  'drop',
  'duplicate',
] as const;

export type TaskActionKind = (typeof TASK_ACTION_KINDS)[number];

/** The keys of a scene that choose its actions. */
interface SceneActions {
  readonly task?:
    | { readonly actions?: readonly TaskActionKind[]; readonly forbidsOthers?: boolean }
    | undefined;
  readonly freePlay?: readonly TaskActionKind[];
}

export const getOfferedActions = ({
  task,
  freePlay,
}: SceneActions): readonly TaskActionKind[] | undefined => task?.actions ?? freePlay;

/** In a puzzle, the learner delivers the messages, and nothing happens between two moves. */
export const isPuzzle = (scene: SceneActions): boolean =>
  getOfferedActions(scene)?.includes('deliver') === true;

/** Returns null if nothing is forbidden. By default, only a puzzle forbids what it does not list. */
export const getAllowedActions = ({
  task,
  freePlay,
}: SceneActions): readonly TaskActionKind[] | null =>
  ((task?.forbidsOthers ?? isPuzzle({ task })) ? task?.actions : freePlay) ?? null;

export const isActionAllowed = (scene: SceneActions, action: CommandAction): boolean =>
  getAllowedActions(scene)?.some((kind) => kind === action.do) ?? true;
