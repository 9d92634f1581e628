/** Lists the faults and repairs that belong in an explanation. */
import type { Fact } from '../engine/protocol';
import { capitalizeCommand, describeCommandOutcome } from '../session/commands/describeCommand';
import type { HandlerCall } from './handlerCall';
import type { RecordedRun } from './recordRun';
import type { ExplainedStep } from './types';

type CommandFact = Extract<Fact, { fact: 'command' }>;

const MAX_FAULTS = 8;

/** The other commands show in the steps that they affect, as in "fires early" or "lost". */
const REPAIRS_BY_FAULT: Readonly<Record<string, readonly string[]>> = {
  crash: ['restart'],
  wipe: ['restart'],
  pause: ['resume'],
  partition: ['heal', 'partition'],
  cut: ['heal', 'join'],
  block: ['unblock'],
  set: [],
  clock: [],
};
const REPAIRS: readonly string[] = ['restart', 'resume', 'heal', 'join', 'unblock'];

/** Lists the faults from the first of the calls on, and the earlier ones that were still in effect then. */
export function listFaults(
  run: RecordedRun,
  calls: readonly HandlerCall[],
): readonly ExplainedStep[] {
  const commands = run.facts.filter(
    (fact): fact is CommandFact => fact.fact === 'command' && fact.effect === 'done',
  );
  const firstEvent = calls[0]?.event ?? 0;
  const earlier = commands.filter(({ event }) => event < firstEvent);
  const isRepaired = ({ event, action, targets }: CommandFact): boolean => {
    const repairs = earlier.filter(
      (one) => one.event > event && REPAIRS_BY_FAULT[action.do]?.includes(one.action.do),
    );
    const isOfNodes = action.do === 'crash' || action.do === 'wipe' || action.do === 'pause';
    return isOfNodes
      ? targets.every((id) => repairs.some((one) => one.targets.includes(id)))
      : repairs.length > 0;
  };
  const isShownAsCall = ({ action, targets, us }: CommandFact): boolean =>
    action.do === 'restart' &&
    targets.every((id) => calls.some((call) => call.isStart && call.node === id && call.us === us));
  return commands
    .filter((fact) => {
      const isFault = Object.hasOwn(REPAIRS_BY_FAULT, fact.action.do);
      if (fact.event < firstEvent) return isFault && !isRepaired(fact);
      return isFault || (REPAIRS.includes(fact.action.do) && !isShownAsCall(fact));
    })
    .slice(-MAX_FAULTS)
    .map((fact) => ({
      event: fact.event,
      atMs: fact.us / 1000,
      node: fact.targets.length === 1 ? (fact.targets[0] ?? null) : null,
      kind: REPAIRS.includes(fact.action.do) ? 'repair' : 'fault',
      text: `${capitalizeCommand(describeCommandOutcome(run, { command: fact.action, outcome: fact }))}.`,
      isDecisive: false,
      isBug: false,
      causes: [],
      message: null,
      handler: null,
      reads: [],
      changes: [],
      effects: [],
      repeats: null,
    }));
}
