/** The kinds of command (`do`) that a task can offer, in the order in which the player shows them. */
export const TASK_ACTION_KINDS = [
  'crash',
  'restart',
  'pause',
  'resume',
  'timeout',
  'act',
  'partition',
  'cut',
  'heal',
  'clock',
] as const;

export type TaskActionKind = (typeof TASK_ACTION_KINDS)[number];
