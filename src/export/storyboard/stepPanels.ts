/** Chooses what a stop's panel shows, and from when. */
import type { Stop } from '../../comments/stopTypes';
import { isReplyMessage, listSent } from '../../drawing/step-figure/messageCauses';
import { getSentMessageAppearance } from '../../drawing/messages/messageAppearance';
import { isAfter } from '../../measure/positions';
import type { RunStep } from '../../narration/steps/stepList';
import { changesLeadership, getRestingPosition } from '../../narration/steps/stepList';
import { joinLine } from '../../narration/steps/textLine';
import { countExpectedEntries, readLogGrid } from '../../session/logs/logGrid';
import { viewAfter } from '../../session/replay/viewAfter';
import type { Playhead, RunView } from '../../session/types';
import type { Panel, PanelSubject } from './storyboardTypes';

export type StepAt = Pick<Stop, 'event' | 'us' | 'step'>;

/** A scenario's author may have lettered a caption already, after a figure in a paper. */
export const isLettered = ({ caption }: Panel): boolean => /^\([a-z]\) /.test(joinLine(caption));

/** True if the step sends nothing but routine replies, fires no timer and changes no leader. */
export function isOnlyReceiving(run: RunView, { events }: RunStep): boolean {
  return events.every(
    (event) =>
      !['command', 'timer'].includes(run.trace.kind(event)) &&
      !changesLeadership(run, event) &&
      listSent(run, event).every(
        (one) => isReplyMessage(run, one) && getSentMessageAppearance(run, one.index).routine,
      ),
  );
}

/** True if the run is about the servers' logs, and not only about who leads. */
export const hasLogPanels = (run: RunView): boolean =>
  !run.algorithm.workload && countExpectedEntries(run) > 0 && readLogGrid(run) !== null;

/** Returns a text that changes with an entry or with what is committed. Logs are empty before the nodes start. */
function readLogs(run: RunView, events: number): string {
  const rows = events > 0 ? readLogGrid(viewAfter(run, events))!.rows : [];
  return JSON.stringify(
    rows.flatMap((row) =>
      Array.from({ length: row.lastIndex }, (_, at) => {
        const { term, label, isCommitted } = row.getEntry(at + 1) ?? {};
        return [row.node, label ?? term, isCommitted];
      }),
    ),
  );
}

/** An election is told by its messages, even if it also changes a log, and so is a fault. */
export function isAboutLogs(run: RunView, { events, first, until, isCommand }: RunStep): boolean {
  if (!hasLogPanels(run) || events.some((event) => changesLeadership(run, event))) return false;
  const isRequest = (event: number): boolean =>
    run.commands[run.trace.event(event).command ?? -1]?.command.do === 'request';
  return (!isCommand || events.some(isRequest)) && readLogs(run, first) !== readLogs(run, until);
}

/** Without a step, the panel shows the state. */
export function chooseSubject(run: RunView, step: RunStep | null): PanelSubject {
  if (step === null) return { of: hasLogPanels(run) ? 'logs' : 'state' };
  return { of: isAboutLogs(run, step) ? 'logs' : 'step' };
}

/** A round is drawn at its end, as on the page, so that the figure has all of it. */
export function getPanelPosition(run: RunView, { event, us, step }: StepAt): Playhead {
  const resting = step && getRestingPosition(run, step.until);
  return resting && isAfter(resting, { event, us }) ? resting : { event, us };
}
