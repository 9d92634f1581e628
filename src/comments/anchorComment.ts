/** Attaches a comment to a step. Pass the result to `Session.annotate`. */
import type { EventCondition } from '../engine/protocol';
import { countStartupEvents } from '../lib/countStartupEvents';
import { tellStep } from '../narration/steps/stepRecord';
import { MAX_SENTENCE_CODE_POINTS } from '../scenario/limits';
import { hasRandomTarget } from '../scenario/commandKey';
import { listCommands } from '../session/commands/editCommands';
import { findHighlightEvent } from '../session/goals/findHighlightEvent';
import type { CommandRecord, RunAnnotations, RunView, Session } from '../session/types';
import type { RunStep } from '../narration/steps/stepList';
import {
  copyRun,
  findCommandEvent,
  findWholeStep,
  iterateMatches,
  listLeadersAfter,
  listMatchingNodes,
  MAX_COMMENT_EVENTS,
} from './placeComments';
import type { StepAnchor } from './placeComments';

/**
 * Returns the command's ID, or an unused one. `#index` keeps its random choices; if that is taken,
 * only a command without any can get another. A removed command's ID stays taken while a comment has it.
 */
export function findCommandId(run: RunView, { command, index }: CommandRecord): string | null {
  if (command.id !== undefined) return command.id;
  const taken = new Set([
    ...run.commands.map((one) => one.command.id),
    ...(run.scenario.comments ?? []).map(({ after }) => after),
  ]);
  if (!taken.has(`#${index}`)) return `#${index}`;
  const isTarget = JSON.stringify(run.commands).includes(`"target:${index}`);
  if (hasRandomTarget(command) || isTarget || typeof command.atMs !== 'number') return null;
  let number = 1;
  while (taken.has(`c${number}`)) number++;
  return `c${number}`;
}

/** A step is known by the last rule that its first such event applies, and by the nodes that apply it. */
function describeCondition(run: RunView, step: RunStep): EventCondition {
  const { trace, world } = run;
  for (const event of step.events) {
    const rule = run.step(event).effects.findLast((effect) => effect.do === 'rule')?.id;
    const nodes = rule === undefined ? [] : listMatchingNodes(run, step, { when: 'applies', rule });
    if (rule !== undefined && nodes.length > 0)
      return { when: 'applies', rule, node: nodes.length === 1 ? nodes[0]! : nodes };
  }
  const kind = trace.kind(step.first);
  if (kind === 'drop' || kind === 'arrive') {
    const { type, to } = trace.sent(trace.messageOf(step.first));
    return { when: kind === 'drop' ? 'lost' : 'waits', type, node: to };
  }
  const node = world.ids[trace.actorOf(step.first)];
  return { when: 'acts', ...(node !== undefined && { node }) };
}

/** Returns the condition with the `nth` that selects the step, or null if it is not within reach. */
function countTo(run: Session, step: RunStep, from: number): EventCondition | null {
  const condition = describeCondition(run, step);
  let nth = 0;
  for (const event of iterateMatches(run, condition, from, step.us)) {
    nth++;
    if (step.events.includes(event)) return { ...condition, ...(nth > 1 && { nth }) };
  }
  return null;
}

interface Anchor {
  readonly anchor: StepAnchor;
  /** The command from which it counts, unless that is the start. */
  readonly base?: CommandRecord | undefined;
}

/** Returns null if no condition finds the event's step again. */
export function createAnchor(original: RunView, event: number): Anchor | null {
  const run = copyRun(original);
  if (event >= MAX_COMMENT_EVENTS.run) return null;
  run.seekEvent(event + 1);
  run.computeTo(0, MAX_COMMENT_EVENTS.run);
  if (event < countStartupEvents(run)) return { anchor: {} };
  const step = findWholeStep(run, event);
  const earlier = run.commands
    .filter((one) => one.outcome !== null && findCommandId(run, one) !== null)
    .map((record) => ({ record, event: findCommandEvent(run, record)! }))
    .filter((one) => one.event < step.until)
    .sort((a, b) => a.event - b.event);
  const own = earlier.find((one) => step.events.includes(one.event));
  const base = own ?? earlier.findLast((one) => one.event < step.first);
  const condition = own ? {} : countTo(run, step, base?.event ?? 0);
  if (condition === null) return null;
  const was = [...tellStep(run, step).text.replaceAll(/\p{C}/gu, ' ')]
    .slice(0, MAX_SENTENCE_CODE_POINTS)
    .join('');
  const leaders = listLeadersAfter(run, step.until);
  return { anchor: { ...condition, atMs: step.us / 1000, was, leaders }, base: base?.record };
}

/**
 * Puts a comment on the step that has `event`, in place of comment number `index` if that is given, whose title stays by default.
 * Returns null if the step is too long after the last command, or is one that no condition describes.
 */
export function anchorComment(
  run: RunView,
  event: number,
  say: string,
  index?: number,
  title = run.scenario.comments?.[index ?? -1]?.title,
): Required<Pick<RunAnnotations, 'comments' | 'commands'>> | null {
  const found = createAnchor(run, event);
  if (found === null) return null;
  const { comments = [] } = run.scenario;
  const { anchor, base } = found;
  const id = base && findCommandId(run, base)!;
  const comment = {
    ...(id !== undefined && { after: id }),
    ...anchor,
    ...(title && { title }),
    say,
  };
  return {
    comments: comments.toSpliced(index ?? comments.length, 1, comment),
    commands: listCommands(run).map((one, at) =>
      at === base?.index && one.id !== id ? { ...one, id: id! } : one,
    ),
  };
}

/** Turns the captions of the scenario's highlight into comments. The highlight itself is removed. */
export function convertHighlightToComments(original: RunView): RunAnnotations {
  const { point } = original.scenario;
  if (point === undefined) return {};
  const [search, run] = [copyRun(original), copyRun(original)];
  // A highlight can divide a step.
  run.annotate({ dropsHighlight: true });
  for (const [step, { say }] of [point, ...(point.steps ?? [])].entries()) {
    if (say === undefined) continue;
    for (let isOver = false; !isOver && findHighlightEvent(search, step) < 0;)
      isOver =
        search.computeTo(Number.MAX_SAFE_INTEGER, 200) ||
        search.trace.length > MAX_COMMENT_EVENTS.run;
    const event = findHighlightEvent(search, step);
    // The caption was written for the script, and may not be true after a fault of the user's.
    const isChanged = search.commands.some(
      ({ origin, outcome }) =>
        origin === 'hand' && outcome?.effect === 'done' && outcome.event <= event,
    );
    const changes = event < 0 || isChanged ? null : anchorComment(run, event, say);
    if (changes !== null) run.annotate(changes);
  }
  return {
    comments: run.scenario.comments ?? [],
    commands: listCommands(run),
    dropsHighlight: true,
  };
}
