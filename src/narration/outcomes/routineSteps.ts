/** Finds the routine traffic that follows an election, such as the first ping, and the steps that a rule leaves unlisted. */
import { PLACEHOLDER } from '../../lib/textFormats';
import { countChanges } from '../../measure/statusHistory';
import type { RunView, TraceView } from '../../session/types';
import { describeEvent } from '../captions/stepCaptions';
import { hasRounds } from '../rounds/rounds';
import { getRunHistory } from '../runHistoryIndex';
import { createEventCache } from '../steps/eventCache';
import { getRowClause } from '../steps/rowClause';
import { findStepName, getImportance, listKeyPrefixes } from '../steps/ruleImportance';
import { isHeadline } from '../steps/stepEvents';

/** A longer exchange, such as a blocking query that is renewed forever, is read no further. */
const MAX_CAUSES = 200;

/** Lists the event and those whose messages led to it, the latest first. */
export function listCauses(trace: TraceView, event: number): readonly number[] {
  const causes = [event];
  for (let sent = trace.messageOf(event); sent >= 0 && causes.length < MAX_CAUSES;) {
    causes.push(trace.sent(sent).sentBy);
    sent = trace.messageOf(causes.at(-1)!);
  }
  return causes;
}

/** A renewal may use the messages of an election. Then its rule says that it is routine. */
function isRoutineExchange(run: RunView, causes: readonly number[]): boolean {
  const { trace } = run;
  const first = causes.at(-1)!;
  if (!trace.isNotable(first)) return !causes.some((cause) => trace.isNotable(cause));
  if (causes.some((cause) => getRunHistory(run).hasFacts(cause))) return false;
  return getImportance(run, findStepName(run, describeEvent(run, first))) === 'routine';
}

/** The search for an earlier row passes at most this many notable events. */
const MAX_SEARCHED_EVENTS = 200;

/** What the event's node does, and to which nodes. */
const identifyRow = createEventCache((run, event): string => {
  const { key, template, values } = getRowClause(run, event);
  const names = [...template.matchAll(PLACEHOLDER)].map(([, name]) => name!);
  return JSON.stringify([key, ...names.map((name) => values[name])]);
});

/** True if the event's node has had the same row since the last command, and since its leader last changed. */
function repeatsRow(run: RunView, event: number): boolean {
  const { trace } = run;
  const { belief } = getRunHistory(run).node(run.world.ids[trace.actorOf(event)]!);
  let other = event;
  for (let left = MAX_SEARCHED_EVENTS; left > 0; left--) {
    other = trace.findNotable(other - 1, -1);
    if (other < 0 || trace.kind(other) === 'command') return false;
    if (trace.actorOf(other) !== trace.actorOf(event)) continue;
    if (belief.after(other + 1).leader !== belief.after(event).leader) return false;
    if (identifyRow(run, other) === identifyRow(run, event)) return true;
  }
  return false;
}

const isUnlisted = createEventCache((run, event): boolean => {
  const { unlisted = {} } = run.algorithm.presentation;
  if (hasRounds(run) || Object.keys(unlisted).length === 0 || getRunHistory(run).hasFacts(event))
    return false;
  const { key } = describeEvent(run, event);
  const names = key.includes(':step_deliver')
    ? [`gets.${run.step(event).message?.type}`]
    : listKeyPrefixes(key);
  const which = names.map((name) => unlisted[name]).find(Boolean);
  return which === 'always' || (which === 'repeats' && repeatsRow(run, event));
});

/** True for routine traffic after an election, and for a step that its rule leaves unlisted. */
export function isRoutineStep(run: RunView, event: number): boolean {
  const { trace, statusChanges, commands, world, scenario } = run;
  // A workload's messages are routine too, but they are its story.
  if (scenario.workload !== undefined || isHeadline(run, event)) return false;
  if (isUnlisted(run, event)) return true;
  const status = statusChanges[countChanges(statusChanges, event) - 1];
  const hasCommandSince = commands.some(
    ({ outcome }) => outcome && outcome.event >= (status?.event ?? 0) && outcome.event < event,
  );
  if (!status?.working || hasCommandSince) return false;
  if (!isRoutineExchange(run, listCauses(trace, event))) return false;
  // A node that is cut off from its leader is still on its way to an election.
  const history = getRunHistory(run);
  const node = world.ids[trace.actorOf(event)];
  const leader = node === undefined ? null : history.node(node).belief.after(event).leader;
  return leader === null || history.canTalk(node!, leader, event);
}
