/** The guide of a presentation. It wraps the guide of the run or the lesson that is presented. */
import type { GuideLayer } from '../../state/context/appContext';
import { getSeenBy } from '../../state/context/seenBy';
import { presentationStore } from '../../state/stores/presentationStore';
import { returnToPlace } from './lecturePlace';
import { advancePresentation, stepPresentationBack } from './presentationNavigation';
import {
  getHeldStatus,
  readPresentedCaption,
  readPresentedComment,
  isPredicting,
} from './presentedRun';
import { isBetweenScenes } from './presentedSteps';
import { exitFullscreen, isFullscreen } from './fullscreen';

export const presentationGuide: GuideLayer = (below) => ({
  ...below,
  audience: 'class',
  getCaption: (app) => {
    if (isBetweenScenes(app)) return undefined;
    const own = below.getCaption(app);
    // A stop has a title, and may join the comments of several steps.
    const comment = !own || own.isWritten ? readPresentedComment(app) : undefined;
    return comment ?? own ?? (getSeenBy(app) ? undefined : readPresentedCaption(app));
  },
  hidesDeviations: (app) => below.hidesDeviations(app) || isPredicting(app),
  countShownEvents: ({ playhead }) => playhead.event,
  // A puzzle's move shows its effect at once.
  getHeldStatus: below.isPuzzle ? below.getHeldStatus : getHeldStatus,
  next: (app) => void advancePresentation(app),
  back: stepPresentationBack,
  escape: (app) => {
    const { view, time } = app.stores;
    const hasLoop = time.getState().loop !== time.getInitialState().loop;
    if (hasLoop || view.getState().panel !== null) below.escape(app);
    else if (isFullscreen()) void exitFullscreen();
    else app.modes.togglePresentation(app);
  },
  getFaultRule: (app) => (below.getFaultRule(app) === 'attempt' ? 'attempt' : 'offScript'),
  // The class predicts what a fault will cause.
  afterFault: 'pause',
  onReturn: returnToPlace,
  isProjected: true,
  getSpeed: () => presentationStore.getState().speed,
  chooseLayout: undefined,
});

export const setPresenting = (isOn: boolean): void =>
  presentationStore.setState({ guide: isOn ? presentationGuide : null, dark: false });
