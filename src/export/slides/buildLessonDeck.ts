/** Builds the slides of a lesson or a lecture. */
import i18next from 'i18next';
import { chooseLessonNodeLayout } from '../../drawing/layout/chooseLessonNodeLayout';
import type { ComparisonSummary } from '../../drawing/leader-bar/comparisonSummary';
import { describeInstance, finishSceneDryRun } from '../../lessons';
import type { LoadedLesson, PlayableScene } from '../../lessons';
import { getSectionTitleAt } from '../../lessons/sceneSections';
import {
  buildLessonSceneScenario,
  getSceneDiagram,
  getSceneSeenBy,
  getSceneView,
  listWorldNames,
} from '../../lessons/sceneSteps';
import { hidesPicture, isRulesSlide } from '../../lessons/slides';
import { getStartEvent, hasRounds } from '../../narration/rounds/rounds';
import { createSession } from '../../session/createSession';
import { seekToMatch } from '../../session/matchPosition';
import { seekSessionToPosition } from '../../session/seekSessionToPosition';
import type { Playhead, Session } from '../../session/types';
import type { StageExportOptions } from '../clusterViewImage';
import { drawSceneDiagram } from '../diagrams/sceneDiagram';
import { createExportTextFormatter } from '../exportTextFormatter';
import { buildImageCaption } from '../imageCaption';
import { hasCards } from '../storyboard/drawPanelFigure';
import type { DeckOptions } from './deckBuilding';
import { createTitleSlide, mapInTimeSlices } from './deckBuilding';
import { drawDiagramPicture } from './diagramPicture';
import { linkPhrases } from './phraseLinks';
import type { SceneContent } from './sceneContents';
import { listSceneContents, parseLessonText, parseTable } from './sceneContents';
import { PICTURE_FRAMES } from './slideLayouts';
import type { SlideLink } from './slideLinks';
import { createSlideLink } from './slideLinks';
import {
  drawClusterPicture,
  drawComparisonPicture,
  drawStepPictures,
  drawWorldsPicture,
} from './slidePictures';
import type { Deck, DeckSlide } from './slideTypes';

/** One variant of a lesson, and what the slides share with its page. Scenes count from 0. */
export interface LessonSource {
  readonly lesson: LoadedLesson;
  readonly hasVariants: boolean;
  /** Opens the scene on any site. Without a link, a slide links to its scene's run. */
  readonly findLink: (scene: number) => string | null;
  readonly needsGivens: (scene: number) => boolean;
  readonly nameClusters: (runs: readonly Session[]) => readonly string[];
  readonly summarize: (runs: readonly Session[]) => ComparisonSummary;
}

/** A scene tells its own outcome, and may rest on any step. */
const SCENE_STEPS = { hidesOutcomes: true };

/** Opens the scene's clusters, with the scene's view settings. */
function openRuns(scene: PlayableScene): readonly Session[] {
  return [scene, ...(scene.beside ?? [])].map(({ scenario, algorithm }) =>
    createSession(buildLessonSceneScenario(scenario, getSceneView(scene), null), algorithm),
  );
}

function seekRuns([first, ...others]: readonly Session[], { event, us }: Playhead): void {
  if (hasRounds(first!)) first!.computeTo(0, Infinity);
  // An exercise's logs are empty until its nodes have started.
  seekSessionToPosition(first!, { event: Math.max(event, getStartEvent(first!)), us });
  for (const run of others) seekToMatch(run, first!);
}

function drawScene(
  { nameClusters, summarize }: LessonSource,
  playable: PlayableScene,
  runs: readonly Session[],
  { kind, body }: SceneContent,
  hasDiagram: boolean,
): Pick<DeckSlide, 'layout' | 'pictures' | 'table'> {
  const { scene } = playable;
  if (scene.titleSlide) return { layout: 'Title', pictures: [] };
  if (scene.table)
    return { layout: 'Picture above text', pictures: [], table: parseTable(scene.table) };
  if (scene.textOnly || hidesPicture(scene)) return { layout: 'Text', pictures: [] };
  const seenBy = getSceneSeenBy(playable);
  const stage: StageExportOptions = {
    seenBy,
    messages: getSceneView(playable)?.messages ?? 'focus',
    positions: {},
    chooseLayout: chooseLessonNodeLayout,
    resting: { of: kind === 'question' ? 'question' : 'step' },
  };
  if (runs.length > 1 && seenBy !== undefined && kind !== 'question' && !scene.task) {
    const [given, names] = [listWorldNames(playable), nameClusters(runs)];
    const worlds = runs.map((run, at) => ({ run, stage, name: given[at] ?? names[at]! }));
    return { layout: 'Picture beside text', pictures: [drawWorldsPicture(worlds, seenBy)] };
  }
  if (runs.length > 1 && seenBy === undefined) {
    const names = nameClusters(runs);
    const picture = drawComparisonPicture({
      runs: runs.map((run, at) => ({ run, stage, name: names[at]! })),
      summary: summarize(runs),
    });
    return { layout: 'Picture above text', pictures: [picture] };
  }
  const run = runs[0]!;
  const formatter = createExportTextFormatter(run);
  const pictured = { run, formatter, stage };
  // A caption could answer the question.
  const caption =
    kind === 'question'
      ? ''
      : buildImageCaption(run, formatter, null, { ...SCENE_STEPS, seenBy }).text;
  const alt =
    `${i18next.t('slides.cluster', { nodes: run.world.ids.join(', ') })} ${caption}`.trim();
  if (isRulesSlide(scene))
    return {
      layout: 'Picture beside rules',
      pictures: [drawClusterPicture(pictured, PICTURE_FRAMES.besideRules, alt)],
    };
  const name = getSceneDiagram(playable);
  const diagram = name && drawSceneDiagram(run, name, formatter);
  if (diagram)
    return {
      layout: 'Picture above text',
      pictures: [
        drawClusterPicture(pictured, PICTURE_FRAMES.besideDiagram, alt),
        drawDiagramPicture(diagram),
      ],
    };
  return kind === 'narration' && body.length <= 2
    ? {
        layout: 'Picture above text',
        pictures: drawStepPictures(pictured, alt, hasDiagram && seenBy === undefined, SCENE_STEPS),
      }
    : {
        layout: 'Picture beside text',
        pictures: [drawClusterPicture(pictured, PICTURE_FRAMES.beside, alt)],
      };
}

export async function buildLessonDeck(
  source: LessonSource,
  { hasDiagram, repeat }: DeckOptions,
): Promise<Deck> {
  const { t } = i18next;
  const { title, about = '', end = '', scenes } = source.lesson.lesson;
  const warnings = source.hasVariants ? [t('slides.variant')] : [];
  const createLink = (runs: readonly Session[], at: number): SlideLink => {
    const link = source.findLink(at);
    return link !== null || scenes[at]!.textOnly ? { link: link ?? '' } : createSlideLink(runs);
  };
  const buildSlides = (playable: PlayableScene, at: number): readonly DeckSlide[] => {
    const { scene } = playable;
    const dryRun = finishSceneDryRun(playable);
    const { from, until, missing } = dryRun;
    const section =
      scene.part === undefined || scene.titleSlide ? [] : [createTitleSlide(scene.part, [])];
    if (from === null || until === null) {
      warnings.push(t('slides.brokenScene', { title: scene.title, why: missing?.why }));
      return section;
    }
    const hasGivens = source.needsGivens(at) && !scene.shortSay;
    const runs = openRuns(playable);
    const showsDiagram = hasDiagram && !dryRun.isStill && !hasCards(runs[0]!);
    const contents = listSceneContents(dryRun, hasGivens ? describeInstance(playable) : []);
    const slides = contents.map((content): DeckSlide => {
      seekRuns(runs, content.kind === 'question' ? from : until);
      return {
        ...content,
        ...drawScene(source, playable, runs, content, showsDiagram),
        footer: (!scene.titleSlide && getSectionTitleAt(scenes, at)) || title,
        ...createLink(runs, at),
      };
    });
    return [...section, ...slides.map((slide) => linkPhrases(slide, scene))];
  };
  const slides = (await mapInTimeSlices(source.lesson.scenes, buildSlides, repeat)).flat();
  const summary = createTitleSlide(t('slides.summary'), parseLessonText(end));
  if (summary.body.length > 0) slides.push({ ...summary, layout: 'Text', footer: title });
  return { title, slides: [createTitleSlide(title, parseLessonText(about)), ...slides], warnings };
}
