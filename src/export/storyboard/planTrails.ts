/** Tells an election on a ring in a few figures that have all its messages. */
import type { NodeId } from '../../engine/protocol';
import { readResult } from '../../measure/electionResult';
import { formatActors } from '../../narration/steps/formatActors';
import { formatNodes } from '../../narration/steps/rowTemplate';
import type { RunStep } from '../../narration/steps/stepList';
import { changesLeadership } from '../../narration/steps/stepList';
import type { Playhead, RunView } from '../../session/types';
import type { TextLine } from '../steps/wrapStyledText';
import { isLargeCluster } from './panelLayout';
import type { Trail } from './selectTrail';
import { findInitiation, hasLongValues, isAnnouncement, selectTrails } from './selectTrail';
import { splitIntoStoryboards } from './splitIntoStoryboards';
import { describePanelStep, toPlainLine, toSubjectLine } from './stepPanels';
import type { Panel, PanelSource, Storyboard } from './storyboardTypes';

const listActors = ({ trace }: RunView, events: readonly number[]): readonly NodeId[] => [
  ...new Set(events.map((event) => trace.event(event).actor!)),
];

/** A row fits if the node itself wins. One that reads the winner from a list tells the announcement instead. */
function describeDecision(
  { run, formatter: { t } }: PanelSource,
  { decisions, content }: Trail,
  which: string,
): TextLine {
  if (decisions.length === 0) return [];
  const asked = content.messages.filter((one) => !isAnnouncement(one));
  const hasLists = asked.some(({ face }) => face.contents !== undefined);
  if (!hasLists && decisions.every((event) => changesLeadership(run, event)))
    return describePanelStep(run, { events: decisions }, true);
  const deciders = listActors(run, decisions);
  const nodes = formatNodes(run.world.ids, deciders);
  return toPlainLine(
    t('storyboard.decision', { type: asked.at(-1)!.type, nodes, count: deciders.length, which }),
  );
}

/** Tells what the figure shows: an election from its start to its decision, the announcement, or both. */
function describeTrail(source: PanelSource, trail: Trail, end: Playhead): TextLine {
  const {
    run,
    formatter: { t },
  } = source;
  const { starts, result, content } = trail;
  const actors = listActors(run, starts);
  const { length: count } = actors;
  // Two leaders are no single winner.
  const which = readResult(run, end.event).kind === 'splitBrain' ? 'a' : 'the';
  if (result !== null)
    return toPlainLine(
      t(`storyboard.${result}`, { nodes: formatNodes(run.world.ids, actors), count }),
    );
  const { type } = content.messages.find(isAnnouncement) ?? {};
  if (type !== undefined && content.messages.every(isAnnouncement))
    return [
      ...toSubjectLine(formatActors(run, actors)),
      ...toPlainLine(t('storyboard.announcer', { type, count, which })),
    ];
  const later = [
    describeDecision(source, trail, which),
    toPlainLine(type === undefined ? '' : t('storyboard.announcement', { type, which })),
  ];
  return [
    ...describePanelStep(run, { events: starts }),
    ...later.flatMap((line) => (line.length > 0 ? [...toPlainLine('; '), ...line] : [])),
  ];
}

/** Plans the election to which `step` belongs, up to `end`. Returns none for other layouts, and if it has no room. */
export function planTrails(
  source: PanelSource,
  heading: Pick<Storyboard, 'title' | 'detail'>,
  step: RunStep,
  end: Playhead,
): readonly Storyboard[] {
  const { run } = source;
  if (run.algorithm.presentation.layout !== 'ring') return [];
  const from = Math.min(...step.events.map((event) => findInitiation(run, event)));
  const trails = selectTrails(run, from, end.event);
  if (trails.length === 0) return [];
  const panels = trails.map((trail, at): Panel => ({
    position:
      at === trails.length - 1
        ? end
        : { event: trail.until, us: run.trace.timeUs(trail.until - 1) },
    subject: { of: 'trail', trail },
    caption: describeTrail(source, trail, end),
  }));
  const isWide = trails.some(({ content }) => hasLongValues(content.messages));
  return splitIntoStoryboards(heading, panels, isWide || isLargeCluster(run) ? 1 : panels.length);
}
