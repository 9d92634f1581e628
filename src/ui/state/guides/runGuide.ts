/** The guide of a run that nothing else leads through. Every other guide wraps it. */
import { getCurrentComment } from '../../../comments/placeComments';
import type { Guide } from '../context/appContext';
import { clearPlaybackLoop } from '../stores/timeNavigationStore';
import { isExercise } from '../../../session/exercises/exerciseTime';

export const runGuide: Guide = {
  audience: 'user',
  getCaption: ({ session, stores }) => {
    const comment = stores.player.getState().playing ? null : getCurrentComment(session);
    return comment === null ? undefined : { ...comment, isWritten: true };
  },
  isAsking: false,
  isSilent: false,
  hidesStuckWarning: false,
  hidesOutcomes: false,
  hidesDeviations: () => false,
  countShownEvents: () => Infinity,
  getHeldStatus: () => undefined,
  ownsRun: false,
  isOpening: false,
  // A question at time 0 leaves its run behind, and no link may end at time 0.
  restoreLimit: (scenario) => {
    const { untilMs, ...endless } = scenario;
    return untilMs === 0 ? endless : scenario;
  },
  next: ({ controls }) => controls.skipForward(),
  back: ({ controls }) => controls.skipBack(),
  escape: ({ stores }) => {
    if (!clearPlaybackLoop(stores.time)) stores.view.setState({ panel: null });
  },
  getFaultRule: ({ session }) => (isExercise(session.scenario) ? 'offScript' : 'ownRun'),
  canBranch: true,
  isProjected: false,
  hasPanel: false,
  coversInspector: false,
  collectsScenes: false,
};
