/** Takes the panels of a figure in a paper from a scenario's highlight and its steps. */
import { listStops } from '../../comments/listStops';
import type { ListedStop } from '../../comments/stopTypes';
import { joinLine, toPlainLine } from '../../narration/steps/textLine';
import { findFigureEndings } from '../../scenario/library/scenarioLibrary';
import { createSession } from '../../session/createSession';
import type { RunView } from '../../session/types';
import { createPanelSource } from './panelLayout';
import { getMaxPanels } from './splitIntoStoryboards';
import { hasLogPanels, isLettered } from './stepPanels';
import type { Panel, Story, StorySource } from './storyboardTypes';

const listPanels = (run: RunView, stops: readonly ListedStop[]): readonly Panel[] =>
  stops
    .filter(({ kinds }) => kinds.includes('highlight'))
    .map(({ event, us, caption, say }) => ({
      position: { event, us },
      subject: { of: hasLogPanels(run) ? 'logs' : 'step' },
      caption: toPlainLine(String(caption?.phrase.values?.['say'] ?? say)),
    }));

/** A figure with alternative endings has a run for each. The panels that they share are drawn once. */
export function planFigure({ run, stage }: StorySource, stops: readonly ListedStop[]): Story {
  const figure = findFigureEndings(run.scenario, run.algorithm);
  const title = figure?.title ?? run.scenario.name ?? '';
  const story = { title, opening: title, maxPanels: getMaxPanels(run) };
  if (figure === null) return { ...story, detail: '', panels: listPanels(run, stops) };
  const all = figure.endings.flatMap((ending) => {
    const own = createSession(ending, run.algorithm);
    const panels = listPanels(own, listStops(own).stops);
    const source = createPanelSource(own, stage);
    return panels.map((one) => ({ ...one, source }));
  });
  const panels = [...new Map(all.map((one) => [joinLine(one.caption), one])).values()];
  // What follows the paper's last panel is told without a picture.
  const remarks = panels.filter((one) => !isLettered(one));
  const detail = remarks.map(({ caption }) => joinLine(caption)).join(' ');
  return { ...story, detail, panels: panels.filter(isLettered) };
}
