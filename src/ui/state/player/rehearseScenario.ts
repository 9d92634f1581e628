/** Schedules the way to a scenario's highlight on a copy, because the page's run must not be computed far ahead. */
import type { ScheduledMove } from '../../../narration/pacing/scenarioSchedule';
import { scheduleScenario } from '../../../narration/pacing/scenarioSchedule';
import { createSession } from '../../../session/createSession';
import { findHighlightEvent } from '../../../session/goals/findHighlightEvent';
import type { RunView } from '../../../session/types';

const MAX_EVENTS = 10_000;
const EVENTS_PER_BATCH = 50;

const identifyCommands = ({ commands }: RunView): string =>
  JSON.stringify(commands.map(({ command }) => command));

/** A run that has left its script gets no moves. */
export function rehearseScenario(original: RunView): readonly ScheduledMove[] {
  const run = createSession(original.scenario, original.algorithm);
  if (identifyCommands(run) !== identifyCommands(original)) return [];
  let isOver = false;
  while (!isOver && findHighlightEvent(run) < 0 && run.trace.length < MAX_EVENTS)
    isOver = run.computeTo(Number.MAX_SAFE_INTEGER, EVENTS_PER_BATCH);
  const highlight = findHighlightEvent(run);
  return highlight < 0 ? [] : scheduleScenario(run, highlight);
}
