/** Divides the election of an algorithm that works in phases, and says who survives each phase. */
import type { NodeId } from '../../engine/protocol';
import { groupBy } from '../../lib/collections/groupBy';
import { getRoundNumber } from '../../narration/rounds/rounds';
import { formatNodes, formatNodesInSentence } from '../../session/exercises/describeExercise';
import type { ExerciseAnswer } from '../../session/exercises/exerciseAnswer';
import { findDefinition } from '../../scenario/exercise/definitions';
import { createCountingTest, listSends } from '../../session/exercises/exerciseAnswer';
import type { RunView } from '../../session/types';

export interface SolutionPhase {
  /** Null for the announcement of the winner. */
  readonly number: number | null;
  /** The nodes that compete, each with the value that it uses if that is not its ID. */
  readonly active: readonly string[];
  readonly survivors: readonly NodeId[];
  readonly summary: string;
  readonly messages: number;
  /** The rounds in which the phase's first and last message are sent. Phases can overlap. */
  readonly firstRound: number;
  readonly lastRound: number;
}

export interface SolutionPhases {
  readonly rule: string;
  readonly phases: readonly SolutionPhase[];
}

function describeSurvivors(
  run: RunView,
  survivors: readonly NodeId[],
  winner: NodeId | null,
): string {
  if (survivors.length === 0) return 'No node gets any further.';
  const subject = formatNodes(run, survivors);
  if (winner === null) return `${subject} ${survivors.length > 1 ? 'survive' : 'survives'}.`;
  return survivors.includes(winner)
    ? `${subject} survives and wins.`
    : `${subject} survives, and announces ${formatNodesInSentence(run, [winner])} as the winner.`;
}

/** Returns null if the algorithm has no phases, or if they may start over during the run. */
export function listSolutionPhases(
  run: RunView,
  { winner, elections }: ExerciseAnswer,
): SolutionPhases | null {
  const definition = findDefinition(run.scenario)?.phases;
  const startsOver = run.commands.some(
    ({ us, command }) => us > 0 && ['restart', 'timeout'].includes(command.do),
  );
  if (definition === undefined || elections.length !== 1 || startsOver) return null;
  const isCounted = createCountingTest(run);
  const lastPhases = new Map<NodeId, number>();
  const sends = listSends(run)
    .filter(({ index }) => isCounted(index))
    .map(({ index, from, sentUs }) => {
      const read = definition.readMessage(run.message(index), from, lastPhases.get(from) ?? 0);
      if (read !== null) lastPhases.set(from, read.phase);
      return { ...read, from, round: getRoundNumber(sentUs) };
    });
  const groups = [...groupBy(sends, ({ phase }) => phase ?? null)].map(([number, sent]) => {
    const bids = groupBy(
      sent.filter(({ bid }) => bid !== undefined),
      ({ bid }) => bid,
    );
    const firsts = [...bids.values()].map(([first]) => first);
    const bidders = run.world.ids.flatMap((id) => firsts.find((one) => one?.from === id) ?? []);
    return { number, sent, bidders };
  });
  const phases = groups.map(({ number, sent, bidders }, at): SolutionPhase => {
    const cost = {
      number,
      messages: sent.length,
      firstRound: sent[0]?.round ?? 1,
      lastRound: sent.at(-1)?.round ?? 1,
    };
    if (number === null) return { ...cost, active: [], survivors: [], summary: '' };
    const next = groups[at + 1];
    const isLast = next?.number === null;
    const survivors = (isLast ? next.sent.slice(0, 1) : (next?.bidders ?? [])).map(
      ({ from }) => from,
    );
    const active = bidders.map(({ from, note }) => (note ? `${from} (${note})` : from));
    const outcome = describeSurvivors(run, survivors, isLast ? winner : null);
    const summary = `${formatNodes(run, active)} ${active.length > 1 ? 'are' : 'is'} active. ${outcome}`;
    return { ...cost, active, survivors, summary };
  });
  return { rule: definition.rule, phases };
}
