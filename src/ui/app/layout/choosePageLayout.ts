/** Decides the layout of every page. `grids.css` and the other grid style sheets only draw the result. */
import type { PageSize } from '../../lib/pageWidth';
import type { SceneLayout } from '../../state/stores/lessonStore';

/** The first four pages arrange their own content. A name that ends in `-phone` has its panel below the cluster. */
export type Grid =
  | 'list'
  | 'code'
  | 'story'
  | 'comparison'
  | 'run'
  | 'details'
  | 'details-phone'
  | 'form'
  | 'form-phone'
  | 'quiz'
  | 'quiz-phone'
  | 'steps'
  | 'steps-short'
  | 'steps-phone'
  | 'lesson'
  | 'lesson-short'
  | 'lesson-phone'
  | 'lesson-page'
  | 'explore'
  | 'explore-steps'
  | 'present'
  | 'present-panel'
  | 'present-brief'
  | 'present-rules'
  | 'present-text'
  | 'present-steps'
  | 'present-phone';

export interface PageState {
  /** `explore` is a lesson's run with all controls, and `error` a link or file that did not open. */
  readonly activity:
    | 'list'
    | 'code'
    | 'story'
    | 'comparison'
    | 'error'
    | 'run'
    | 'lesson'
    | 'explore';
  /** `form` is the lesson editor, or a dialog that is shown as a panel. */
  readonly panel: 'details' | 'steps' | 'form' | 'quiz' | 'lesson' | null;
  readonly scene: SceneLayout | null;
  readonly isPresenting: boolean;
  readonly isBranch: boolean;
  readonly size: PageSize;
}

export interface PageLayout {
  readonly grid: Grid;
  /** For what a slot's size cannot tell: a phone's panel is as wide as a laptop's. */
  readonly size: 'phone' | 'short' | 'large';
  /** Where the links to the four pages are. */
  readonly navigation: 'top' | 'bottom' | 'left' | 'none';
  /**
   * The top bar has a `row` of its own, or lies in the toolbar's row and keeps less and less: its title
   * and buttons (`shared`), its `buttons`, its `menu`, or only the `heading` for screen readers.
   */
  readonly topBar: 'row' | 'shared' | 'buttons' | 'menu' | 'heading' | 'none';
  /** Over the top bar, over the leader bar, or at the foot of the panel. */
  readonly notices: 'top' | 'leader-bar' | 'panel';
  readonly hasPanel: boolean;
  readonly hasCaption: boolean;
}

const isSmall = ({ width, height }: PageSize): boolean => width === 'phone' || height === 'short';

function choosePresentationGrid({ panel, scene, size }: PageState): Grid {
  if (panel === null) return 'present';
  const slide = panel === 'lesson' ? scene?.kind : undefined;
  if (slide === 'rules-slide') return isSmall(size) ? 'present-text' : 'present-rules';
  if (slide === 'text-slide') return 'present-text';
  if (size.width === 'phone') return 'present-phone';
  if (panel === 'steps') return 'present-steps';
  return slide === 'brief-slide' && !isSmall(size) ? 'present-brief' : 'present-panel';
}

function chooseGrid(state: PageState): Grid {
  const { activity, panel, scene, size } = state;
  const [isPhone, isShort] = [size.width === 'phone', size.height === 'short'];
  if (activity === 'error') return 'run';
  // The previous scene's comparison stays open until this scene's run has loaded.
  if (activity === 'comparison' && scene?.kind === 'text-slide') return 'present-text';
  if (activity !== 'run' && activity !== 'lesson' && activity !== 'explore') return activity;
  if (state.isPresenting) return choosePresentationGrid(state);
  if (activity === 'lesson') {
    if (scene?.fillsPage) return 'lesson-page';
    return isShort ? 'lesson-short' : isPhone ? 'lesson-phone' : 'lesson';
  }
  if (panel === null) return 'run';
  // On a phone, an explored run takes the place of its lesson.
  if (isPhone) return panel === 'lesson' ? 'run' : `${panel}-phone`;
  if (panel === 'steps' && isShort) return 'steps-short';
  if (activity === 'explore' && panel !== 'form')
    return panel === 'steps' ? 'explore-steps' : 'explore';
  return panel === 'lesson' ? 'form' : panel;
}

function chooseNavigation(state: PageState, hasPanel: boolean): PageLayout['navigation'] {
  const { activity, panel, scene, isBranch, size } = state;
  if (state.isPresenting) return 'none';
  if (!isSmall(size)) return 'top';
  if (size.width !== 'phone') return scene !== null && activity !== 'explore' ? 'none' : 'left';
  const needsHeight = scene !== null || isBranch || activity === 'story' || panel === 'steps';
  return needsHeight || (hasPanel && size.height !== 'tall') ? 'none' : 'bottom';
}

function chooseTopBar(state: PageState, hasPanel: boolean): PageLayout['topBar'] {
  const { activity, scene, size } = state;
  if (state.isPresenting) return 'none';
  if (!isSmall(size)) return 'row';
  if (activity === 'explore') return 'menu';
  if (scene !== null)
    return activity === 'comparison' && size.width !== 'phone' ? 'menu' : 'heading';
  if (activity === 'comparison') return 'buttons';
  const isLow = size.height === 'short' || size.height === 'low';
  if (activity !== 'run' || !(hasPanel || isLow)) return 'row';
  // The bar of a branch already names the run.
  return state.isBranch ? 'buttons' : 'shared';
}

function chooseNotices({ activity, panel, size }: PageState): PageLayout['notices'] {
  // A phone's top bar is full of buttons, but only some of its grids have a leader bar.
  if (size.width === 'phone')
    return activity === 'lesson' || panel === 'steps' || panel === 'quiz' ? 'top' : 'leader-bar';
  if (size.height === 'short') return panel === 'details' || panel === 'steps' ? 'panel' : 'top';
  return size.width === 'wide' && panel === 'details' ? 'panel' : 'top';
}

export function choosePageLayout(state: PageState): PageLayout {
  const grid = chooseGrid(state);
  const hasPanel = state.panel !== null && grid !== 'run';
  const isSmallLesson = grid === 'lesson-phone' || grid === 'lesson-short';
  return {
    grid,
    size: state.size.width === 'phone' ? 'phone' : isSmall(state.size) ? 'short' : 'large',
    navigation: chooseNavigation(state, hasPanel),
    topBar: chooseTopBar(state, hasPanel),
    notices: chooseNotices(state),
    hasPanel,
    // A larger page keeps the caption's row, so that the cluster stays in place.
    hasCaption: !isSmallLesson || state.scene?.hasCaption === true,
  };
}
