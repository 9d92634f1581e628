/** Actions on a single message in flight. */
import { MAX_TIME_MS } from '../../../scenario/limits';
import type { InFlightMessage, MessageSelector } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { MenuAction, MenuActionChoice } from './menuActionTypes';
import { prependTypedNumberToDefaults, createSingleMenuChoice } from './menuActionTypes';

/** Returns undefined once the message has been delivered or dropped. */
export function findInFlightMessage(run: RunView, sent: number): InFlightMessage | undefined {
  return run.flights().find((flight) => flight.sent === sent);
}

/**
 * Builds the selector that identifies a message in a command. The selector includes the message
 * type, so the command is skipped if the same ID later belongs to a message of another type.
 */
function identifyMessage(run: RunView, { name: message, sent }: InFlightMessage): MessageSelector {
  return { message, type: run.trace.sent(sent).type };
}

/** Returns undefined if the message has ended or is already waiting in an inbox. */
const findFlightInTransit = (run: RunView, sent: number): InFlightMessage | undefined => {
  const flight = findInFlightMessage(run, sent);
  return flight?.waiting ? undefined : flight;
};

const createMessageAction = (
  id: string,
  what: 'drop' | 'duplicate' | 'deliver',
  findFlight: typeof findInFlightMessage,
): MenuAction<'message'> => ({
  id,
  of: 'message',
  labelKey: `act.${id}`,
  choices: (run, { sent }) => {
    const flight = findFlight(run, sent);
    return flight ? createSingleMenuChoice({ do: what, ...identifyMessage(run, flight) }) : [];
  },
});

export const MESSAGE_ACTIONS: readonly MenuAction<'message'>[] = [
  createMessageAction('drop', 'drop', findInFlightMessage),
  createMessageAction('copy', 'duplicate', findFlightInTransit),
  createMessageAction('deliver', 'deliver', findFlightInTransit),
  {
    id: 'delayOne',
    of: 'message',
    labelKey: 'act.delayOne',
    choices: (run, { sent }, { ms }) => {
      const flight = findFlightInTransit(run, sent);
      if (flight === undefined) return [];
      return prependTypedNumberToDefaults([10, 50, 200], ms, [0.001, MAX_TIME_MS]).map(
        (byMs): MenuActionChoice => ({
          id: String(byMs),
          words: { key: 'act.delayOne.by', values: { ms: byMs } },
          command: { do: 'delay', ...identifyMessage(run, flight), byMs },
        }),
      );
    },
  },
];
