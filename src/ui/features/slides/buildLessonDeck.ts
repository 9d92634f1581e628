/** Builds the slides of a lesson or a lecture. */
import i18next from 'i18next';
import { chooseLessonNodeLayout } from '../../../drawing/layout/chooseLessonNodeLayout';
import type { StageExportOptions } from '../../../export/clusterViewImage';
import { drawSceneDiagram } from '../../../export/diagrams/sceneDiagram';
import { createExportTextFormatter } from '../../../export/exportTextFormatter';
import { buildImageCaption } from '../../../export/imageCaption';
import { drawDiagramPicture } from '../../../export/slides/diagramPicture';
import { PICTURE_FRAMES } from '../../../export/slides/slideLayouts';
import {
  drawClusterPicture,
  drawComparisonPicture,
  drawStepPictures,
  drawWorldsPicture,
} from '../../../export/slides/slidePictures';
import type { Deck, DeckSlide } from '../../../export/slides/slideTypes';
import { hasCards } from '../../../export/storyboard/drawPanelFigure';
import type { LoadedLesson, PlayableScene } from '../../../lessons';
import {
  describeInstance,
  finishSceneDryRun,
  hasVariants,
  instantiateLesson,
} from '../../../lessons';
import {
  getSceneDiagram,
  getSceneSeenBy,
  getSceneView,
  listWorldNames,
} from '../../../lessons/sceneSteps';
import { hidesPicture, isRulesSlide } from '../../../lessons/slides';
import { createSession } from '../../../session/createSession';
import { seekToMatch } from '../../../session/matchPosition';
import { seekSessionToPosition } from '../../../session/seekSessionToPosition';
import type { Playhead, Session } from '../../../session/types';
import { requireValue } from '../../lib/labels/formatProblems';
import { getSceneUrl } from '../../lib/route';
import { skipStartupEvents } from '../../state/player/seekToStart';
import { getComparedClusterNames } from '../compare/clusterNames';
import { summarizeComparison } from '../compare/summarizeComparison';
import { getSectionTitleAt } from '../lesson/control/lessonSections';
import { needsGivens } from '../lesson/control/sceneDisplayRules';
import { buildLessonSceneScenario } from '../lesson/control/sceneRun';
import type { DeckOptions } from './deckBuilding';
import { createTitleSlide, mapInTimeSlices } from './deckBuilding';
import { linkPhrases } from './phraseLinks';
import type { SceneContent } from './sceneContents';
import { listSceneContents, parseLessonText, parseTable } from './sceneContents';
import type { SlideLink } from './slideLinks';
import { createSlideLink } from './slideLinks';

export interface LessonSource {
  readonly lesson: LoadedLesson;
  /** Opens the lesson on any site. Without it, a slide links to its scene's run. */
  readonly fragment: string | null;
}

/** Takes the place of a student's ID, so that a lesson always gives the same slides. */
const VARIANT_KEY = 'slides';
/** A scene tells its own outcome, and may rest on any step. */
const SCENE_STEPS = { hidesOutcomes: true };

/** Opens the scene's clusters, with the scene's view settings. */
function openRuns(scene: PlayableScene): readonly Session[] {
  return [scene, ...(scene.beside ?? [])].map(({ scenario, algorithm }) =>
    createSession(buildLessonSceneScenario(scenario, getSceneView(scene), null), algorithm),
  );
}

function seekRuns([first, ...others]: readonly Session[], position: Playhead): void {
  seekSessionToPosition(first!, position);
  skipStartupEvents(first!);
  for (const run of others) seekToMatch(run, first!);
}

function drawScene(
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
    const [given, names] = [listWorldNames(playable), getComparedClusterNames(runs)];
    const worlds = runs.map((run, at) => ({ run, stage, name: given[at] ?? names[at]!.short }));
    return { layout: 'Picture beside text', pictures: [drawWorldsPicture(worlds, seenBy)] };
  }
  if (runs.length > 1 && seenBy === undefined) {
    const names = getComparedClusterNames(runs);
    const picture = drawComparisonPicture({
      runs: runs.map((run, at) => ({ run, stage, name: names[at]!.short })),
      summary: summarizeComparison(runs),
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
  { lesson: template, fragment }: LessonSource,
  { hasDiagram, isWanted }: DeckOptions,
): Promise<Deck> {
  const { t } = i18next;
  const loaded = requireValue(await instantiateLesson(template, VARIANT_KEY));
  const { title, about = '', end = '', scenes } = loaded.lesson;
  const varies = hasVariants(template);
  const warnings = varies ? [t('slides.variant')] : [];
  const instance = { template, key: VARIANT_KEY, purpose: 'lesson' } as const;
  const createLink = (runs: readonly Session[], at: number): SlideLink => {
    // The lesson's own link would open another variant.
    if (fragment !== null && !varies) return { link: getSceneUrl(fragment, at + 1) };
    return scenes[at]!.textOnly ? { link: '' } : createSlideLink(runs);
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
    const hasGivens = needsGivens({ loaded, instance, at }) && !scene.shortSay;
    const runs = openRuns(playable);
    const showsDiagram = hasDiagram && !dryRun.isStill && !hasCards(runs[0]!);
    const contents = listSceneContents(dryRun, hasGivens ? describeInstance(playable) : []);
    const slides = contents.map((content): DeckSlide => {
      seekRuns(runs, content.kind === 'question' ? from : until);
      return {
        ...content,
        ...drawScene(playable, runs, content, showsDiagram),
        footer: (!scene.titleSlide && getSectionTitleAt(scenes, at)) || title,
        ...createLink(runs, at),
      };
    });
    return [...section, ...slides.map((slide) => linkPhrases(slide, scene))];
  };
  const slides = (await mapInTimeSlices(loaded.scenes, buildSlides, isWanted)).flat();
  const summary = createTitleSlide(t('slides.summary'), parseLessonText(end));
  if (summary.body.length > 0) slides.push({ ...summary, layout: 'Text', footer: title });
  return { title, slides: [createTitleSlide(title, parseLessonText(about)), ...slides], warnings };
}
