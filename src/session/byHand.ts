/**
 * Helpers for editing the list of commands that the user issued in a run. Pass the result to
 * `Session.amend`.
 */
import { usOf } from '../scenario/assemble';
import type { Command, Deed } from '../scenario/types';
import { scriptLength } from './commandLog';
import type { CommandRecord, RunView } from './types';

/** Returns the user's commands in log order. Only these can be edited. */
export function doneByHand({ commands }: Pick<RunView, 'commands'>): readonly CommandRecord[] {
  return commands.slice(scriptLength(commands));
}

const startUs = ({ atMs }: Command): number => usOf(typeof atMs === 'number' ? atMs : atMs[0]);

/** Sorts commands by time, as if the user had issued them one after another. */
export function inOrder(commands: readonly Command[]): readonly Command[] {
  return commands.toSorted((a, b) => startUs(a) - startUs(b) || (a.after ?? 0) - (b.after ?? 0));
}

/** Returns the command rescheduled to `atMs`, before all other events at that time. */
export function movedTo(command: Command, atMs: number): Command {
  const { after: _after, ...rest } = command;
  return { ...rest, atMs };
}

export function actAt(deed: Deed, atMs: number): Command {
  return { atMs, ...deed, origin: 'hand' };
}
