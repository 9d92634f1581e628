/**
 * Helpers for editing the list of commands that the user issued in a run. Pass the result to
 * `Session.amend`.
 */
import { msToUs } from '../../scenario/buildRunSpec';
import type { Command, CommandAction } from '../../engine/protocol';
import { countScriptedCommands } from './commandLog';
import type { CommandRecord, RunView } from '../types';

/** Returns the user's commands in log order. Only these can be edited. */
export function getManualCommands({
  commands,
}: Pick<RunView, 'commands'>): readonly CommandRecord[] {
  return commands.slice(countScriptedCommands(commands));
}

const getStartUs = ({ atMs }: Command): number => msToUs(typeof atMs === 'number' ? atMs : atMs[0]);

/** Sorts commands by time, as if the user had issued them one after another. */
export function sortCommandsByTime(commands: readonly Command[]): readonly Command[] {
  return commands.toSorted(
    (a, b) => getStartUs(a) - getStartUs(b) || (a.after ?? 0) - (b.after ?? 0),
  );
}

/** Returns the command rescheduled to `atMs`, before all other events at that time. */
export function rescheduleCommand(command: Command, atMs: number): Command {
  const { after: _after, ...rest } = command;
  return { ...rest, atMs };
}

export function createManualCommandAtMs(action: CommandAction, atMs: number): Command {
  return { atMs, ...action, origin: 'hand' };
}
