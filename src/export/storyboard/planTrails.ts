/** Tells an election on a ring in a few figures that have all its messages. */
import { readResult } from '../../measure/electionResult';
import { formatActors } from '../../narration/steps/formatActors';
import { formatNodes } from '../../narration/steps/rowTemplate';
import type { RunStep } from '../../narration/steps/stepList';
import { changesLeadership, createStep } from '../../narration/steps/stepList';
import { tellStep } from '../../narration/steps/stepRecord';
import type { TextLine } from '../../narration/steps/textLine';
import { toPlainLine, toSubjectLine } from '../../narration/steps/textLine';
import type { Playhead } from '../../session/types';
import { isLargeCluster } from './panelLayout';
import type { Trail } from './selectTrail';
import { findInitiation, hasLongValues, isAnnouncement, selectTrails } from './selectTrail';
import type { Panel, Story, StorySource } from './storyboardTypes';

/** A row fits if the node itself wins. One that reads the winner from a list tells the announcement instead. */
function describeDecision(
  { run, formatter: { t } }: StorySource,
  { decisions, content }: Trail,
  which: string,
): TextLine {
  if (decisions.length === 0) return [];
  const asked = content.messages.filter((one) => !isAnnouncement(one));
  const hasLists = asked.some(({ face }) => face.contents !== undefined);
  const told = tellStep(run, createStep(run, decisions));
  if (!hasLists && decisions.every((event) => changesLeadership(run, event))) return told.clause;
  const deciders = told.actors;
  const nodes = formatNodes(run.world.ids, deciders);
  return toPlainLine(
    t('storyboard.decision', { type: asked.at(-1)!.type, nodes, count: deciders.length, which }),
  );
}

/** Tells what the figure shows: an election from its start to its decision, the announcement, or both. */
function describeTrail(source: StorySource, trail: Trail, end: Playhead): TextLine {
  const { run } = source;
  const { t } = source.formatter;
  const { starts, result, content } = trail;
  const told = tellStep(run, createStep(run, starts));
  const { actors } = told;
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
    ...told.sentence,
    ...later.flatMap((line) => (line.length > 0 ? [...toPlainLine('; '), ...line] : [])),
  ];
}

/** Plans the election to which `step` belongs, up to `end`. Returns null for other layouts, and if it has no room. */
export function planTrails(
  source: StorySource,
  step: RunStep,
  end: Playhead,
): Pick<Story, 'panels' | 'maxPanels'> | null {
  const { run } = source;
  if (run.algorithm.presentation.layout !== 'ring') return null;
  const from = Math.min(...step.events.map((event) => findInitiation(run, event)));
  const trails = selectTrails(run, from, end.event);
  if (trails.length === 0) return null;
  const panels = trails.map((trail, at): Panel => ({
    position:
      at === trails.length - 1
        ? end
        : { event: trail.until, us: run.trace.timeUs(trail.until - 1) },
    subject: { of: 'trail', trail },
    caption: describeTrail(source, trail, end),
  }));
  const isWide = trails.some(({ content }) => hasLongValues(content.messages));
  return { panels, maxPanels: isWide || isLargeCluster(run) ? 1 : panels.length };
}
