/** Actions on a single message in flight. */
import type { InFlightMessage } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { MessageSelector } from '../../../scenario/types';
import type { MenuAction, MenuActionChoice } from './menuActionTypes';
import { prependTypedNumberToDefaults, createSingleMenuChoice } from './menuActionTypes';

const MAX_MS = 14_400_000;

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

/** Returns null if the message has ended or is already waiting in an inbox. */
const findFlightInTransit = (run: RunView, sent: number): InFlightMessage | null => {
  const flight = findInFlightMessage(run, sent);
  return flight === undefined || flight.waiting ? null : flight;
};

export const MESSAGE_ACTIONS: readonly MenuAction<'message'>[] = [
  {
    id: 'drop',
    of: 'message',
    labelKey: 'act.drop',
    choices: (run, { sent }) => {
      const flight = findInFlightMessage(run, sent);
      return flight === undefined
        ? []
        : createSingleMenuChoice({ do: 'drop', ...identifyMessage(run, flight) });
    },
  },
  {
    id: 'copy',
    of: 'message',
    labelKey: 'act.copy',
    choices: (run, { sent }) => {
      const flight = findFlightInTransit(run, sent);
      return flight === null
        ? []
        : createSingleMenuChoice({ do: 'duplicate', ...identifyMessage(run, flight) });
    },
  },
  {
    id: 'deliver',
    of: 'message',
    labelKey: 'act.deliver',
    choices: (run, { sent }) => {
      const flight = findFlightInTransit(run, sent);
      return flight === null
        ? []
        : createSingleMenuChoice({ do: 'deliver', ...identifyMessage(run, flight) });
    },
  },
  {
    id: 'delayOne',
    of: 'message',
    labelKey: 'act.delayOne',
    choices: (run, { sent }, { ms }) => {
      const flight = findFlightInTransit(run, sent);
      if (flight === null) return [];
      return prependTypedNumberToDefaults([10, 50, 200], ms, [0.001, MAX_MS]).map(
        (byMs): MenuActionChoice => ({
          id: String(byMs),
          words: { key: 'act.delayOne.by', values: { ms: byMs } },
          command: { do: 'delay', ...identifyMessage(run, flight), byMs },
        }),
      );
    },
  },
];
