/**
 * Aligns a trial's faults to a time grid and fixes the message delay, so that commands and events
 * coincide. Ordering within one timestamp is a likely source of engine bugs, and random times
 * almost never collide.
 */
import type { Command } from '../../engine/protocol';
import type { FuzzTrial } from '../generateTrial';

/** Moves the faults to multiples of `gridMs`. The recovery phase is unchanged. */
export function alignTrialToTimeGrid(trial: FuzzTrial, gridMs: number): FuzzTrial {
  const { scenario, faultsEndUs } = trial;
  const commands = (scenario.commands ?? []).map((command): Command => {
    const atMs = Number(command.atMs);
    if ((atMs + gridMs) * 1000 >= faultsEndUs) return command;
    return { ...command, after: 0, atMs: Math.max(gridMs, Math.round(atMs / gridMs) * gridMs) };
  });
  const network = { ...scenario.network, delayMs: 5 };
  return { ...trial, scenario: { ...scenario, network, commands } };
}
