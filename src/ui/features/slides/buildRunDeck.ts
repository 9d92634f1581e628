/** Builds the slides of a run, in a session of their own. */
import i18next from 'i18next';
import type { Algorithm } from '../../../engine/protocol';
import type { StageExportOptions } from '../../../export/clusterViewImage';
import { createExportTextFormatter } from '../../../export/exportTextFormatter';
import { buildImageCaption } from '../../../export/imageCaption';
import { toParagraphs } from '../../../export/slides/slideLayouts';
import { drawStepPictures } from '../../../export/slides/slidePictures';
import type { Deck, DeckSlide } from '../../../export/slides/slideTypes';
import { explainLeadershipStatus } from '../../../narration/cluster-status/explainLeadershipStatus';
import { describeRow, formatRow } from '../../../narration/steps/rowText';
import { findStepAt, iterateStepsAfter } from '../../../narration/steps/stepList';
import type { Scenario } from '../../../scenario/types';
import { createSession } from '../../../session/createSession';
import { getDetectionUs } from '../../../session/detectionTime';
import type { Session } from '../../../session/types';
import { runInTimeSlices } from '../../lib/timeSlicing';
import { getAlgorithmName } from '../../state/context/algorithmName';
import type { DeckOptions } from './deckBuilding';
import { createTitleSlide, mapInTimeSlices } from './deckBuilding';
import { createSlideLink } from './slideLinks';

export interface RunSource {
  readonly scenario: Scenario;
  readonly algorithm: Algorithm;
  readonly stage: StageExportOptions;
}

const MAX_STEP_SLIDES = 100;
const MAX_NAMED_NODES = 9;
const EVENTS_PER_SLICE = 500;
/** A run has settled when it has had no step for this many times its failure detection time. */
const QUIET_DETECTIONS = 3;

/** Returns where each step ends, until the run settles after its last command, or has too many steps. */
async function listStepEnds(run: Session, isWanted: () => boolean): Promise<readonly number[]> {
  const quietUs = QUIET_DETECTIONS * Math.max(getDetectionUs(run), run.delayUs.max);
  let lastUs = Math.max(
    0,
    ...run.commands.map(({ command, us }) =>
      command.do === 'pause' ? us + 1000 * (command.forMs ?? 0) : us,
    ),
  );
  const ends: number[] = [];
  await runInTimeSlices(() => {
    const toUs = lastUs + quietUs;
    const isComputed = run.computeTo(toUs, EVENTS_PER_SLICE);
    // The last step may have grown.
    ends.pop();
    for (const { until, us } of iterateStepsAfter(run, ends.at(-1) ?? 0)) {
      lastUs = Math.max(lastUs, us);
      if (ends.push(until) > MAX_STEP_SLIDES) return true;
    }
    return isComputed && lastUs + quietUs === toUs;
  }, isWanted);
  return ends;
}

function describeSetup({ scenario, world: { candidates } }: Session): string {
  const algorithm = getAlgorithmName(scenario);
  const count = candidates.length;
  return typeof scenario.nodes === 'number' || count === 1 || count > MAX_NAMED_NODES
    ? i18next.t('slides.nodeCount', { algorithm, count })
    : i18next.t('slides.nodes', {
        algorithm,
        nodes: new Intl.ListFormat('en-GB').format(candidates),
      });
}

export async function buildRunDeck(
  { scenario, algorithm, stage }: RunSource,
  { hasDiagram, isWanted }: DeckOptions,
): Promise<Deck> {
  const { t } = i18next;
  const run = createSession(scenario, algorithm);
  const formatter = createExportTextFormatter(run);
  const title = scenario.name ?? getAlgorithmName(scenario);
  const warnings: string[] = [];
  const ends = await listStepEnds(run, isWanted);
  if (ends.length > MAX_STEP_SLIDES) warnings.push(t('slides.tooMany', { most: MAX_STEP_SLIDES }));
  const buildSlide = (until: number): DeckSlide => {
    run.seekEvent(until);
    const step = findStepAt(run, until);
    const caption =
      buildImageCaption(run, formatter, null).text || formatter.say(explainLeadershipStatus(run));
    const { fragment, warning } = createSlideLink([run]);
    if (warning !== undefined) warnings.push(warning);
    return {
      layout: 'Picture above text',
      title: step === null ? t('slides.start') : formatRow(describeRow(run, step)),
      body: toParagraphs(caption),
      pictures: drawStepPictures({ run, formatter, stage }, caption, hasDiagram),
      footer: title,
      link: fragment,
      notes: '',
    };
  };
  const slides = await mapInTimeSlices(ends.slice(0, MAX_STEP_SLIDES), buildSlide, isWanted);
  const cover = createTitleSlide(title, toParagraphs(describeSetup(run)), scenario.notes);
  return { title, slides: [cover, ...slides], warnings };
}
