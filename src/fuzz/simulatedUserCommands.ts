/**
 * Simulates a user in a fuzz trial: at random times, it tampers with a message in flight or
 * releases one held event. The choices are recorded as commands, so the trial replays as an
 * ordinary scenario.
 */
import { Kernel } from '../engine/kernel';
import type {
  Algorithm,
  Command,
  CommandAction,
  InFlightMessage,
  Micros,
  PendingEvent,
} from '../engine/protocol';
import { buildRunSpec, buildCommandSpec } from '../scenario/buildRunSpec';
import type { Scenario } from '../scenario/types';
import type { FuzzTrialRandom } from './trialRandom';

/** The times at which the simulated user acts, and the longest delay it may add to a message. */
export interface SimulatedUserPlan {
  readonly messageUs: readonly Micros[];
  readonly chooseUs: readonly Micros[];
  readonly delayMsMax: number;
  /** The simulated user stops acting at this time. */
  readonly untilUs: Micros;
}

/** The maximum number of events to wait for a message to be in flight. */
const MAX_EVENTS_TO_WAIT = 60;

/**
 * Drops, duplicates, delivers or delays one message that is in flight or in an inbox. Returns null
 * if there is none.
 */
function pickMessageFault(
  flights: readonly InFlightMessage[],
  plan: SimulatedUserPlan,
  random: FuzzTrialRandom,
): CommandAction | null {
  if (flights.length === 0) return null;
  const { name, message } = random.pick(flights);
  const one = { message: name, ...(random.chance(1, 2) && { type: message.type }) };
  switch (random.integer(0, 3)) {
    case 0:
      return { do: 'drop', ...one };
    case 1:
      return { do: 'duplicate', ...one };
    case 2:
      return { do: 'deliver', ...one };
    default:
      return { do: 'delay', ...one, byMs: random.ms(0.001, plan.delayMsMax) };
  }
}

/**
 * Returns a command that releases one message, timer or disk write that is on hold, or null if
 * nothing is on hold.
 */
function pickHeldEvent(
  pending: readonly PendingEvent[],
  random: FuzzTrialRandom,
): CommandAction | null {
  const held = pending.filter((one) => one.held);
  if (held.length === 0) return null;
  const one = random.pick(held);
  const { node } = one;
  switch (one.what) {
    case 'message':
      return { do: 'choose', message: one.flight.name };
    case 'timer': {
      const { name, key } = one.timer;
      return { do: 'choose', node, timer: name, ...(key !== '' && { key }) };
    }
    case 'write':
      return { do: 'choose', node, write: true };
  }
}

/**
 * A message from a node to itself does not cross the network, although it may wait in the inbox.
 */
const isNetworkMessage = ({ from, to }: InFlightMessage): boolean => from !== to;

/** Advances to `us`. With `waitsForMessage`, keeps stepping until a message is in flight. */
function advanceTo(kernel: Kernel, us: Micros, untilUs: Micros, waitsForMessage: boolean): void {
  let next = kernel.nextUs();
  for (; next !== null && next < us; next = kernel.nextUs()) kernel.step();
  if (!waitsForMessage) return;
  for (let left = MAX_EVENTS_TO_WAIT; left > 0 && next !== null && next < untilUs; left--) {
    if (kernel.flights().some(isNetworkMessage)) return;
    kernel.step();
    next = kernel.nextUs();
  }
}

/** Returns the scenario's commands followed by those of the simulated user. */
export function addSimulatedUserCommands(
  scenario: Scenario,
  algorithm: Algorithm,
  plan: SimulatedUserPlan,
  random: FuzzTrialRandom,
): readonly Command[] {
  const commands: Command[] = [...(scenario.commands ?? [])];
  const steps = [
    ...plan.messageUs.map((us) => ({ us, chooses: false })),
    ...plan.chooseUs.map((us) => ({ us, chooses: true })),
  ].sort((a, b) => a.us - b.us);
  if (steps.length === 0) return commands;
  const kernel = new Kernel(buildRunSpec(scenario, algorithm));
  for (const { us, chooses } of steps) {
    advanceTo(kernel, us, plan.untilUs, !chooses);
    const command = chooses
      ? pickHeldEvent(kernel.pending(), random)
      : pickMessageFault(kernel.flights().filter(isNetworkMessage), plan, random);
    if (command === null) continue;
    const atUs = Math.max(us, kernel.us);
    const after = kernel.us === atUs ? kernel.instantCount : 0;
    commands.push({ atMs: atUs / 1000, ...(after > 0 && { after }), ...command });
    kernel.setCommands(commands.map(buildCommandSpec));
  }
  return commands;
}
