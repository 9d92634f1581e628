/** Derives message and round counts: with the algorithm's own calculation if it has one, or else by listing the messages. */
import type { NodeId } from '../../engine/protocol';
import { getGraphSize } from '../../lib/graphs/graphSearch';
import { groupBy } from '../../lib/collections/groupBy';
import { findDefinition } from '../../scenario/exercise/definitions';
import { TEXTBOOK_DELAY_US } from '../../scenario/textbookTiming';
import type {
  CountedMessage,
  Derivation,
  ExerciseDefinition,
  SolvedExercise,
} from '../../scenario/types';
import {
  formatNodes,
  formatNodesInSentence,
  listStarters,
} from '../../session/exercises/describeExercise';
import { computeExerciseAnswer, createCountingTest } from '../../session/exercises/exerciseAnswer';
import type { Playhead, RunView } from '../../session/types';
import { listSendsBetween } from './computeAnswer';

/** A longer list is too long to read. */
const MAX_STEPS = 14;

/** Under textbook timing, lists only the messages that count, unless `type` is outside the election. */
function listMessages(
  run: RunView,
  from: Playhead,
  to: Playhead,
  type?: string,
): readonly CountedMessage[] {
  const isCounted = createCountingTest(run);
  const isListed = (index: number): boolean =>
    run.scenario.timing !== 'textbook' ||
    isCounted(index) ||
    (type !== undefined && !run.trace.isElectionMessage(index));
  return listSendsBetween(run, from, to, type)
    .filter(({ index }) => isListed(index))
    .map((send) => ({
      ...send,
      round: Math.floor(send.sentUs / TEXTBOOK_DELAY_US) + 1,
      fields: run.message(send.index),
    }));
}

/**
 * Returns the steps of the algorithm's own calculation. It assumes a whole run without later faults,
 * and is dropped if its result is not `answer`.
 */
export function deriveWithAlgorithm<Result>(
  run: RunView,
  from: Playhead,
  to: Playhead,
  answer: Result,
  derive: (
    definition: ExerciseDefinition,
    solved: SolvedExercise,
  ) => Derivation<Result> | null | undefined,
): readonly string[] | null {
  const { scenario, world, commands, trace } = run;
  const definition = findDefinition(scenario);
  const outcome = computeExerciseAnswer(run);
  const isPlain =
    scenario.network === undefined &&
    scenario.bug === undefined &&
    commands.every(({ us, command }) => us === 0 && command.do === 'timeout');
  if (!definition || !outcome?.winner || !isPlain || from.event > 0 || to.event < trace.length)
    return null;
  const derivation = derive(definition, {
    ids: world.candidates,
    down: scenario.initial?.down ?? [],
    starters: listStarters(run),
    winner: outcome.winner,
    graph: getGraphSize(world.candidates.length, world.topology),
    params: run.params,
    messages: listMessages(run, from, to),
  });
  return derivation?.result === answer && derivation.steps.length <= MAX_STEPS
    ? derivation.steps
    : null;
}

/** Returns the senders that send equally many messages, with that number. */
function groupSenders(
  run: RunView,
  messages: readonly CountedMessage[],
): readonly (readonly [count: number, senders: readonly NodeId[]])[] {
  const sent = groupBy(messages, ({ from }) => from);
  const senders = run.world.ids.filter((id) => sent.has(id));
  return [...groupBy(senders, (id) => sent.get(id)?.length ?? 0)];
}

function countByType(run: RunView, messages: readonly CountedMessage[]): readonly string[] {
  const types = [...groupBy(messages, ({ type }) => type)];
  const steps = types.map(([type, sent]) => {
    const [[count, senders] = [0, []], ...others] = groupSenders(run, sent);
    return others.length === 0 && senders.length > 1
      ? `${formatNodes(run, senders)} each send ${count} ${type}: ${senders.length} × ${count} = ${sent.length}.`
      : `${sent.length} ${type} ${sent.length === 1 ? 'message is' : 'messages are'} sent.`;
  });
  return [
    ...steps,
    `Total: ${types.map(([, { length }]) => length).join(' + ')} = ${messages.length}.`,
  ];
}

function countBySender(
  run: RunView,
  messages: readonly CountedMessage[],
  type: string,
): readonly string[] {
  const groups = groupSenders(run, messages);
  const steps = groups.map(([count, senders]) => {
    if (senders.length > 1) return `${formatNodes(run, senders)} each send ${count} ${type}.`;
    const receivers = new Set(
      messages.filter(({ from }) => from === senders[0]).map(({ to }) => to),
    );
    const list =
      receivers.size === count ? `, to ${formatNodesInSentence(run, [...receivers])}` : '';
    return `${formatNodes(run, senders)} sends ${count} ${type}${list}.`;
  });
  const terms = groups.map(([count, { length }]) => (length > 1 ? `${length} × ${count}` : count));
  const isSingle = messages.every(({ from }) => from === messages[0]?.from);
  return isSingle ? steps : [...steps, `Total: ${terms.join(' + ')} = ${messages.length}.`];
}

export function explainMessages(
  run: RunView,
  from: Playhead,
  to: Playhead,
  answer: number,
  type?: string,
): readonly string[] {
  const own = deriveWithAlgorithm(run, from, to, answer, ({ deriveMessages }, solved) =>
    deriveMessages?.(solved, type),
  );
  if (own !== null) return own;
  const messages = listMessages(run, from, to, type);
  const [only, ...others] = new Set(messages.map((one) => one.type));
  // A message that is still in flight when the scene ends can be counted differently.
  if (only === undefined || messages.length !== answer) return [];
  const steps = others.length > 0 ? countByType(run, messages) : countBySender(run, messages, only);
  return steps.length <= MAX_STEPS ? steps : [];
}

/** Without a calculation by the algorithm, lists who sends in each round, or in a long run when each type ends. */
export function explainRounds(
  run: RunView,
  from: Playhead,
  to: Playhead,
  answer: number,
): readonly string[] {
  if (run.scenario.timing !== 'textbook') return [];
  const own = deriveWithAlgorithm(run, from, to, answer, ({ deriveRounds }, solved) =>
    deriveRounds?.(solved),
  );
  if (own !== null) return own;
  const messages = listMessages(run, from, to);
  const first = messages[0]?.round ?? 1;
  if (messages.at(-1)?.round !== first + answer - 1) return [];
  const types = [...new Set(messages.map(({ type }) => type))];
  if (answer > MAX_STEPS) {
    return types
      .map((type) => ({ type, last: messages.findLast((one) => one.type === type)?.round ?? 0 }))
      .sort((a, b) => a.last - b.last)
      .map(({ type, last }) => `The last ${type} is sent in round ${last - first + 1}.`);
  }
  return Array.from({ length: answer }, (_, at) => {
    const sent = messages.filter(({ round }) => round === first + at);
    const byType = types.flatMap((type) => {
      const senders = groupBy(
        sent.filter((one) => one.type === type),
        (one) => one.from,
      );
      const arrows = [...senders].map(
        ([id, group]) => `${id}\u00A0→\u00A0${group.map((one) => one.to).join(', ')}`,
      );
      return arrows.length === 0 ? [] : `${type} ${arrows.join('; ')}`;
    });
    return `Round ${at + 1}: ${byType.join('. ') || 'no message is sent'}.`;
  });
}
